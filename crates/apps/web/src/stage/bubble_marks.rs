//! Draws the notes on the stage, and lets the reader close them.

use quorum_scene_core::Scene;
use std::rc::Rc;
use yew::{Callback, Html, NodeRef, UseStateHandle, hook, html, use_effect_with, use_mut_ref};

use crate::{primitives::draw_icon, stage_props::Selection, t};

use super::{
    bubble::Bubble,
    focus::focus,
    geometry::Rect,
    painter::{Painters, set},
    picture::Picture,
};

/// The notes on the stage. Each is a pair of a connecting line, which belongs in the SVG drawing, and a bubble, which
/// belongs on top of it.
#[hook]
pub fn use_bubbles(
    scene: &Scene,
    notes: &[Bubble],
    closed: UseStateHandle<Vec<String>>,
    picture: Option<&Rc<Picture>>,
    canvas: &NodeRef,
    painters: &mut Painters,
) -> Vec<(Html, Html)> {
    let ids: Vec<String> = notes.iter().map(|note| note.id.clone()).collect();
    {
        let closed = closed.clone();
        use_effect_with(ids, move |_| closed.set(Vec::new()));
    }
    // Closing a note removes the button that has the focus, so the focus moves to what the note was about.
    let refocus = use_mut_ref(|| None::<Selection>);
    {
        let (refocus, canvas) = (refocus.clone(), canvas.clone());
        use_effect_with((*closed).clone(), move |_| {
            if let Some(target) = refocus.take() {
                focus(&canvas, &target);
            }
        });
    }
    let Some(picture) = picture else { return Vec::new() };
    let open = notes.iter().filter_map(|note| Some((note, picture.notes.get(&note.id)?)));
    open.map(|(note, rect)| {
        let target = note.target(scene);
        let on_close = {
            let (closed, refocus, target, id) = (closed.clone(), refocus.clone(), target.clone(), note.id.clone());
            Callback::from(move |()| {
                refocus.replace(target.clone());
                closed.set(closed.iter().cloned().chain([id.clone()]).collect());
            })
        };
        let tether = target.map(|target| tether(picture, &target, *rect, painters));
        (tether.unwrap_or_default(), draw_bubble(note, rect, &on_close))
    })
    .collect()
}

fn draw_bubble(bubble: &Bubble, Rect { left, top, width, .. }: &Rect, on_close: &Callback<()>) -> Html {
    let style = format!("left:{left:.0}px;top:{top:.0}px;width:{width:.0}px");
    html! {
        <div class="bubble" {style} key={bubble.id.clone()} role="note" aria-label={t!("note")} data-note={bubble.id.clone()}>
            <div class="bubble-words">{ bubble.words.clone() }</div>
            <button class="icon-btn" aria-label={t!("note-close")} onclick={on_close.reform(|_| ())}>{ draw_icon("close") }</button>
        </div>
    }
}

/// The thin line from a bubble or a card to its target, which can be moving.
pub fn tether(picture: &Rc<Picture>, target: &Selection, rect: Rect, painters: &mut Painters) -> Html {
    let line = NodeRef::default();
    // The line ends at the edge of a node, and just before a message.
    let rim = match target {
        Selection::Node(id) => picture.layout.place(*id).map_or(0.0, |place| place.rim + 4.0),
        Selection::Message(_) => 16.0,
        Selection::Link(..) => 0.0,
    };
    let (painted, picture, target) = (line.clone(), picture.clone(), target.clone());
    painters.add(move |now| {
        let Some(anchor) = picture.anchor(&target, now) else { return };
        let start = rect.nearest(anchor);
        let end = anchor - (anchor - start).unit() * rim;
        for (name, value) in [("x1", start.x), ("y1", start.y), ("x2", end.x), ("y2", end.y)] {
            set(&painted, name, &format!("{value:.1}"));
        }
    });
    html! { <line class="tether" ref={line} /> }
}
