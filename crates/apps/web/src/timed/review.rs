//! Shows the code in a run from a link or a file before it runs.

use std::rc::Rc;

use quorum_scene::{Recording, recorded_code};
use yew::{Callback, Html, hook, html, use_memo, use_state_eq};

use crate::{
    timed::widgets::action_button,
    widgets::{draw_code, plain_page},
};

/// Returns the code in a recording, and the page to show instead of the run until the reader has agreed to run it.
#[hook]
pub fn use_review(run: Option<Rc<str>>) -> (Option<Rc<str>>, Option<Html>) {
    let code = (*use_memo(run, |run| recorded_code(run.as_deref()?).map(Rc::<str>::from))).clone();
    let is_accepted = use_state_eq(|| false);
    let page = code.as_ref().filter(|_| !*is_accepted).map(|code| {
        let accept = Callback::from(move |()| is_accepted.set(true));
        plain_page(html! {
            <main>
                <h1>{ t!("review-title") }</h1>
                <p>{ t!("review-about") }</p>
                <p>{ action_button("btn primary", "run-code", None, t!("review-run"), accept) }</p>
                { draw_code(code) }
            </main>
        })
    });
    (code, page)
}

/// The ID of the step in which a run was recorded.
pub fn recorded_step(recording: &str) -> Option<String> {
    Recording::parse(recording).ok()?.step
}
