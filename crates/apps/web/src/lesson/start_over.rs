//! The question before a lesson starts over.

use yew::{Callback, Html, html};

use crate::widgets::Modal;

/// Asks for confirmation before a lesson starts over, which deletes the progress and the run.
pub fn confirm_start_over(title: &str, keep: &Callback<()>, start_over: &Callback<()>) -> Html {
    confirm(title, t!("start-over-words"), keep, start_over)
}

/// The same for a lab, whose code stays.
pub fn confirm_lab_start_over(title: &str, keep: &Callback<()>, start_over: &Callback<()>) -> Html {
    confirm(title, t!("start-over-lab"), keep, start_over)
}

fn confirm(title: &str, words: String, keep: &Callback<()>, start_over: &Callback<()>) -> Html {
    html! {
        <Modal title={t!("start-over-title", title = title)} on_close={keep.clone()}>
            <p>{ words }</p>
            <p class="answers">
                <button class="btn danger" data-action="start-over" onclick={start_over.reform(|_| ())}>{ t!("start-over") }</button>
                <button class="btn" data-action="keep" onclick={keep.reform(|_| ())}>{ t!("keep-progress") }</button>
            </p>
        </Modal>
    }
}
