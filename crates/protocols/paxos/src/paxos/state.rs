//! What's in a node's memory. A proposer's phases are types, so it can only propose a value in a ballot that it has
//! prepared.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::{client, session::Serial};
use quorum_kernel::NodeId;
use serde::Serialize;

use super::{
    ballot::{Ballot, Proposal, Value},
    message::Propose,
};

/// A node's memory, which is lost in a crash.
pub type State = client::State<Server, Propose>;

/// A server's memory, as a proposer and a learner. What an acceptor knows is all on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Server {
    /// What it's doing as a proposer.
    pub phase: Phase,
    /// The value that it proposes unless it has to adopt another one.
    pub own: Option<Value>,
    /// How many of its ballots failed in a row.
    pub failures: u8,
    /// The highest ballot that it has heard of.
    pub heard: Option<Ballot>,
    /// The clients that are waiting for an answer, and the serial numbers of their requests.
    pub waiting: BTreeMap<NodeId, Serial>,
    /// The chosen value, once it has learned it.
    pub chosen: Option<Value>,
}

/// What a proposer is doing.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    /// It has nothing to propose.
    #[default]
    Idle,
    /// Phase 1: it collects promises.
    Preparing(Preparing),
    /// Phase 2: it waits for acceptors to accept its proposal.
    Accepting(Accepting),
    /// Its ballot failed, and it waits before it starts the next one.
    BackingOff,
    /// In a draft without ballots: it collects what the acceptors have accepted.
    Asking { reports: BTreeMap<NodeId, Option<Value>> },
    /// In a draft without ballots: it has proposed a value, and collects the acceptors' votes.
    Offering { value: Value, votes: BTreeMap<NodeId, Value> },
}

impl Phase {
    /// How many acceptors have to answer in it.
    pub(super) fn needed(&self, config: &super::Config) -> usize {
        if matches!(self, Self::Preparing(_)) { config.promises_needed() } else { config.quorum() }
    }

    /// The active ballot, if there is one.
    pub fn ballot(&self) -> Option<Ballot> {
        match self {
            Phase::Preparing(preparing) => Some(preparing.ballot),
            Phase::Accepting(accepting) => Some(accepting.proposal.ballot),
            Phase::Idle | Phase::BackingOff | Phase::Asking { .. } | Phase::Offering { .. } => None,
        }
    }
}

/// A ballot in its first phase.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Preparing {
    pub ballot: Ballot,
    /// The acceptors that promised this ballot, and the last proposal that each of them had accepted.
    pub promises: BTreeMap<NodeId, Option<Proposal>>,
}

impl Preparing {
    /// Starts a ballot that has no promises yet.
    pub fn new(ballot: Ballot) -> Self {
        Self { ballot, promises: BTreeMap::new() }
    }

    /// Moves on to the second phase, with the value to propose.
    pub fn into_accepting(self, value: Value) -> Accepting {
        Accepting { proposal: Proposal { ballot: self.ballot, value }, accepted: BTreeSet::new() }
    }
}

/// A ballot in its second phase.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Accepting {
    pub proposal: Proposal,
    pub accepted: BTreeSet<NodeId>,
}
