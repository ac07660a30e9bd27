//! Lessons, progress, drafts and other files: how they're fetched, opened and stored.

mod answer;
mod captions;
mod drafts;
mod glossary;
mod kept_runs;
mod keys;
mod lesson_files;
mod mistakes;
mod names;
mod opened_files;
pub mod parsers;
mod progress;
mod steps;
mod summaries;
mod terms;
mod work;

pub use answer::answer_words;
pub use captions::Captions;
pub use drafts::{delete_draft, draft_ids, load_draft, save_draft};
pub use glossary::{fetch_glossary, use_glossary};
pub use kept_runs::{KeptRun, RunKeeper};
pub use keys::{delete_key, has_keys, load_key, read_key, save_key, stored_keys};
pub use lesson_files::{
    LessonFiles, LessonOrigin, attempt_prefix, fetch_curriculum, fetch_summaries, use_lesson_files,
};
pub use mistakes::{due_mistakes, review_href, set_mistake};
pub use names::{button_name, names_in, pressed_button, stake_name, use_names, use_names_of};
pub use opened_files::{OpenedFiles, RosterFile};
pub use progress::{
    DeletedProgress, EarlierProgress, choose_track, chosen_track, earlier_progress, export_progress, forget_progress,
    has_returned, import_progress, is_first_warning, last_lesson, load_progress, restore_progress, save_progress,
    stored_name, use_storage_changes,
};
pub use quorum_lanes::own_picture;
pub use steps::{KeptSteps, Place, Playing, forget_in_tab};
pub use summaries::{summary, use_lessons_after};
pub use terms::{Terms, allow_searches, assigned_query};
pub use work::{Work, use_work};
