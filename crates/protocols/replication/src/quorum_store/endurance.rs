//! The faults that the store works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, QuorumStore, Reply};

pub const ENDURANCE: Endurance<QuorumStore> = Endurance {
    requests: &["put x 1", "get x"],
    limits: &[
        Limit { id: "quorum-store-limit-coordinator", covers: hides_coordinator },
        Limit { id: "quorum-store-limit-quorum", covers: breaks_quorum },
        Limit { id: "quorum-store-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(75),
    after_repairs: &["converges"],
    is_error: |reply| *reply == Reply::Failed,
    ..Endurance::NEW
};

fn hides_coordinator(config: &Config, fault: LastingFault) -> bool {
    config.members.client_ids().any(|client| {
        let coordinator = config.default_coordinator(client);
        fault.unreachable() == Some(coordinator) || fault.cuts(|id| id == client, |id| id == coordinator)
    })
}

fn breaks_quorum(config: &Config, fault: LastingFault) -> bool {
    let is_replica = |id: NodeId| !id.is_client() && config.is_replica(id);
    let is_coordinator = |id| config.members.client_ids().any(|client| config.default_coordinator(client) == id);
    let needs_all = config.r.max(config.w) == config.n && config.substitutes().next().is_none();
    needs_all && (fault.unreachable().is_some_and(is_replica) || fault.cuts(is_coordinator, is_replica))
}
