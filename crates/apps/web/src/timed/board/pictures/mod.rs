//! The subjects that aren't things on shelves: clocks, a flow of requests, and a trace. Their layout is in
//! `www/styles/pictures.css`, which only loads with the first one.

mod actor;
mod capacity;
mod clocks;
mod flow;
mod item;
mod spans;

use quorum_kernel::inspect::Picture;
use quorum_scene::PictureView;
use quorum_text::say;
use yew::{Callback, Html, component, html, use_context};

use self::actor::Cast;
use super::FloorProps;
use crate::{
    timed::run::{Deferred, Frames, Painters, Turn, is_real_time, picture_of, use_painters},
    widgets::Styled,
};

/// Whether a picture needs more than the nodes' shelves.
pub fn has_own_drawing(picture: &Picture) -> bool {
    matches!(picture, Picture::Clocks(_) | Picture::Flow(_) | Picture::Spans(_))
}

/// Draws a board whose scene has a picture as its open view.
pub fn picture_stage(floor: FloorProps) -> Html {
    // In real time, every frame has a new scene. Reading it and drawing its picture then take turns.
    let turn = is_real_time(&floor.scene).then_some(Turn::Next);
    let draw = Callback::from(move |()| html! { <StyledPicture ..floor.clone() /> });
    html! { <div class="canvas"><Styled file="pictures.css"><Deferred {turn} {draw} /></Styled></div> }
}

#[component]
fn StyledPicture(floor: &FloorProps) -> Html {
    crate::platform::use_translation();
    let (scene, drawn_us) = (&floor.scene, floor.scene.clock.now_us as f64);
    let mut painters = Painters::at(use_context::<Frames>().map_or(drawn_us, |frames| frames.now()));
    // Between two scenes, the style sheet moves everything on a time axis by this many milliseconds.
    let figure = painters.attribute("style", move |now| format!("--passed:{:.1}", (now - drawn_us) / 1_000.0));
    use_painters(painters);
    let Some((view, PictureView { picture, .. })) = picture_of(scene) else { return Html::default() };
    let cast = Cast { floor, drawn: Default::default() };
    let content = match picture {
        Picture::Clocks(all) => clocks::draw(&cast, all, drawn_us / 1_000.0),
        Picture::Flow(all) => flow::draw(&cast, all, drawn_us / 1_000.0),
        Picture::Spans(all) => spans::draw(&cast, all),
        Picture::Logs { .. } | Picture::Shelves(_) | Picture::Votes { .. } | Picture::Databases(_) => Html::default(),
    };
    html! {
        <div class="subject" data-open-view={view.id.clone()}>
            <div class="figure" tabindex="0" ref={figure}>{ cast.bystanders() }{ content }</div>
            <p class="reading-aid">{ say(&view.about) }</p>
        </div>
    }
}
