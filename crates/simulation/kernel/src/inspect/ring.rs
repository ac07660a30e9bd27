//! The ring view, for protocols that place keys and nodes on a ring.

use serde::{Deserialize, Serialize};

use super::Tone;
use crate::{NodeId, Text};

/// A ring with 2^32 places: which node owns which part, and where the keys are.
///
/// Places are numbered clockwise. After the last one comes 0 again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ring {
    /// Its name, short enough for a tab.
    pub title: Text,
    /// What it shows, in one sentence.
    pub about: Text,
    /// The points of all nodes, sorted by place.
    pub points: Vec<RingPoint>,
    /// Which node owns which part, clockwise and without gaps. Empty if nodes have no places.
    pub arcs: Vec<RingArc>,
    /// The keys that any node stores, sorted by place.
    pub keys: Vec<RingKey>,
}

/// A point of a node on the ring. One node can have many.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RingPoint {
    /// Its place.
    pub at: u32,
    /// The node.
    pub node: NodeId,
    /// The point's name, such as `n2#3`.
    pub tag: String,
}

/// A part of the ring with one owner: the places after `from`, up to and including `to`. If both are equal, it's the
/// whole ring. If `to` is lower than `from`, the part crosses 0.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RingArc {
    /// The last place before this part.
    pub from: u32,
    /// The last place in this part.
    pub to: u32,
    /// The node that owns it.
    pub owner: NodeId,
    /// The node that will own it, if it's being handed over.
    pub moving_to: Option<NodeId>,
}

/// A key at its place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RingKey {
    /// Its place.
    pub at: u32,
    /// The key.
    pub key: String,
    /// The nodes that store it: first the one responsible for it, then the ones with copies, in the order of their
    /// places.
    pub holders: Vec<NodeId>,
    /// Its color, if it's highlighted.
    pub tone: Option<Tone>,
    /// A note about it, if there is one.
    pub note: Option<Text>,
}
