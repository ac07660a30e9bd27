//! The faults that two-phase commit works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{COORDINATOR, Config, Outcome, TwoPhaseCommit};

pub const ENDURANCE: Endurance<TwoPhaseCommit> = Endurance {
    requests: &["transfer A B 10", "transfer B A 10"],
    limits: &[
        Limit { id: "tpc-limit-everybody", covers: affects_transfer },
        Limit { id: "tpc-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(75),
    is_error: |outcome| *outcome == Outcome::Aborted,
    ..Endurance::NEW
};

/// The requests are about the first two accounts.
fn affects_transfer(_: &Config, fault: LastingFault) -> bool {
    let takes_part = |id: NodeId| id.is_client() || id.number() <= 3;
    fault.unreachable().is_some_and(takes_part) || fault.cuts(|id| id == COORDINATOR, takes_part)
}
