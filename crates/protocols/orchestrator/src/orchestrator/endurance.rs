//! The faults that the orchestrator works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::{
    Orchestrator,
    config::{CONTROLLER, Config},
};

pub const ENDURANCE: Endurance<Orchestrator> = Endurance {
    requests: &["scale web 1", "scale db 1", "scale web 3"],
    limits: &[
        Limit { id: "orchestrator-limit-controller", covers: stops_only_controller },
        Limit { id: "orchestrator-limit-silent-node", covers: silences_kubelet },
        Limit { id: "orchestrator-limit-disk", covers: replaces_store_disk },
    ],
    latency_ms: Some(30),
    ..Endurance::NEW
};

fn stops_only_controller(config: &Config, fault: LastingFault) -> bool {
    config.standby.is_none() && fault.unreachable() == Some(CONTROLLER)
}

fn silences_kubelet(config: &Config, fault: LastingFault) -> bool {
    fault.unreachable().is_some_and(|id| config.is_kubelet(id))
}

fn replaces_store_disk(config: &Config, fault: LastingFault) -> bool {
    matches!(fault, LastingFault::NewDisk(id) if config.stores().contains(id))
}
