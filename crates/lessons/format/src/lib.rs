//! Lessons as data: their files, their text, hand-ins, grades and progress. `quorum-lesson-runner` plays them.

pub mod assignment;
pub mod author;
mod board_run;
mod bundle;
mod compiled;
pub mod controls;
mod curriculum;
mod format;
mod glossary;
mod grade;
mod hand_in;
mod mistakes;
mod part;
mod portions;
mod progress_file;
pub mod prose;
mod reading;
mod report;
mod saved_progress;
#[cfg(feature = "schema")]
pub mod schema;
mod status;
mod summary;
mod tool_request;
mod unit_map;
pub mod views;

pub use board_run::{BoardRun, PreparedRun, Question};
pub use bundle::{Bundle, grader_copy, misnamed, student_copy};
pub use compiled::CompiledGame;
pub use controls::CLOCK_BACK_MS;
pub use curriculum::{Curriculum, INDEX_BYTES_MAX, Requires, Track, Unit};
pub use format::{
    ArgumentStep, Assignment, BYTES_MAX, BudgetItem, Button, Cluster, Comparison, CostedRun, FORMAT, FixChoice, Frame,
    Hint, Incident, Lesson, LessonFault, MOVES_MAX, Mode, Move, Note, Operation, Outcome, Overlap, PICTURES,
    PlantedBug, ProgressCheck, Puzzle, Repair, Revision, SPAN_MS_MAX, STUDENT_SEEDS, Stake, StakeStyle, Statement,
    Step, StepSearch, StepTask, Variation, WrongSolution, edition_file, edition_folder, is_id, json_message, quoted,
};
pub use glossary::{GLOSSARY_BYTES_MAX, Glossary, Source, Term};
pub use grade::{GRADING_MS_MAX, Grade, StepGrade};
pub use hand_in::{Attempt, HAND_IN_BYTES_MAX, HandIn, NAME_MAX, Receipt, StepWork, clean_name, plain_id, task_digest};
pub use mistakes::{Mistakes, answer_to_try};
pub use part::Part;
pub use portions::{Portion, portions};
pub use progress_file::{DRAFT_KEY, LAST_LESSON_KEY, ProgressFile, RUN_KEY, StorageChange, TRACK_KEY, draft_id};
pub use reading::{broken_structure, read_lesson};
pub use report::{PuzzleReport, TimedMove, in_words};
pub use saved_progress::{PROGRESS_BYTES_MAX, PROGRESS_FORMAT, SavedProgress};
pub use status::{FixStatus, StakeContent, StakeView, StepSearchResult, Turn, TurnAnswer, TurnLine};
pub use summary::{IncidentSummary, Summary, summaries_file};
pub use tool_request::{CapturedStep, ToolRequest};
pub use unit_map::{Station, UnitMap};
