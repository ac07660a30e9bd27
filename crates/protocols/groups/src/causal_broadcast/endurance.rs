//! The faults that the chat works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::{CausalBroadcast, Config, config::Order};

pub const ENDURANCE: Endurance<CausalBroadcast> = Endurance {
    requests: &["post Hi"],
    limits: &[
        Limit { id: "causal-broadcast-limit-total", covers: stops_total_order },
        Limit { id: "causal-broadcast-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    // Nodes don't pass each other's posts on.
    after_repairs: &["all-shown"],
    ..Endurance::NEW
};

fn stops_total_order(config: &Config, fault: LastingFault) -> bool {
    config.order == Order::Total && (fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. }))
}
