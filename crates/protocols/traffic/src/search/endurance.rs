//! The faults that the search works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit, NodeId};

use super::{COORDINATOR, Config, Search, config::shard_of};
use crate::users::Note;

pub const ENDURANCE: Endurance<Search> = Endurance {
    requests: &["find tomato", "more tomato", "search cheese rice"],
    limits: &[Limit { id: "search-limit-coordinator", covers: affects_single_node }],
    latency_ms: Some(25),
    gives_up: Note::is_failure,
    ..Endurance::NEW
};

fn affects_single_node(config: &Config, fault: LastingFault) -> bool {
    let has_no_twin = |id: NodeId| !id.is_client() && id != COORDINATOR && config.copies(shard_of(id)).len() == 1;
    fault.unreachable().is_some_and(|id| id == COORDINATOR || has_no_twin(id))
        || fault.cuts(|id| id.is_client() || has_no_twin(id), |id| id == COORDINATOR)
}
