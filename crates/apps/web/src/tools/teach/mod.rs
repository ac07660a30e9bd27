//! The dialogs for instructors, and the worker that checks and grades for them.

mod check;
mod dialog;
mod solver;
mod tools;

pub use check::{CheckDialog, check_steps, with_code};
pub use dialog::{Assignment, TeachDialog, guide_href, page_href};
pub use tools::Tools;

use yew::{Html, html};

/// A button that downloads a text file.
pub fn download_button(action: &'static str, label: String, file: String, text: String) -> Html {
    let onclick = move |_| crate::platform::browser::save_text(&file, &text);
    html! { <button class="btn" data-action={action} {onclick}>{ crate::widgets::draw_icon("download") }{ label }</button> }
}
