//! The faults that Raft works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::Raft;

pub const ENDURANCE: Endurance<Raft> = Endurance {
    requests: &["append x 1", "get x"],
    limits: &[
        Limit { id: "raft-limit-clients", covers: |_, fault| fault.cuts(NodeId::is_client, |_| true) },
        Limit { id: "raft-limit-deaf", covers: |_, fault| matches!(fault, LastingFault::Deaf(_)) },
        Limit { id: "raft-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(50),
    ..Endurance::NEW
};
