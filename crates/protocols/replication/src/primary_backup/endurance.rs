//! The faults that the cluster works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, PrimaryBackup, Replication};

pub const ENDURANCE: Endurance<PrimaryBackup> = Endurance {
    requests: &["append x 1", "get x"],
    limits: &[
        Limit { id: "primary-backup-limit-heartbeats", covers: spares_heartbeats },
        Limit { id: "primary-backup-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(400),
    after_repairs: &["servers-catch-up"],
    ..Endurance::NEW
};

fn spares_heartbeats(config: &Config, fault: LastingFault) -> bool {
    let is_replica = |id: NodeId| !id.is_client() && config.service() != Some(id);
    let waits_for_updates = config.replication != Replication::Asynchronous;
    matches!(fault, LastingFault::Deaf(id) if is_replica(id))
        || fault.cuts(is_replica, |id| id.is_client() || waits_for_updates && is_replica(id))
}
