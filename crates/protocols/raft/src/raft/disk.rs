//! What survives a crash: "persistent state on all servers" (figure 2).

use quorum_common::{service::Service, session::is_zero};
use quorum_kernel::NodeId;
use serde::Serialize;

use super::log::{Entries, Index, Log, Term};

/// A node's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk<S: Service> {
    /// "Latest term server has seen".
    pub term: Term,
    /// "candidateId that received vote in current term". A server that forgot its vote in a crash could elect a second
    /// leader in this term.
    pub voted_for: Option<NodeId>,
    /// "Log entries".
    pub log: Log<S>,
    /// On a client: how often it has started, so that its serial numbers never repeat.
    #[serde(skip_serializing_if = "is_zero")]
    pub boots: u32,
}

/// A change to the disk. Raft forces every write, because its messages only promise what's already on disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write<S: Service> {
    /// Sets the term and the vote in one write, so that a crash can't leave an old term's vote in a new term.
    Ballot {
        term: Term,
        /// The vote in this term, or `None` if the server hasn't voted yet.
        voted_for: Option<NodeId>,
    },
    /// Replaces the end of the log.
    Log { keep: Index, entries: Entries<S> },
    /// Counts another start of a client.
    Boot,
}

impl<S: Service> Disk<S> {
    /// Applies a write.
    pub fn write(&mut self, write: &Write<S>) {
        match write {
            Write::Ballot { term, voted_for } => (self.term, self.voted_for) = (*term, *voted_for),
            Write::Log { keep, entries } => self.log.replace(*keep, entries),
            Write::Boot => self.boots += 1,
        }
    }
}
