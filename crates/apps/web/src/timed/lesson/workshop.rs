//! The place for the editor and the tests of a `write` step. `www/workshop` draws them.

use std::rc::Rc;

use quorum_lesson::StepWork;
use quorum_scene::{Command, Recording};
use quorum_text::say;
use wasm_bindgen::{JsValue, closure::Closure};
use yew::{Html, Properties, component, html, use_effect_with, use_mut_ref, use_node_ref};

use crate::{
    files::{LessonFiles, Work},
    platform::site,
    timed::run::{AppAction, Pane, Session},
};

#[derive(Properties, PartialEq, Clone)]
pub struct WorkshopProps {
    pub files: LessonFiles,
    /// The index of the step.
    pub step: u32,
    pub session: Session,
    pub work: Work,
    /// The code of the run that came in a link or a file, if that run is open.
    pub shared: Option<Rc<str>>,
    /// The student's seed, which chooses the bug in a repair task.
    pub seed: Option<u64>,
    pub is_assigned: bool,
}

/// Give it a key that changes with the step and the language, because it's only drawn once.
#[component]
pub fn Workshop(props: &WorkshopProps) -> Html {
    crate::platform::use_translation();
    let root = use_node_ref();
    let latest = use_mut_ref(|| props.clone());
    latest.replace(props.clone());
    use_effect_with(root.clone(), move |root| {
        let WorkshopProps { files, step, session, shared, .. } = latest.borrow().clone();
        session.state.dispatch(AppAction::Show(if shared.is_some() { Pane::Stage } else { Pane::Lesson }));
        let handle = Closure::<dyn Fn(String, String, Option<String>) -> String>::new(move |what: String, text, id| {
            let props = latest.borrow().clone();
            handle(&props, &what, text, id).unwrap_or_default()
        });
        let (json, failed) = (&files.bundle.json, t!("lesson-no-workshop"));
        let close =
            site::open_workshop(root.get(), json, step, shared.as_deref(), files.is_hosted(), &failed, handle.as_ref());
        move || {
            let _closed = close.call0(&JsValue::NULL);
            drop(handle);
        }
    });
    html! { <section class="workshop" aria-label={t!("code")} ref={root} /> }
}

/// Handles a call from the workshop. `site.js` lists them.
fn handle(props: &WorkshopProps, what: &str, text: String, id: Option<String>) -> Option<String> {
    let WorkshopProps { files, step, session, work, seed, .. } = props;
    let bug = files.lesson.steps[*step as usize].planted_bug(*seed);
    let step = files.lesson.steps[*step as usize].id().to_owned();
    match what {
        "unsaved" => work.set_unsaved_code(&step, Some(text).filter(|code| !code.is_empty())),
        "solution-shown" => work.add(&step, StepWork { solution: true, ..StepWork::default() }),
        "is-assigned" => return Some(props.is_assigned.to_string()),
        "bug" => return Some(bug?.id.clone()),
        "say" => return Some(say(&serde_json::from_str(&text).ok()?)),
        "save-text" => crate::platform::browser::save_text(&id?, &text),
        "set-code" => session.jump(Command::SetCode(text)),
        "watch" => {
            // A long run is played from the end of its prefix.
            let from = Recording::parse(&text).ok().and_then(|recording| recording.step_from);
            session.play_found(text, id.unwrap_or_default(), from.unwrap_or(0));
        }
        "show-event" => {
            if !text.is_empty() {
                session.jump(Command::Show { json: text, property: None });
            }
            session.jump(Command::Seek { event: id?.parse().ok()? });
            session.state.dispatch(AppAction::Show(Pane::Stage));
        }
        "tested" => {
            work.add(&step, StepWork { done: id.is_none(), code: Some(text), ..StepWork::default() });
            session.ask(Command::TestsEnded { step, failed: id });
        }
        _ => {}
    }
    None
}
