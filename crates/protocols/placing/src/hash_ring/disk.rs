//! What survives a crash. Every write is forced to disk before another node hears about it.

use std::{collections::BTreeMap, fmt, sync::Arc};

use quorum_common::{
    SmallMap,
    if_used::IfUsed,
    session::{Serial, is_zero},
};
use quorum_kernel::NodeId;
use serde::Serialize;

use super::{Config, Epoch, Nodes, Outcome, View};

/// The version of a value. The larger of two versions is the newer one. Versions are unique, because a client writes
/// one value at a time and counts its boots on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// One more than the largest number that the writer found.
    pub number: u32,
    /// The client that wrote it.
    pub client: NodeId,
    /// The client's boot count at that time.
    pub boot: u32,
}

/// Prints `3/c1`, or `3/c1.2` if the client wrote it after its second boot.
impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.number, self.client)?;
        if self.boot > 1 { write!(f, ".{}", self.boot) } else { Ok(()) }
    }
}

quorum_kernel::serialize_as_text!(Version, "version");

/// A value with its version.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Item {
    pub version: Version,
    pub value: Arc<str>,
}

/// A key with its value and version, as sent to another node.
pub type KeyCopy = (Arc<str>, Item);

/// A key's newest value that a substitute keeps for other nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Hint {
    pub item: Item,
    /// The owners that still have to confirm it.
    pub owners: Nodes,
    /// The view in which they're owners.
    pub epoch: Epoch,
}

/// A node's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// On a client: how many times it has started.
    #[serde(skip_serializing_if = "is_zero")]
    pub boots: u32,
    /// On a server: the newest view that it knows, or `None` for the first view.
    pub view: Option<View>,
    /// On a storage node: its keys and values.
    pub items: BTreeMap<Arc<str>, Item>,
    /// On a node that takes over keys: the members that have already sent theirs in the current view.
    pub heard: Nodes,
    /// On the coordinator: the members after each finished change, oldest first.
    pub settled: Vec<Nodes>,
    /// On the coordinator: the client that asked for the current change, and its number for it.
    pub asked_by: Option<(NodeId, Serial)>,
    /// On the coordinator: each client's latest finished request for a change, and its answer.
    pub answered: SmallMap<NodeId, (Serial, Outcome)>,
    /// On a substitute: the values that it keeps for other nodes, by their keys.
    #[serde(skip_serializing_if = "IfUsed::is_unused")]
    pub hints: IfUsed<SmallMap<Arc<str>, Hint>>,
}

/// A change to a node's disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    /// A client has started once more.
    Boot,
    /// A storage node switches to a view.
    View { view: View, drops: Vec<Arc<str>> },
    /// A storage node stores a value for a client.
    Item { key: Arc<str>, item: Item },
    /// A storage node has received keys from a member.
    Copied { from: NodeId, items: Vec<KeyCopy> },
    /// The coordinator starts a membership change.
    Begun { view: View, client: NodeId, serial: Serial },
    /// The coordinator finishes the current change.
    Settled { view: View },
    /// The coordinator answers a request that changes nothing.
    Answered { client: NodeId, serial: Serial, outcome: Outcome },
    /// A substitute saves or deletes a hint.
    Hint { key: Arc<str>, hint: Option<Hint> },
}

impl Disk {
    /// Applies a write.
    pub fn write(&mut self, write: &Write) {
        match write {
            Write::Boot => self.boots += 1,
            Write::View { view, drops } => {
                self.view = Some(*view);
                self.heard = Nodes::NONE;
                drops.iter().for_each(|key| drop(self.items.remove(key)));
            }
            Write::Item { key, item } => drop(self.items.insert(key.clone(), item.clone())),
            Write::Copied { from, items } => {
                self.heard = self.heard.with(*from);
                self.items.extend(items.iter().cloned());
            }
            Write::Begun { view, client, serial } => {
                self.view = Some(*view);
                self.asked_by = Some((*client, *serial));
            }
            Write::Settled { view } => {
                self.view = Some(*view);
                self.settled.push(view.members);
                if let Some((client, serial)) = self.asked_by.take() {
                    self.answered.insert(client, (serial, Outcome::Settled));
                }
            }
            Write::Answered { client, serial, outcome } => drop(self.answered.insert(*client, (*serial, *outcome))),
            Write::Hint { key, hint: Some(hint) } => drop(self.hints.0.insert(key.clone(), hint.clone())),
            Write::Hint { key, hint: None } => drop(self.hints.0.remove(key)),
        }
    }

    /// A key's values on this disk: the node's own, and the one in a hint.
    pub fn copies(&self, key: &str) -> impl Iterator<Item = &Item> {
        self.items.get(key).into_iter().chain(self.hints.0.get(key).map(|hint| &hint.item))
    }

    /// The newest view that this server knows.
    pub fn view(&self, config: &Config) -> View {
        self.view.unwrap_or(config.first_view())
    }
}
