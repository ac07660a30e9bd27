//! The lesson editor: forms for a draft, next to the lesson as learners get it.

mod desk;
mod draft;
mod fields;
mod game;
mod lab_form;
mod lesson_form;
mod level;
mod level_form;
mod markdown;
mod puzzle_form;
mod question_form;
mod review;
mod sharing;
mod start;
mod state;
mod step_form;
#[cfg(test)]
mod tests;
mod words;

pub use desk::{Desk, Preview, open_draft};
pub use fields::TextField;
pub use level::NewLevel;
pub use sharing::{Sharing, verdict};
pub use start::{CaptureDialog, DraftList};
pub use state::fetch_predicates;
