//! The faults that Paxos works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::Paxos;

pub const ENDURANCE: Endurance<Paxos> = Endurance {
    requests: &["propose A"],
    limits: &[Limit { id: "paxos-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) }],
    latency_ms: Some(75),
    // A mute proposer keeps trying, while its clients get their answers from another one.
    after_repairs: &["decided"],
    ..Endurance::NEW
};
