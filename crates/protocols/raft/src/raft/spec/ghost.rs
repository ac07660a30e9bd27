//! Ghost state: what the properties remember about a run. Nodes can't see it.

use std::collections::BTreeMap;

use quorum_common::{linearizable::SingleCopy, log, machine::Command, property};
use quorum_kernel::NodeId;
use serde::Serialize;

use crate::raft::{Index, Log, Term};

/// What a property remembers about a run.
pub type Ghost = property::Ghost<Facts>;

/// Facts about a run. Each property has its own copy, and uses only some of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The winner of each term's election.
    pub leaders: BTreeMap<Term, NodeId>,
    /// The log that each term's leader had when it was elected (Leader Completeness).
    pub logs: BTreeMap<Term, Log>,
    /// The length of each current leader's log (Leader Append-Only).
    pub lengths: BTreeMap<NodeId, Index>,
    /// The entries that were committed (or applied, for State Machine Safety), in the order of their indices.
    pub entries: Log,
    /// The term in which each of these entries was committed.
    pub committed_in: log::Log<Term>,
    /// What a single copy of the store could have answered (linearizability).
    pub copy: SingleCopy<Command>,
}

impl Facts {
    /// The newest term that has a leader, and this leader.
    pub fn latest_leader(&self) -> Option<(Term, NodeId)> {
        self.leaders.last_key_value().map(|(term, leader)| (*term, *leader))
    }
}
