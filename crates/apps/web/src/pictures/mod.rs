//! Draws a protocol's picture. The layout is in `www/styles/pictures.css`, which
//! only loads with the first picture.

mod actor;
mod capacity;
mod clocks;
mod databases;
mod flow;
mod item;
mod shelves;
mod spans;
mod votes;
mod wires;

use std::rc::Rc;

use quorum_kernel::{NodeId, inspect::Picture};
use quorum_scene_core::{OpenView, PictureView, Scene, i18n::say};
use yew::{Callback, Html, MouseEvent, Properties, component, html, use_context, use_node_ref};

use self::{actor::Cast, wires::Wires};
use crate::{
    controls::{is_real_time, picture_of},
    playback::{Frames, Turn},
    primitives::{Deferred, Styled},
    selection::{Selection, selection_of},
    stage::{Painters, set, use_painters},
};

#[derive(Clone, Properties, PartialEq)]
pub struct PictureStageProps {
    /// A scene whose open view is a picture.
    pub scene: Rc<Scene>,
    #[prop_or_default]
    pub on_select: Callback<Option<Selection>>,
    /// The nodes that the reader can choose.
    #[prop_or_default]
    pub choices: Vec<NodeId>,
}

#[component]
pub fn PictureStage(props: &PictureStageProps) -> Html {
    crate::hooks::use_translation();
    // In real time, every frame has a new scene. Reading it and drawing its picture then take turns.
    let turn = is_real_time(&props.scene).then_some(Turn::Next);
    let props = props.clone();
    let draw = Callback::from(move |()| html! { <StyledPicture ..props.clone() /> });
    html! { <div class="canvas"><Styled file="pictures.css"><Deferred {turn} {draw} /></Styled></div> }
}

#[component]
fn StyledPicture(props: &PictureStageProps) -> Html {
    crate::hooks::use_translation();
    let PictureStageProps { scene, on_select, choices } = props;
    let (root, figure) = (use_node_ref(), use_node_ref());
    let ports = wires::use_ports(&root);
    let mut painters = Painters::at(use_context::<Frames>().map_or(scene.clock.now_us as f64, |frames| frames.now()));
    let (view, PictureView { picture, messages }) = picture_of(scene).expect("only a picture's scene gets here");
    let cast = Cast::new(scene, choices);
    let content = draw(&cast, picture, scene.clock.now_us);
    if matches!(picture, Picture::Clocks(_) | Picture::Flow(_)) {
        // Between two scenes, the style sheet moves everything on a time axis by this many milliseconds.
        let (figure, drawn_us) = (figure.clone(), scene.clock.now_us as f64);
        painters.add(move |now| set(&figure, "style", &format!("--passed:{:.1}", (now - drawn_us) / 1_000.0)));
    }
    let wires = Wires { scene, picture, ports: &ports };
    let (lines, marks) = wires.draw(messages, &mut painters);
    use_painters(painters);
    let onclick = on_select.reform(|event: MouseEvent| selection_of(&event));
    let OpenView { about, .. } = view;
    html! {
        <div class="subject" ref={root} data-open-view={view.id.clone()}>
            <div class="figure" tabindex="0" ref={figure} {onclick}>
                { lines }{ cast.bystanders() }{ content }{ marks }
            </div>
            <p class="reading-aid">{ say(about) }</p>
        </div>
    }
}

fn draw(cast: &Cast<'_>, picture: &Picture, now_us: u64) -> Html {
    let now_ms = now_us as f64 / 1_000.0;
    match picture {
        Picture::Logs { first, logs } => shelves::draw(cast, logs, Some(*first)),
        Picture::Shelves(all) => shelves::draw(cast, all, None),
        Picture::Votes { speakers, listeners } => votes::draw(cast, speakers, listeners),
        Picture::Clocks(all) => clocks::draw(cast, all, now_ms),
        Picture::Flow(all) => flow::draw(cast, all, now_ms),
        Picture::Databases(all) => databases::draw(cast, all),
        Picture::Spans(all) => spans::draw(cast, all),
    }
}
