//! What nodes keep on disk.

use std::collections::BTreeMap;

use quorum_common::{session::is_zero, vector_clock::VectorClock};
use quorum_kernel::NodeId;
use serde::Serialize;

use super::version::{Data, Key, Versions};

/// A node's disk, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// On a replica: its copy of the data.
    pub(super) data: Data,
    /// On a substitute: writes that are meant for each replica, "in a separate local database" (§4.6).
    pub(super) hints: BTreeMap<NodeId, Data>,
    /// On a client: the number of its last request.
    #[serde(skip_serializing_if = "is_zero")]
    pub(super) last_request: u32,
    /// On a client: what it knows about each key.
    pub(super) contexts: BTreeMap<Key, Context>,
}

/// The writes of one key that a client has made or seen. Its next write replaces them (§4.4).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Context {
    pub(super) clock: VectorClock,
    #[serde(skip_serializing_if = "is_zero")]
    pub(super) timestamp: u32,
}

/// A change to a disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    /// A server sets a key's versions: its own, or the ones that it keeps for the replica in `hint`.
    Store { key: Key, versions: Versions, hint: Option<NodeId> },
    /// A substitute deletes what it has kept for a replica.
    DeleteHint { key: Key, replica: NodeId },
    /// A client starts its next request.
    NextRequest,
    /// A client sets a key's context.
    Remember { key: Key, context: Context },
}

impl Disk {
    pub(super) fn apply(&mut self, write: &Write) {
        match write {
            Write::Store { key, versions, hint } => {
                let data = hint.map_or(&mut self.data, |replica| self.hints.entry(replica).or_default());
                data.insert(key.clone(), versions.clone());
            }
            Write::DeleteHint { key, replica } => {
                self.hints.entry(*replica).or_default().remove(key);
                self.hints.retain(|_, data| !data.is_empty());
            }
            Write::NextRequest => self.last_request += 1,
            Write::Remember { key, context } => {
                self.contexts.insert(key.clone(), context.clone());
            }
        }
    }

    /// A key's versions: the server's own, or the ones that it keeps for the replica in `hint`.
    pub(super) fn stored(&self, key: &str, hint: Option<NodeId>) -> Option<&Versions> {
        hint.map_or(Some(&self.data), |replica| self.hints.get(&replica))?.get(key)
    }

    /// The server's own copy of a key, and all hinted ones.
    pub(super) fn copies<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a Versions> {
        std::iter::once(&self.data).chain(self.hints.values()).filter_map(move |data| data.get(key))
    }

    /// What the server answers to a read.
    pub(super) fn read(&self, key: &str) -> Versions {
        let mut all = Versions::default();
        self.copies(key).for_each(|versions| all.merge(versions));
        all
    }
}
