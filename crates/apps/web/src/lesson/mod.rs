//! What games and lessons with a clock share: their text, their menu, their banners and their dialogs.

mod banners;
mod bar;
mod cast;
mod hand_in;
mod incident;
mod menu;
mod name_form;
mod next;
mod notices;
mod prose;
mod start_over;
mod terms;

use quorum_lesson::prose::Block;
use quorum_scene::StepMark;
use yew::{Callback, Html, html};

use self::hand_in::HandInDialog;
pub use self::{
    banners::{draft_banner, edition_banner},
    bar::{LessonBar, menu_step},
    cast::WithCast,
    incident::draw_incident,
    menu::{ScreenMenu, home_link, menu_item},
    name_form::NameForm,
    next::{LessonsAfter, NextEngine},
    notices::{dead_end, fallback_link, lesson_failed, lesson_loading, notice, run_failed},
    prose::ProseRenderer,
    start_over::{confirm_lab_start_over, confirm_start_over},
    terms::{Definitions, english_name},
};
use crate::files::{LessonFiles, Work};

/// Draws text of a lesson on a page without a run, such as the list of lessons.
pub fn prose_blocks(blocks: &[Block]) -> Html {
    ProseRenderer::default().blocks(blocks)
}

/// The dialog in which a student hands in a lesson. `marks` has the progress in each step.
pub fn hand_in_dialog(files: LessonFiles, work: Work, marks: Vec<StepMark>, on_close: Callback<()>) -> Html {
    html! { <HandInDialog {files} {work} {marks} {on_close} /> }
}
