//! The faults that SWIM works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::{Config, Gossip};

pub const ENDURANCE: Endurance<Gossip> = Endurance {
    requests: &["members"],
    limits: &[
        Limit {
            id: "gossip-limit-silent",
            covers: |_, fault| matches!(fault, LastingFault::Deaf(_) | LastingFault::Mute(_)),
        },
        Limit { id: "gossip-limit-indirect", covers: needs_indirect_probes },
    ],
    latency_ms: Some(150),
    ..Endurance::NEW
};

fn needs_indirect_probes(config: &Config, fault: LastingFault) -> bool {
    config.indirect == 0 && fault.cuts(|id| !id.is_client(), |id| !id.is_client())
}
