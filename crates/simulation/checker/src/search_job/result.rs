//! A search in progress, and how it ends.

use quorum_kernel::Text;
use quorum_sim::Recording;
use serde::{Deserialize, Serialize};

use super::job::BadSearchJob;
use crate::Limit;

/// A search in progress, for any protocol.
pub trait RunningSearch {
    /// Searches about `slice` more states, or runs that many seeds. Returns `None` if there's more to do.
    ///
    /// # Errors
    /// If the violation can't be turned into a run. This is a bug in the checker.
    fn advance(&mut self, slice: usize, threads: usize) -> Result<Option<SearchResult>, BadSearchJob>;

    /// The progress so far.
    fn progress(&self) -> SearchProgress;
}

/// How far a search is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct SearchProgress {
    /// The number of states found, or of seeds run by a sweep.
    pub states: u64,
    /// The depth that the search has reached, in actions.
    pub depth: u32,
    /// The number of states that still have to be expanded, or of random walks that haven't started.
    pub waiting: u64,
    /// The memory used for states, in bytes.
    pub bytes: u64,
}

/// How a search ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SearchResult {
    /// The search is complete, and no property is violated.
    Complete {
        /// The IDs of the checked `Sometimes` properties, and whether each was ever true.
        sometimes: Vec<(String, bool)>,
    },
    /// This limit stopped the search. No violation had been found by then.
    Stopped(Limit),
    /// A property is violated, or the goal is reached.
    Found(Box<FoundViolation>),
}

/// A violation, with a recording of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct FoundViolation {
    /// The ID of the violated property. Empty if the run reaches the job's goal.
    pub property: String,
    /// Why the property is false.
    pub detail: Text,
    /// The number of actions from the start of the search to the violation.
    pub actions: u32,
    /// Whether it's certain that no shorter run violates a property.
    pub shortest: bool,
    /// The run that violates the property.
    pub recording: Recording,
}
