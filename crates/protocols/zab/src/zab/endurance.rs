//! The faults that Zab works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::Zab;

pub const ENDURANCE: Endurance<Zab> = Endurance {
    requests: &["append x 1", "get x"],
    limits: &[
        Limit { id: "zab-limit-clients", covers: |_, fault| fault.cuts(NodeId::is_client, |_| true) },
        Limit { id: "zab-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(75),
    ..Endurance::NEW
};
