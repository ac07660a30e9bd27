//! The faults that ZooKeeper works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, Failure, Outcome, ZooKeeper};

pub const ENDURANCE: Endurance<ZooKeeper> = Endurance {
    requests: &["create /x 1", "get /x", "increment"],
    limits: &[
        Limit { id: "zookeeper-limit-counter", covers: |config, fault| config.counter.is_stopped_by(fault) },
        Limit { id: "zookeeper-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
        Limit { id: "zookeeper-limit-majority", covers: breaks_majority },
    ],
    latency_ms: Some(75),
    is_error: |outcome| matches!(outcome, Outcome::Failed { why } if *why != Failure::NodeExists),
    ..Endurance::NEW
};

fn breaks_majority(config: &Config, fault: LastingFault) -> bool {
    let is_server = |id: NodeId| !id.is_client() && id != config.counter.server;
    config.counter.others() < 3 && (fault.unreachable().is_some() || fault.cuts(is_server, is_server))
}
