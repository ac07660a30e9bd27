//! Messages that stay until the reader dismisses them.

use quorum_kernel::Text;
use quorum_text::say;
use yew::{Callback, Html, html};

use super::draw_icon;

/// Shows an error at the bottom of the stage, if there is one. The region is always there, so that screen readers
/// announce new errors.
pub fn toast(problem: Option<&Text>, on_dismiss: &Callback<()>) -> Html {
    toast_with(problem, Html::default(), on_dismiss)
}

/// The same, with a button next to the error.
pub fn toast_with(problem: Option<&Text>, button: Html, on_dismiss: &Callback<()>) -> Html {
    html! {
        <div class="toast-place" role="alert">
            if let Some(problem) = problem {
                <div class="toast">
                    <span class="lost-ink">{ draw_icon("close") }</span>
                    <p>{ say(problem) }</p>
                    { button }
                    { dismiss_button(on_dismiss) }
                </div>
            }
        </div>
    }
}

/// Says that something has worked, or is under way.
pub fn success_toast(text: &Text, on_dismiss: &Callback<()>) -> Html {
    html! {
        <div class="toast-place" role="alert">
            <div class="toast">
                <p>{ say(text) }</p>
                { dismiss_button(on_dismiss) }
            </div>
        </div>
    }
}

/// Offers to go back to the run that a new cluster has replaced.
pub fn replaced_toast(on_undo: &Callback<()>, on_dismiss: &Callback<()>) -> Html {
    html! {
        <div class="toast-place" role="status">
            <div class="toast" data-replaced="">
                <p>{ t!("cluster-replaced") }</p>
                <button class="btn small" data-action="undo" aria-label={t!("cluster-undo")} onclick={on_undo.reform(|_| ())}>{ t!("undo") }</button>
                { dismiss_button(on_dismiss) }
            </div>
        </div>
    }
}

/// Covers the page while files are dragged over it, and says that they can be dropped.
pub fn drop_veil() -> Html {
    html! { <div class="drop-veil" aria-hidden="true"><p>{ draw_icon("open") }{ t!("drop-here") }</p></div> }
}

/// Says above the stage where a replay differs from its recording.
pub fn departed(words: &Text, on_dismiss: Callback<()>) -> Html {
    html! {
        <div class="departed" role="status" data-departure="">
            { draw_icon("help") }
            <p>{ say(words) }</p>
            { dismiss_button(&on_dismiss) }
        </div>
    }
}

fn dismiss_button(on_dismiss: &Callback<()>) -> Html {
    html! { <button class="icon-btn" aria-label={t!("dismiss")} onclick={on_dismiss.reform(|_| ())}>{ draw_icon("close") }</button> }
}
