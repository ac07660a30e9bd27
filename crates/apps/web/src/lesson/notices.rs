//! The pages that stand in for a lesson or a run while it loads, or if it can't be opened.

use quorum_kernel::Text;
use quorum_text::say;
use yew::{Html, html};

use crate::{platform::Route, widgets::plain_page};

pub fn lesson_loading() -> Html {
    plain_page(html! { <main role="status" data-loading=""><p>{ t!("lesson-loading") }</p></main> })
}

pub fn lesson_failed(why: &Text) -> Html {
    dead_end(t!("lesson-lost"), say(why))
}

/// A notice that only leads back to the start page.
pub fn dead_end(title: String, text: String) -> Html {
    notice(title, text, html! { <p><a class="btn" href="#/">{ t!("all-lessons") }</a></p> })
}

pub fn notice(title: String, text: String, action: Html) -> Html {
    plain_page(html! { <main><h1>{ title }</h1><p>{ text }</p>{ action }</main> })
}

/// A link to the lesson or the sandbox, for when the run can't be opened.
pub fn fallback_link(lesson: Option<Route>) -> Html {
    let (route, words) = match lesson {
        None => (Route::Sandbox(None), t!("shared-sandbox")),
        Some(route) => (route, t!("shared-lesson")),
    };
    html! { <a class="btn primary" href={route.href()}>{ words }</a> }
}

/// The page for a run that can't be opened.
pub fn run_failed(why: &Text, lesson: Option<Route>) -> Html {
    plain_page(html! {
        <main>
            <h1>{ t!("shared-lost") }</h1>
            <p role="alert">{ say(why) }</p>
            <p class="line">{ fallback_link(lesson) }<a class="btn" href="#/">{ t!("all-lessons") }</a></p>
        </main>
    })
}
