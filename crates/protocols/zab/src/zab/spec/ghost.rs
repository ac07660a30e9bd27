//! Ghost state: what the properties remember about a run. Nodes can't see it.

use std::collections::BTreeMap;

use quorum_common::{log::Log, property};
use quorum_kernel::NodeId;
use serde::Serialize;

use crate::zab::{Epoch, Index, Txn, Zxid};

/// What a property remembers of a run.
pub type Ghost = property::Ghost<Facts>;

/// The facts that properties remember. Each property has its own copy, and uses some of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The primary of each epoch. If there were several, the first one.
    pub primaries: BTreeMap<Epoch, NodeId>,
    /// All transactions that were broadcast, in the order of their IDs. If an ID has more than one, something is wrong.
    pub broadcast: BTreeMap<Zxid, Vec<Txn>>,
    /// The longest sequence of transactions that any server has delivered.
    pub delivered: Log<Txn>,
    /// How many transactions each epoch's primary had delivered before its first broadcast.
    pub began_with: BTreeMap<Epoch, Index>,
}
