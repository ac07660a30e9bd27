//! The faults that a snapshot works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::Snapshot;

pub const ENDURANCE: Endurance<Snapshot> = Endurance {
    requests: &["pay c1 1", "pay c2 1", "snapshot"],
    limits: &[Limit { id: "snapshot-limit-reliable", covers: |_, fault| !matches!(fault, LastingFault::Slow(_)) }],

    ..Endurance::NEW
};
