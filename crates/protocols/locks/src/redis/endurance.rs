//! The faults that the locks work through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, Deployment, Lock, Reply, Scheme};

pub const fn endurance<K: Deployment>() -> Endurance<Lock<K>> {
    Endurance {
        requests: &["increment"],
        limits: match K::SCHEME {
            Scheme::Single => SINGLE,
            Scheme::Majority => MAJORITY,
        },
        latency_ms: Some(40),
        is_error: |reply| !matches!(reply, Reply::Written(_)),
        ..Endurance::NEW
    }
}

const RESOURCE: Limit<Config> = Limit { id: "locks-limit-resource", covers: affects_resource };

const SINGLE: &[Limit<Config>] = &[
    RESOURCE,
    Limit {
        id: "redis-lock-limit-server",
        covers: |config, fault| !config.has_replica() && hides_store(config, fault),
    },
    Limit { id: "redis-lock-limit-failover", covers: spares_pings },
    Limit { id: "redis-lock-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
];

const MAJORITY: &[Limit<Config>] = &[
    RESOURCE,
    Limit {
        id: "redlock-limit-majority",
        covers: |config, fault| config.lock_server_count() < 3 && hides_store(config, fault),
    },
    Limit { id: "redlock-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
];

fn affects_resource(config: &Config, fault: LastingFault) -> bool {
    let resource = config.resource();
    fault.unreachable() == Some(resource)
        || fault == LastingFault::NewDisk(resource)
        || fault.cuts(NodeId::is_client, |id| id == resource)
}

fn hides_store(config: &Config, fault: LastingFault) -> bool {
    fault.unreachable().is_some() || fault.cuts(NodeId::is_client, |id| config.is_store(id))
}

fn spares_pings(config: &Config, fault: LastingFault) -> bool {
    config.has_replica() && (matches!(fault, LastingFault::Deaf(_)) || fault.cuts(NodeId::is_client, |_| true))
}
