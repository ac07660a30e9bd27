//! Plays, checks, solves, grades and writes lessons, with the real protocols.

mod any_protocol;
mod assign;
mod attempt;
pub mod author;
mod bound;
mod budget;
mod capture;
mod check;
pub mod facts;
mod fix;
mod games;
mod grade;
pub mod homework;
mod move_writer;
mod pattern;
mod play;
pub mod published;
mod puzzle;
mod revision;
mod script;
mod search;
mod solve;
mod stakes;
mod stats;
pub mod swaps;
mod tables;
mod trail;
mod turn;

pub use any_protocol::{AnyCondition, AnyProtocol};
pub use assign::assign;
pub use bound::{
    BoundFix, BoundLesson, BoundMove, BoundNote, BoundProgressCheck, BoundPuzzle, BoundStep, NoteTrigger, Task,
};
pub use budget::BudgetLine;
pub use capture::capture;
pub use check::{BeginSearch, check};
pub use grade::grade;
pub use pattern::Pattern;
pub use play::{BreakProgress, Player, ShownNote, StepProgress};
pub use puzzle::{MadeMove, Miss, PuzzleState};
pub use script::{ScriptError, begin, begin_in, play};
pub use solve::solve;
pub use stakes::BoundStake;
pub use stats::{stats, stats_of_steps};
pub use turn::turn_of;
