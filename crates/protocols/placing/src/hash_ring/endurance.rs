//! The faults that the store works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, HashRing};

pub const ENDURANCE: Endurance<HashRing> = Endurance {
    requests: &["put q 1", "get q"],
    limits: &[
        Limit { id: "hash-ring-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
        Limit { id: "hash-ring-limit-majority", covers: breaks_majority },
    ],

    ..Endurance::NEW
};

fn breaks_majority(config: &Config, fault: LastingFault) -> bool {
    let members = config.first_view().members;
    let is_member = |id| members.has(id);
    members.len().min(config.replicas) < 3
        && (fault.unreachable().is_some_and(is_member) || fault.cuts(NodeId::is_client, is_member))
}
