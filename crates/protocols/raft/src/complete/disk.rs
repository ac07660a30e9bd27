//! What survives a crash: the state of figure 2, and a snapshot.

use std::sync::Arc;

use quorum_common::{log::Index, service::Service};
use serde::Serialize;

use super::configuration::Configured;
use crate::raft::generic::{self, Entry};

/// A server's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk<S: Service> {
    #[serde(flatten)]
    pub raft: generic::Disk<Configured<S>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<Arc<Snapshot<S>>>,
}

/// The state machine after the entry at `index`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Snapshot<S: Service> {
    pub index: Index,
    /// That entry, which the consistency check of the next AppendEntries needs.
    #[serde(skip)]
    pub last: Entry<Configured<S>>,
    #[serde(flatten)]
    pub machine: Configured<S>,
}

/// A change to the disk. A correct server forces all of them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write<S: Service> {
    Raft(generic::Write<Configured<S>>),
    /// Saves the server's own snapshot.
    Snapshot(Arc<Snapshot<S>>),
    /// Discards the entries before this index.
    Compact(Index),
    /// Saves the leader's snapshot, and discards the entries that it replaces or contradicts.
    Install(Arc<Snapshot<S>>),
}

impl<S: Service> Disk<S> {
    /// Applies a write.
    pub fn write(&mut self, write: &Write<S>) {
        match write {
            Write::Raft(write) => self.raft.write(write),
            Write::Snapshot(snapshot) => self.snapshot = Some(snapshot.clone()),
            Write::Compact(index) => {
                let entry = self.raft.log.get(*index).cloned().expect("a server only compacts entries that it has");
                self.raft.log.compact(*index, &entry);
            }
            Write::Install(snapshot) => {
                self.raft.log.compact(snapshot.index, &snapshot.last);
                self.snapshot = Some(snapshot.clone());
            }
        }
    }

    /// The last entry in the snapshot, or 0 if there's none.
    pub fn snapshot_index(&self) -> Index {
        self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index)
    }
}
