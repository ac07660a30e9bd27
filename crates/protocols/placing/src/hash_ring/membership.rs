//! A view: the members, and the next members while they're changing. Views are numbered, and messages between nodes and
//! clients contain one.

use std::fmt;

use quorum_kernel::NodeId;

use super::{Nodes, Places};

/// The number of a view. Each membership change has two steps: the next view is one in which keys are handed over, and
/// the one after that is settled again. So settled views have odd numbers. A view that replaces a handover skips one.
pub type Epoch = u32;

/// The members of the cluster at one point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct View {
    /// Its number, from 1.
    pub epoch: Epoch,
    /// The nodes that own keys.
    pub members: Nodes,
    /// The nodes that will own keys after the current change, or `None` if there's no change in progress.
    pub next: Option<Nodes>,
    /// The nodes that were forced to leave, and haven't joined since. No other node waits for them.
    pub dead: Nodes,
}

impl View {
    /// The view at the start of a run.
    pub fn first(members: Nodes) -> Self {
        Self { epoch: 1, members, next: None, dead: Nodes::NONE }
    }

    /// The next view, in which keys are handed over to new members.
    #[must_use]
    pub fn changing_to(self, next: Nodes) -> Self {
        Self { epoch: self.epoch + 1, members: self.members, next: Some(next), dead: self.dead.minus(next) }
    }

    /// The next view, in which a dead node leaves too, and the handover begins again without it.
    pub(super) fn forcing_out(self, node: NodeId) -> Self {
        let next = self.next.unwrap_or(self.members).without(node);
        let epoch = self.epoch + if self.is_changing() { 2 } else { 1 };
        Self { epoch, members: self.members, next: Some(next), dead: self.dead.with(node) }
    }

    /// The next view, after the change is finished.
    #[must_use]
    pub fn settled(self) -> Self {
        Self { epoch: self.epoch + 1, members: self.next.unwrap_or(self.members), next: None, ..self }
    }

    /// Whether a membership change is in progress.
    pub fn is_changing(self) -> bool {
        self.next.is_some()
    }

    /// The sets of members whose owners count: one, or two during a change.
    pub fn member_sets(self) -> impl Iterator<Item = Nodes> {
        [Some(self.members), self.next].into_iter().flatten()
    }

    /// All nodes that own this key, or will own it after the current change.
    pub fn owners(self, places: &Places, key: &str) -> Nodes {
        self.member_sets().flat_map(|members| places.owners(members, key)).collect()
    }

    /// Whether these nodes are a quorum for a key: a majority of its owners, and during a change also a majority of its
    /// next owners. If too many of them are dead, all living ones are enough. An owner that's merely silent still
    /// counts toward the total, or two clients could use quorums that share no node.
    pub fn is_quorum(self, places: &Places, key: &str, nodes: Nodes) -> bool {
        self.member_sets().all(|members| {
            let owners = places.owners(members, key);
            let living = || owners.iter().filter(|owner| !self.dead.has(**owner));
            living().filter(|owner| nodes.has(**owner)).count() >= majority(owners.len()).min(living().count())
        })
    }

    /// The nodes that take over keys in the current change, each with the previous owners of those keys.
    fn moves(self, places: &Places) -> Vec<(NodeId, Nodes)> {
        self.next.map(|next| places.moves(self.members, next)).unwrap_or_default()
    }

    /// The nodes that take over keys in the current change.
    pub fn gainers(self, places: &Places) -> Nodes {
        self.moves(places).into_iter().map(|(gainer, _)| gainer).collect()
    }

    /// The previous owners of the keys that a node takes over.
    pub fn sources(self, places: &Places, node: NodeId) -> Nodes {
        let moves = self.moves(places);
        moves.into_iter().find(|(gainer, _)| *gainer == node).map_or(Nodes::NONE, |(_, sources)| sources)
    }

    /// The nodes that take over keys from this node.
    pub fn receivers(self, places: &Places, node: NodeId) -> Nodes {
        let moves = self.moves(places);
        moves.into_iter().filter(|(_, sources)| sources.has(node)).map(|(gainer, _)| gainer).collect()
    }

    /// Whether a node takes over a key in the current change.
    pub fn gains(self, places: &Places, node: NodeId, key: &str) -> bool {
        let owns = |members: Nodes| places.owners(members, key).contains(&node);
        self.next.is_some_and(owns) && !owns(self.members)
    }

    /// How many of these sources have to send their keys before a node has every acknowledged value: all except a
    /// minority of a key's owners. Then a majority of every key's previous owners is among them. It doesn't wait
    /// for dead ones.
    pub fn sources_needed(self, places: &Places, sources: Nodes) -> u32 {
        let owners = places.replicas().min(self.members.len());
        let minority = owners - u32::try_from(majority(owners as usize)).expect("a handful");
        sources.len().saturating_sub(minority).min(sources.minus(self.dead).len())
    }

    /// Whether a node has all keys that it takes over, if these nodes have sent theirs.
    pub fn has_all(self, places: &Places, node: NodeId, heard: Nodes) -> bool {
        heard.minus(self.dead).len() >= self.sources_needed(places, self.sources(places, node))
    }
}

/// The size of a majority of `of` nodes.
pub fn majority(of: usize) -> usize {
    of / 2 + 1
}

quorum_kernel::serialize_as_text!(View, "view");

/// Prints `3: n2 n3 n4`, or `2: n2 n3 > n2 n3 n4` during a change.
impl fmt::Display for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.epoch, self.members)?;
        self.next.map_or(Ok(()), |next| write!(f, " > {next}"))?;
        let dead = self.dead.and(self.members);
        if dead.is_empty() { Ok(()) } else { write!(f, ", dead: {dead}") }
    }
}
