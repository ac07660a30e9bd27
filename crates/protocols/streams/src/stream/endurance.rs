//! The faults that the stream processor works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::{COORDINATOR, COUNTER, SINK, Stream};

pub const ENDURANCE: Endurance<Stream> = Endurance {
    requests: &["order"],
    limits: &[
        Limit { id: "stream-limit-standby", covers: |_, fault| stops_task(fault) },
        Limit {
            id: "stream-limit-disk",
            covers: |_, fault| matches!(fault, LastingFault::NewDisk(COORDINATOR | SINK)),
        },
    ],
    latency_ms: Some(100),
    ..Endurance::NEW
};

fn stops_task(fault: LastingFault) -> bool {
    fault.unreachable().is_some() || fault.cuts(|id| id == COORDINATOR || id == COUNTER, |_| true)
}
