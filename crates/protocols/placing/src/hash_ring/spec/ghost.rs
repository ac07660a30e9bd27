//! Ghost state: what the properties remember about a run. Nodes can't see it.

use std::sync::Arc;

use quorum_common::{SmallMap, property};
use quorum_kernel::NodeId;
use serde::Serialize;

use crate::hash_ring::Version;

/// What a property remembers of a run.
pub type Ghost = property::Ghost<Facts>;

/// The facts that properties remember. Each property has its own copy, and uses some of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// Each key's newest version that a client has read or written.
    pub acknowledged: SmallMap<Arc<str>, Version>,
    /// For each client with a request in progress: the newest acknowledged version of its key when the request started.
    /// No older answer is correct.
    pub floors: SmallMap<NodeId, Option<Version>>,
    /// How many keys have been handed over.
    pub moved: u32,
}
