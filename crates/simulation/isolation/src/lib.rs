//! Says which isolation levels allow a history of transactions on registers and lists.
//!
//! The method is that of Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations",
//! 2020: each value identifies its write, so reads show dependencies between transactions, and a level forbids certain
//! cycles among them. Reads don't show the order of all writes. An exact search orders the rest, so "yes" means that an
//! order exists, and not only that no cycle was found.

mod anomaly;
mod dependencies;
mod explain;
mod graph;
mod history;
mod search;
mod verdict;
mod versions;

pub use anomaly::{Anomaly, BadRead, Dependency, Edge, Kind};
pub use history::{Ending, History, Key, RepeatedWrite, Step, Transaction, Value};
pub use verdict::{Level, Verdict};

use dependencies::Dependencies;
use versions::Versions;

/// Enough steps for an ordinary history of this length.
pub fn default_steps(history: &History) -> u64 {
    100_000_000 + 1_000 * history.transactions.len() as u64
}

/// The verdicts for [`Level::ALL`], with about `steps` search steps at most for each. All levels that forbid the history
/// name the anomaly of the weakest one.
///
/// # Errors
/// If a value is written to a key twice.
pub fn judge(history: &History, steps: u64) -> Result<[Verdict; 4], RepeatedWrite> {
    let mut versions = Versions::new(history)?;
    let order = match versions.observe().and_then(|()| dependencies::read_committed(&versions)) {
        Ok(order) => order,
        Err(anomaly) => return Ok(Level::ALL.map(|_| Verdict::Forbidden(anomaly.clone()))),
    };
    let mut verdicts = [Verdict::OutOfSteps, Verdict::OutOfSteps, Verdict::OutOfSteps, Verdict::Allowed(order)];
    if let Err(anomaly) = versions.isolate() {
        verdicts[..3].fill(Verdict::Forbidden(anomaly));
        return Ok(verdicts);
    }
    let has_starts = versions.committed().all(|at| history.transactions[at].call.is_some());
    for (at, level) in Level::ALL.into_iter().enumerate().take(3) {
        match search::search(Dependencies::new(&versions, level), steps) {
            allowed @ Verdict::Allowed(_) => {
                verdicts[at..].fill(allowed);
                break;
            }
            Verdict::Forbidden(_) if level == Level::Strict && !has_starts => verdicts[at] = Verdict::UnknownStarts,
            forbidden @ Verdict::Forbidden(_) => verdicts[..=at].fill(forbidden),
            undecided => verdicts[at] = undecided,
        }
    }
    Ok(verdicts)
}
