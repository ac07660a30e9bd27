//! Checks whether a history of calls and returns could have come from one machine that does one thing at a time.
//!
//! "Linearizability … provides the illusion that each operation applied by concurrent processes takes effect
//! instantaneously at some point between its invocation and its response" (Herlihy and Wing 1990). [`check`] looks for
//! such points the way Wing and Gong do (1993): it tries every operation that can come next, and backtracks where none
//! fits. Four improvements make that fast enough:
//!
//! - Everything that follows depends only on the operations that are left and the state. So no such pair is tried twice
//!   (Lowe 2017).
//! - Operations on different keys don't affect each other, so each key has a search of its own (Horn and Kroening 2015).
//! - The keys take turns. One key without an order settles the verdict, however long the others would take.
//! - An operation that fits and changes nothing, such as a read, is placed at once and never tried anywhere else.
//!
//! If there is no order, the answer contains the longest partial order of a key, the operations that don't fit after it,
//! and the operation whose return left no order. It doesn't contain a smallest set of operations that contradict each
//! other, which would take a search for each.

mod history;
mod meanings;
mod memory;
mod models;
mod search;
mod texts;

pub use history::{BadHistory, History, Operation, grouped};
pub use meanings::{MachineCall, check_calls, check_calls_after};
pub use models::{Counter, KeyValue, KeyValueStep, Lock, Model};
pub use search::{OrderConflict, Part, PartVerdict, Verdict, check, verdict};
