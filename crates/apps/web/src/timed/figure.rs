//! The stage of a chapter's figure. The chapter around it has the captions and the buttons, and says which events to play.

use std::rc::Rc;

use gloo::{events::EventListener, utils::window};
use quorum_scene::Command;
use wasm_bindgen::JsCast;
use web_sys::MessageEvent;
use yew::{Html, Properties, component, hook, html, use_effect_with, use_memo};

use super::screen::{Stage, screen_root, sentences, use_cards, use_subjects};
use crate::{
    platform::use_query,
    timed::{
        board::FloorProps,
        run::{Clip, RunProps, Session, broken_property, use_session},
        widgets::StoryCaption,
    },
};

#[derive(Properties, PartialEq)]
pub struct FigurePageProps {
    /// The recording, with its cursor before the first frame.
    pub run: Rc<str>,
}

#[component]
pub fn FigurePage(FigurePageProps { run }: &FigurePageProps) -> Html {
    crate::platform::use_translation();
    let opening = use_memo(run.clone(), |run| Command::OpenRecording { json: run.to_string(), lesson: None });
    let session = use_session(Some(opening));
    use_cards(&session);
    let (scene, is_playing) = (session.scene().filter(|scene| scene.cards.is_some()), session.state.playing);
    use_chapter(&session, scene.is_some());
    let content = html! {
        if let Some(scene) = scene {
            <main class="frame">
                <FigureStage session={session.clone()} scene={scene.clone()} />
                if let Some(broken) = broken_property(&scene) {
                    <p class="harm">{ sentences(std::slice::from_ref(&broken.detail)) }</p>
                } else {
                    <StoryCaption scene={scene.clone()} playing={is_playing} />
                }
            </main>
        }
    };
    screen_root(&session, use_query().layout, None, false, content)
}

#[component]
fn FigureStage(RunProps { session, scene }: &RunProps) -> Html {
    crate::platform::use_translation();
    let floor = FloorProps { is_playing: session.state.playing, ..FloorProps::still(scene.clone()) };
    let subjects = use_subjects(scene, "");
    html! { <Stage session={session.clone()} {floor} {subjects} lends_view=false /> }
}

/// Tells the chapter once the stage is ready, and then plays each clip that it asks for, as `FROM TO`.
#[hook]
fn use_chapter(session: &Session, is_ready: bool) {
    let session = session.clone();
    use_effect_with(is_ready, move |is_ready| {
        let chapter = window().parent().ok().flatten().filter(|_| *is_ready);
        let _unheard = chapter.map(|chapter| chapter.post_message(&"ready".into(), "/"));
        let listener = EventListener::new(&window(), "message", move |event| {
            let words = event.dyn_ref::<MessageEvent>().and_then(|event| event.data().as_string());
            if let Some(clip) = words.as_deref().and_then(parse_clip) {
                session.play(false);
                session.play_clip(clip);
            }
        });
        move || drop(listener)
    });
}

fn parse_clip(words: &str) -> Option<Clip> {
    let (from, to) = words.split_once(' ')?;
    Some(Clip { from: from.parse().ok()?, to: to.parse().ok()? })
}
