//! The Operations view of a history from another system.

use quorum_kernel::Text;
use serde::{Deserialize, Serialize};

use super::{Finding, ModelVerdict};

/// The verdict on a history, and some of its operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HistoryView {
    /// Whether it's linearizable.
    pub finding: Finding,
    /// The key that the operations below use. It's empty if there are no keys.
    pub key: String,
    /// Each client's name and operations.
    pub lanes: Vec<(String, Vec<HistoryBar>)>,
    /// The number of different times in the lanes.
    pub columns: usize,
    /// Which weaker consistency models allow it, if it isn't linearizable.
    pub models: Vec<ModelVerdict>,
    /// Which isolation levels allow it, if it has transactions.
    pub levels: Vec<ModelVerdict>,
    /// Transactions that each have to come before the next one, and the last before the first.
    pub cycle: Vec<CycleStop>,
}

/// A transaction in a cycle, and the arrow that leaves it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CycleStop {
    /// Where it is in the file: `events[12]`.
    pub place: String,
    /// Its reads and writes, each with whether it causes an arrow.
    pub steps: Vec<(String, bool)>,
    /// The kind of arrow.
    pub dependency: Text,
    /// Why it comes before the next transaction.
    pub reason: Text,
}

/// One operation in a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HistoryBar {
    /// Where it is in the file: `events[12]`.
    pub place: String,
    /// The request with its answer.
    pub label: Text,
    /// The column of its call.
    pub from: usize,
    /// The column of its return, if it has one.
    pub to: Option<usize>,
    /// Its position in the longest valid order, from 1.
    pub rank: Option<usize>,
    /// Whether its answer is the first that can't be explained.
    pub faulty: bool,
}
