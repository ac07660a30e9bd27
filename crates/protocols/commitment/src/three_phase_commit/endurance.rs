//! The faults that three-phase commit works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::{Config, Phase, ThreePhaseCommit};
use crate::two_phase_commit::COORDINATOR;

pub const ENDURANCE: Endurance<ThreePhaseCommit> = Endurance {
    requests: &["transfer A B 10", "transfer B A 10"],
    limits: &[
        Limit { id: "three-pc-limit-everybody", covers: needs_server },
        Limit { id: "three-pc-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(15),
    is_error: |outcome| *outcome == Phase::Aborted,
    ..Endurance::NEW
};

fn needs_server(_: &Config, fault: LastingFault) -> bool {
    fault.unreachable().is_some() || fault.cuts(|id| id == COORDINATOR, |_| true)
}
