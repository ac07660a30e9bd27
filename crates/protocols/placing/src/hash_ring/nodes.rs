//! A set of servers that fits into two bytes, because every message contains a view.

use std::fmt;

use quorum_kernel::NodeId;
use serde::{Serialize, Serializer};

/// A set of servers with numbers from 1 to 16.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Nodes(u16);

impl Nodes {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// A node's bit, or 0 for a client and for a server whose number doesn't fit.
    fn bit(node: NodeId) -> u16 {
        let has_bit = !node.is_client() && node.number() <= 16;
        if has_bit { 1 << (node.number() - 1) } else { 0 }
    }

    /// Whether the set contains a node.
    pub fn has(self, node: NodeId) -> bool {
        self.0 & Self::bit(node) != 0
    }

    /// This set with one more node.
    #[must_use]
    pub fn with(self, node: NodeId) -> Self {
        Self(self.0 | Self::bit(node))
    }

    /// This set without one node.
    #[must_use]
    pub fn without(self, node: NodeId) -> Self {
        Self(self.0 & !Self::bit(node))
    }

    /// The union of two sets.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The intersection of two sets.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The nodes of this set that aren't in the other one.
    #[must_use]
    pub fn minus(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Whether this is a subset of the other set.
    pub fn all_in(self, other: Self) -> bool {
        self.minus(other) == Self::NONE
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self == Self::NONE
    }

    /// The number of nodes.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// The nodes, in the order of their numbers.
    pub fn iter(self) -> impl DoubleEndedIterator<Item = NodeId> {
        (1..=16).map(NodeId::server).filter(move |node| self.has(*node))
    }

    /// The set as a number below 2^16, for use as an index.
    pub(super) fn bits(self) -> usize {
        usize::from(self.0)
    }
}

impl FromIterator<NodeId> for Nodes {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        nodes.into_iter().fold(Self::NONE, Self::with)
    }
}

/// Prints `n2 n3 n4`.
impl fmt::Display for Nodes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<String> = self.iter().map(|node| node.to_string()).collect();
        f.write_str(&names.join(" "))
    }
}

impl Serialize for Nodes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}
