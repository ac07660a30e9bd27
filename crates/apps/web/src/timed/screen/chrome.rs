//! The parts around the frame that a lesson's screen and the sandbox share.

use quorum_text::say;
use yew::{Callback, ContextProvider, Html, classes, html};

use crate::{
    lesson::fallback_link,
    platform::{Layout, Route},
    timed::run::{Deferred, Frames, Session, Turn, is_real_time},
    widgets::{Styled, draw_icon},
};

/// The whole screen. Its attributes tell styles and tests where the run is. Wrap a child that can be absent in `<>…</>`, or
/// Yew replaces its siblings when it appears. It `has_ended` if the lesson's last page is open instead of a step.
pub fn screen_root(
    session: &Session,
    layout: Layout,
    class: Option<&'static str>,
    has_ended: bool,
    children: Html,
) -> Html {
    let scene = session.scene();
    let (lesson, clock) = (scene.as_ref().and_then(|scene| scene.lesson.as_ref()), scene.as_ref().map(|it| &it.clock));
    html! {
        <ContextProvider<Frames> context={session.frames.clone()}><Styled file="timed.css">
            <div class={classes!("screen", class)} data-layout={layout.name()} data-lesson={lesson.map(|lesson| lesson.id.clone())} data-step={session.step_id().filter(|_| !has_ended)}
                data-done={lesson.map(|lesson| lesson.done.to_string())} data-playing={session.state.playing.to_string()} data-drawer={session.state.shows_details().then_some("")}
                data-event={clock.map(|clock| clock.event.to_string())} data-events={clock.map(|clock| clock.events.to_string())} data-us={clock.map(|clock| clock.now_us.to_string())} data-digest={scene.as_ref().map(|scene| scene.digest.clone())}>
                { children }
            </div>
        </Styled></ContextProvider<Frames>>
    }
}

/// Draws the bar. In real time, it waits for a frame that has nothing else to draw.
pub fn bar_between_scenes(session: &Session, bar: Html) -> Html {
    let turn = session.scene().is_some_and(|scene| is_real_time(&scene)).then_some(Turn::Idle);
    html! { <Deferred {turn} draw={Callback::from(move |()| bar.clone())} /> }
}

/// The button that opens and closes the drawer.
pub fn details_button(session: &Session, words: String) -> Html {
    let (session, is_open) = (session.clone(), session.state.shows_details());
    html! { <button class="tool" data-action="details" title={t!("details-words")} aria-expanded={is_open.to_string()} onclick={move |_| session.show_details(!is_open)}>{ draw_icon("book") }<span>{ words }</span></button> }
}

/// Takes the stage's place until the run has opened. If it can't, there's a link to `route`.
pub fn waiting_stage(session: &Session, route: Option<Route>) -> Html {
    match &session.state.problem {
        Some(problem) => {
            html! { <div class="canvas waiting" role="alert"><p>{ say(&problem.text) }</p>{ fallback_link(route) }</div> }
        }
        None => {
            html! { <div class="canvas waiting"><p role="status" data-loading="">{ t!("engine-starting") }</p></div> }
        }
    }
}
