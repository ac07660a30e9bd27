//! The searches for violations that are worth running.

use quorum_kernel::{Budget, Fault, SearchPlan};

/// The search of the correct protocol. Two clients propose different values, each through its own proposer. No timer
/// expires, so if the ballots conflict, one proposer gives up for good. Still, either ballot can win, fail in either
/// phase, or adopt the other's value.
pub const TWO: SearchPlan = SearchPlan { clients: 2, requests: &["c1 propose A", "c2 propose B"], ..SearchPlan::NEW };

/// The same, with a crash at any moment.
pub const TWO_AND_CRASH: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Crash, 1), ..TWO };

/// The same, but looking for a chosen value that changes because an acceptor breaks its promise.
pub const LOST_VALUE: SearchPlan = SearchPlan { property: Some("chosen-stays"), ..TWO_AND_CRASH };

/// The same clients, but looking for a ballot in which two values are proposed.
pub const TWO_VALUES: SearchPlan = SearchPlan { property: Some("one-value-a-ballot"), ..TWO };

/// The larger value is proposed first, so that an acceptor can have it when it's asked to accept the smaller one.
pub const LARGER_FIRST: SearchPlan =
    SearchPlan { requests: &["c1 propose B", "c2 propose A"], property: Some("learnt-is-chosen"), ..TWO };

/// Both clients have to use the same proposer, before and after it crashes.
pub const ONE_PROPOSER: SearchPlan =
    SearchPlan { options: &[("proposers", 1)], property: Some("one-value-a-ballot"), ..TWO_AND_CRASH };

/// Just outside of the fault model: an acceptor loses its disk, and forgets what others rely on.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Wipe, 1), ..TWO };
