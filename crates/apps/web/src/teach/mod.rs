//! The instructors' tools: the editor, the lesson check, new levels, grading, and the worker that does their work.

mod assign;
mod check;
mod dialogs;
pub mod editor;
pub mod grades;
pub mod history;
pub mod levels;
pub mod menu;
mod tools;

pub use assign::{Assign, AssignmentFiles};
pub use check::{check_steps, with_code};
pub use dialogs::{check_dialog, teach_dialog, was_teach_asked_for};
pub use menu::LessonLinks;
pub use tools::Tools;
use yew::{Html, html};

use crate::platform::Loaded;

/// What an instructor can open from *Teach*.
#[derive(Clone, Copy, PartialEq)]
pub enum Tool {
    Check,
    /// A step that's made from the open run.
    Capture,
}

/// A bar that shows while a tool is at work. `done` is the finished share, if that's known.
fn progress_bar<T>(task: &Loaded<T>, done: Option<f64>) -> Html {
    html! { if matches!(task, Loaded::Loading) { <progress aria-hidden="true" value={done.map(|it| it.to_string())} /> } }
}

/// A button that downloads a text file.
pub fn download_button(action: &'static str, label: String, file: String, text: String) -> Html {
    let onclick = move |_| crate::platform::browser::save_text(&file, &text);
    html! { <button class="btn" data-action={action} {onclick}>{ crate::widgets::draw_icon("download") }{ label }</button> }
}
