//! Everything in `quorum-scene-model`, together with the text that people read and the code that needs it.

pub mod flags;
mod gradebook;
mod holdings;
pub mod i18n;
mod sequence;
mod solution;
pub mod source;
pub mod stage_words;
mod storyboard;
mod text_check;

pub use gradebook::{
    Assignment, Gradebook, GradedFile, Import, Roster, RosterMember, Student, absent_students, edition_of, editions_of,
    file_stem, is_other_script, is_same_person, is_upload, most_common_lesson, refuse_classmates_files,
    rules_condition, step_title, step_worth, with_titles,
};
pub use holdings::{Held, Holdings};
pub use quorum_scene_model::*;
pub use sequence::{Sequence, SequenceRow, formal_name};
pub use solution::PlayedSolution;
pub use storyboard::Moment;
pub use text_check::check_texts;
