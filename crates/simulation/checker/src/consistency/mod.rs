//! Judges the history of a key-value store by models that are weaker than linearizability.
//!
//! Each model implies the ones below it:
//!
//! - **Sequential consistency** (Lamport 1979): a single copy could have given all answers, in an order that keeps each
//!   client's own order. Unlike linearizability, it ignores the times.
//! - **Causal consistency** (Ahamad, Neiger, Burns, Kohli and Hutto 1995): each client can have its own order of the
//!   writes, as long as no write comes before one that could have caused it.
//! - **The four session guarantees** (Terry et al. 1994), which are independent of each other. A session is a client.
//!
//! A call without an answer can take effect at any point after the client's earlier calls, or never.
//!
//! Sequential consistency is NP-complete to decide, and so is causal consistency if values repeat. That's why every
//! search has a limit.

mod calls;
mod causal;
mod order;
mod sequential;
mod session;

use calls::Calls;
use quorum_kernel::operation::Meaning;
pub use session::Guarantee;

use crate::linear::MachineCall;

/// The maximum number of calls. The checks need memory for each pair of calls.
pub const CALLS_MAX: usize = 10_000;

/// A consistency model that's weaker than linearizability.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// One order explains all answers.
    Sequential,
    /// Each client sees causes before their effects.
    Causal,
    /// A session guarantee.
    Session(Guarantee),
}

impl Model {
    /// All models, strongest first.
    pub const ALL: [Self; 6] = [
        Self::Sequential,
        Self::Causal,
        Self::Session(Guarantee::ReadYourWrites),
        Self::Session(Guarantee::MonotonicReads),
        Self::Session(Guarantee::MonotonicWrites),
        Self::Session(Guarantee::WritesFollowReads),
    ];

    /// Its ID, such as `read-your-writes`.
    pub fn id(self) -> &'static str {
        match self {
            Self::Sequential => "sequential",
            Self::Causal => "causal",
            Self::Session(Guarantee::ReadYourWrites) => "read-your-writes",
            Self::Session(Guarantee::MonotonicReads) => "monotonic-reads",
            Self::Session(Guarantee::MonotonicWrites) => "monotonic-writes",
            Self::Session(Guarantee::WritesFollowReads) => "writes-follow-reads",
        }
    }
}

/// Whether a model allows a history. Calls are given by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judgment {
    /// The model allows it. For sequential consistency, this has an order that explains it.
    Allowed(Option<Vec<usize>>),
    /// The model can't explain this call's answer together with the earlier answers. If the steps weren't enough to
    /// find the first such call, it's a later one.
    Forbidden(usize),
    /// The search ran out of steps, or there are too many calls.
    Undecided,
    /// The model is only defined for reads and writes, and the history has an append or a compare-and-swap.
    Undefined,
}

/// Judges a history by [`Model::ALL`], with at most `steps_max` steps for each verdict. Returns `None` if it has calls
/// to a lock or a counter.
///
/// A client's calls must not overlap, which [`check_calls`](crate::linear::check_calls) checks.
pub fn judge(history: &[MachineCall], steps_max: u64) -> Option<Vec<(Model, Judgment)>> {
    judge_after(None, history, steps_max)
}

/// Like [`judge`], if each key has executed `start` before the first call. Every client has seen that.
pub fn judge_after(start: Option<&Meaning>, history: &[MachineCall], steps_max: u64) -> Option<Vec<(Model, Judgment)>> {
    let calls = Calls::new(start, history)?;
    let mut judgments: Vec<(Model, Judgment)> = Vec::new();
    for model in Model::ALL {
        let allows = |(_, judgment): &(Model, Judgment)| matches!(judgment, Judgment::Allowed(_));
        // The first two models imply all that follow them.
        let is_implied = judgments.iter().take(2).any(allows);
        judgments.push((model, if is_implied { Judgment::Allowed(None) } else { judge_by(model, &calls, steps_max) }));
    }
    Some(judgments)
}

fn judge_by(model: Model, calls: &Calls<'_>, steps_max: u64) -> Judgment {
    if calls.len() > CALLS_MAX {
        return Judgment::Undecided;
    }
    if model != Model::Sequential && !calls.only_read_and_write() {
        return Judgment::Undefined;
    }
    let steps = &mut Steps(steps_max);
    let mut decide = |calls: &Calls<'_>| match model {
        Model::Sequential => sequential::order(calls, steps).map(|order| (order.is_some(), order)),
        Model::Causal => causal::is_explained(calls, steps, &causal::is_causal).map(|allowed| (allowed, None)),
        Model::Session(guarantee) => causal::is_explained(calls, steps, &|reads, steps| guarantee.holds(reads, steps))
            .map(|allowed| (allowed, None)),
    };
    match decide(calls) {
        Ok((true, order)) => Judgment::Allowed(order),
        Ok((false, _)) => {
            // Forgetting answers never makes a history worse, so a binary search finds the first one that's too much.
            let answers = calls.answers();
            let counts: Vec<usize> = (1..answers.len()).collect();
            let mut is_forbidden =
                |count: usize| matches!(decide(&calls.forgetting(&answers[count..])), Ok((false, _)));
            Judgment::Forbidden(answers[counts.partition_point(|count| !is_forbidden(*count))])
        }
        Err(OutOfSteps) => Judgment::Undecided,
    }
}

/// How many steps a search has left. A step is about one look at one call.
struct Steps(u64);

/// A search has used all its steps.
struct OutOfSteps;

impl Steps {
    fn spend(&mut self, steps: usize) -> Result<(), OutOfSteps> {
        self.0 = self.0.checked_sub(steps as u64).ok_or(OutOfSteps)?;
        Ok(())
    }
}
