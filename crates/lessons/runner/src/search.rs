//! Turns a step's search into a job for the checker.

use quorum_checker::{Limits, search_job::SearchJob};
use quorum_kernel::{Method, Timing};
use quorum_lesson::StepSearch;
use quorum_sim::Recording;

/// The maximum number of states that a search in a lesson can visit.
const STATES_MAX: u32 = 5_000_000;
/// The maximum memory for such a search, in bytes.
const BYTES_MAX: u64 = 1 << 30;

/// The search, starting where a recording ends.
pub(crate) fn job(search: &StepSearch, property: Option<&str>, start: Recording) -> SearchJob {
    SearchJob {
        start,
        property: property.map(str::to_owned),
        requests: search.requests.clone(),
        budget: search.budget(),
        within_steps: search.within_steps,
        up_to_names: false,
        timing: Timing::Asynchronous,
        method: Method::BreadthFirst,
        limits: Limits { states: STATES_MAX, bytes: BYTES_MAX, ..Limits::default() },
    }
}
