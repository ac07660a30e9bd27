//! What a member keeps in memory and on disk.

use std::collections::BTreeMap;

use quorum_common::session::is_zero;
use quorum_kernel::NodeId;
use serde::Serialize;

use super::{Belief, Config, Health, client::Client};

/// A node's memory, which is lost in a crash.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Member(Member),
    Client(Client),
}

impl State {
    pub fn member(&self) -> Option<&Member> {
        match self {
            State::Member(member) => Some(member),
            State::Client(_) => None,
        }
    }
}

/// A member's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Member {
    /// The membership list: what it believes about each other member.
    pub list: BTreeMap<NodeId, Belief>,
    /// The number of the current protocol period. Acks repeat it, so that a late ack doesn't count for a later ping.
    pub period: u32,
    /// This period's probe, until an ack arrives.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub probe: Option<Probe>,
    /// The members that haven't had their turn in this round. The last one is next.
    pub to_probe: Vec<NodeId>,
    /// The members about which there's recent news, and how many messages have carried it.
    pub recent: BTreeMap<NodeId, u32>,
}

impl Member {
    pub(super) fn new(config: &Config, id: NodeId) -> Self {
        let others = config.members.server_ids().filter(|other| *other != id);
        let list = others.map(|other| (other, Belief::INITIAL)).collect();
        Self { list, period: 0, probe: None, to_probe: Vec::new(), recent: BTreeMap::new() }
    }

    /// The other members that are listed with this health.
    pub fn listed_as(&self, health: Health) -> impl Iterator<Item = NodeId> {
        self.list.iter().filter(move |(_, belief)| belief.health == health).map(|(member, _)| *member)
    }
}

/// A ping that hasn't been answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Probe {
    pub target: NodeId,
    /// The target's incarnation when it was pinged. A missing ack says nothing about later ones.
    pub incarnation: u32,
}

/// A node's disk, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// The member's own incarnation number, from 1.
    #[serde(skip_serializing_if = "is_zero")]
    pub incarnation: u32,
}

/// A change to a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Incarnation(u32),
}
