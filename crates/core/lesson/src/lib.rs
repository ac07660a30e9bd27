//! Reads, plays, checks, solves, grades and writes lessons.

mod any_protocol;
mod attempt;
pub mod author;
mod board_run;
mod bound;
mod budget;
mod bundle;
mod capture;
mod check;
pub mod controls;
mod curriculum;
pub mod facts;
mod fix;
mod format;
mod games;
mod glossary;
mod grade;
mod hand_in;
mod move_writer;
mod part;
mod pattern;
mod play;
mod progress_file;
pub mod prose;
mod puzzle;
mod saved_progress;
#[cfg(feature = "schema")]
pub mod schema;
mod script;
mod search;
mod solve;
mod stakes;
mod stats;
mod summary;
mod tool_request;
mod trail;
mod turn;
mod unit_map;
pub mod views;

pub use any_protocol::{AnyCondition, AnyProtocol};
pub use attempt::Attempt;
pub use board_run::{BoardRun, PreparedRun, Question};
pub use bound::{
    BoundFix, BoundLesson, BoundMove, BoundNote, BoundProgressCheck, BoundPuzzle, BoundStep, NoteTrigger, Task,
};
pub use budget::BudgetLine;
pub use bundle::{Bundle, grader_copy, misnamed, student_copy};
pub use capture::{CapturedStep, capture};
pub use check::{BeginSearch, check};
pub use curriculum::{Curriculum, INDEX_BYTES_MAX, Requires, Track, Unit};
pub use format::{
    BYTES_MAX, BudgetItem, Button, Cluster, Comparison, FORMAT, FixChoice, Frame, Hint, Incident, Lesson, LessonFault,
    Mode, Move, Note, Outcome, PICTURES, PlantedBug, ProgressCheck, Puzzle, Repair, Stake, StakeStyle, Statement, Step,
    StepSearch, StepTask, Variation, WrongSolution, edition_folder, is_id,
};
pub use glossary::{GLOSSARY_BYTES_MAX, Glossary, Source, Term};
pub use grade::{GRADING_MS_MAX, Grade, StepGrade, grade};
pub use hand_in::{HAND_IN_BYTES_MAX, HandIn, NAME_MAX, StepWork, clean_name, task_digest};
#[doc(hidden)]
pub use part::Part;
pub use pattern::{Anchor, Pattern};
pub use play::{BreakProgress, FixStatus, Player, ShownNote, StepProgress, StepSearchResult};
pub use progress_file::{ProgressFile, StorageChange};
pub use puzzle::{CLOCK_BACK_MS, MadeMove, Miss, PuzzleState, starts_time};
pub use saved_progress::{PROGRESS_BYTES_MAX, PROGRESS_FORMAT, SavedProgress};
pub use script::{ScriptError, begin, begin_in, play};
pub use solve::{PuzzleReport, TimedMove, solve};
pub use stakes::{BoundStake, StakeContent, StakeView};
pub use stats::{stats, stats_of_steps};
pub use summary::{IncidentSummary, Summary, summaries_file};
pub use tool_request::ToolRequest;
pub use turn::{Turn, TurnAnswer, TurnLine};
#[doc(hidden)]
pub use unit_map::{Station, UnitMap};
