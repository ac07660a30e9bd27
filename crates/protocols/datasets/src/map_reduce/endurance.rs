//! The faults that MapReduce works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, MASTER, MapReduce, STORE};

pub const ENDURANCE: Endurance<MapReduce> = Endurance {
    requests: &["count to be or not to be"],
    limits: &[
        Limit { id: "map-reduce-limit-single-nodes", covers: affects_single_node },
        Limit { id: "map-reduce-limit-last-worker", covers: stops_last_worker },
    ],
    latency_ms: Some(100),
    ..Endurance::NEW
};

fn affects_single_node(config: &Config, fault: LastingFault) -> bool {
    matches!(fault.unreachable(), Some(MASTER | STORE))
        || matches!(fault, LastingFault::NewDisk(MASTER | STORE))
        || fault.cuts(NodeId::is_client, |id| id == MASTER || id == STORE)
        || config.has_pieces && fault.cuts(|id| id == MASTER, |id| id == STORE)
}

fn stops_last_worker(config: &Config, fault: LastingFault) -> bool {
    config.workers().count() == 1 && (fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. }))
}
