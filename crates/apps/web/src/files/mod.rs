//! Lessons, progress, drafts and other files: how they're fetched, opened and stored.

mod drafts;
mod file_content;
mod glossary;
mod kept_runs;
mod lesson_files;
mod names;
mod opened;
mod progress;
mod roster;
mod track;
mod work;

pub use drafts::{delete_draft, draft_ids, load_draft, save_draft};
pub use glossary::{fetch_glossary, use_glossary};
pub use kept_runs::{KeptRun, RunKeeper};
pub use lesson_files::{
    LessonFiles, LessonOrigin, attempt_prefix, fetch_curriculum, use_lesson_files, use_lessons_after,
};
pub use names::{button_name, own_picture, pressed_button, stake_name, use_names};
pub use opened::{Files, OpenFiles, OpenedFiles, Outcome, use_files};
pub use progress::{
    DeletedProgress, EarlierProgress, earlier_progress, export_progress, forget_progress, is_first_warning,
    load_progress, restore_progress, save_progress, stored_name, use_storage_changes,
};
pub use track::{choose_track, chosen_track};
pub use work::{Work, use_work};
