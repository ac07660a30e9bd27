//! What nodes keep on disk.

use std::sync::Arc;

use quorum_common::{
    log::{Entries, Index, Log},
    machine::KeyValue,
    session::{Sessions, is_zero},
};
use quorum_kernel::{NodeId, World};
use serde::Serialize;

use super::{Entry, PrimaryBackup, View};

/// A node's disk. The view service only uses `view`, and clients only use `boots`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// The newest view that the node knows.
    pub view: Arc<View>,
    /// Whether the log has been written in this view. From then on, it only grows until the next view.
    pub synced: bool,
    /// The requests in the primary's order: the paper's *Hist*.
    pub log: Log<Entry>,
    /// The result of executing the whole log, with each client's last answer.
    #[serde(flatten)]
    pub store: Sessions<KeyValue>,
    /// How often a client has started.
    #[serde(skip_serializing_if = "is_zero")]
    pub boots: u32,
}

/// A change to a disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    /// A client starts.
    Start,
    /// The node moves to a newer view.
    View(Arc<View>),
    /// Keeps the first `keep` entries of the log, and replaces the rest.
    Log { keep: Index, entries: Entries<Entry> },
}

impl Disk {
    pub(super) fn apply(&mut self, write: &Write) {
        match write {
            Write::Start => self.boots += 1,
            Write::View(view) => (self.view, self.synced) = (view.clone(), false),
            Write::Log { keep, entries } => {
                let mut executed = *keep;
                if *keep < self.log.last_index() {
                    // Requests can't be undone, so start from scratch.
                    (self.store, executed) = (Sessions::default(), 0);
                }
                self.log.replace(*keep, entries);
                for call in self.log.after(executed) {
                    self.store.apply(call);
                }
                self.synced = true;
            }
        }
    }

    /// Whether this disk's server is in its view, and isn't waiting for its copy of the log.
    pub fn has_data(&self, id: NodeId) -> bool {
        self.view.servers.contains(&id) && (self.synced || !self.view.joining.contains(&id))
    }

    /// The position of a request in the log.
    pub fn position_of(&self, call: &Entry) -> Option<Index> {
        (1..=self.log.last_index()).rev().find(|position| self.log.get(*position) == Some(call))
    }
}

/// The servers that store data, with their disks.
pub fn replicas(world: &World<PrimaryBackup>) -> impl Iterator<Item = (NodeId, &Disk)> {
    world.config().replicas().map(|id| (id, world.node(id).disk))
}

/// The newest view that one of those servers knows.
pub fn newest_view(world: &World<PrimaryBackup>) -> &View {
    replicas(world).map(|(_, disk)| &disk.view).max().expect("at least one server stores data")
}
