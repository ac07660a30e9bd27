//! Ghost state: what the properties remember about a run. Nodes can't see it.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::property;
use quorum_kernel::NodeId;
use serde::Serialize;

use crate::paxos::{Ballot, Proposal, Value};

/// What a property remembers about a run.
pub type Ghost = property::Ghost<Facts>;

/// Facts about a run. Each property has its own copy, and uses only some of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The values that clients asked to propose (Validity).
    pub asked: BTreeSet<Value>,
    /// Which acceptors accepted which value, by ballot.
    pub votes: BTreeMap<Ballot, BTreeMap<NodeId, Value>>,
    /// The first proposal that a majority of the acceptors accepted.
    pub chosen: Option<Proposal>,
    /// The value that was proposed in each ballot.
    pub proposed: BTreeMap<Ballot, Value>,
    /// The highest ballot that each acceptor has promised.
    pub promised: BTreeMap<NodeId, Ballot>,
    /// The ballots that were started.
    pub begun: BTreeSet<Ballot>,
    /// The first server that learned a value, and this value.
    pub learned: Option<(NodeId, Value)>,
    /// The first proposal that adopted its value, and the ballot that the value came from.
    pub adopted: Option<(Proposal, Ballot)>,
}
