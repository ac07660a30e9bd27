//! The lesson next to the stage: its text, tasks and steps.

mod ending;
mod footer;
mod game;
mod hand_in;
mod more_text;
mod notes;
mod pane;
mod prose;
mod question;
mod storage_risk;
mod task;
mod terms;
pub mod turn;
mod workshop;

use quorum_lesson_core::prose::Block;
use yew::Html;

pub use ending::Ending;
pub use footer::step_bar;
pub use game::{ChallengeDialog, incident_kind, outcome_text};
pub use hand_in::{HandInDialog, NameForm};
pub use notes::{bubbles, spoken};
pub use pane::{LessonPane, notice_list};
pub use prose::ProseRenderer;
pub use question::ordered;
pub use storage_risk::StorageRisk;
pub use task::{breaking, controls};
pub use terms::{Definitions, english_name};
pub use workshop::Workshop;

/// Draws text of a lesson on a page without a run, such as the list of lessons.
pub fn prose_blocks(blocks: &[Block]) -> Html {
    ProseRenderer::default().blocks(blocks)
}
