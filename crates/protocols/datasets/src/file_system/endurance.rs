//! The faults that the file system works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{Config, FileSystem, MASTER};

pub const ENDURANCE: Endurance<FileSystem> = Endurance {
    requests: &["append a", "read 1"],
    limits: &[
        Limit { id: "file-system-limit-master", covers: affects_master },
        Limit { id: "file-system-limit-spare", covers: needs_missing_spare },
        Limit { id: "file-system-limit-two-copies", covers: breaks_only_chain },
    ],
    latency_ms: Some(25),
    ..Endurance::NEW
};

fn affects_master(_: &Config, fault: LastingFault) -> bool {
    fault.unreachable() == Some(MASTER)
        || fault == LastingFault::NewDisk(MASTER)
        || fault.cuts(NodeId::is_client, |id| id == MASTER)
}

fn needs_missing_spare(config: &Config, fault: LastingFault) -> bool {
    let loses_server = fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. });
    loses_server && config.chunkservers().count() == config.copies
}

fn breaks_only_chain(config: &Config, fault: LastingFault) -> bool {
    config.copies == 2 && matches!(fault, LastingFault::Cut { .. })
}
