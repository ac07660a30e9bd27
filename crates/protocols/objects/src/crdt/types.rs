//! The three data types. Each merge is commutative, associative and idempotent.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_kernel::NodeId;
use serde::Serialize;

/// A number for each peer, which only that peer increases.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Vector(BTreeMap<NodeId, u32>);

/// A peer, and its number for one update.
pub type Dot = (NodeId, u32);

impl Vector {
    pub fn of(&self, peer: NodeId) -> u32 {
        self.0.get(&peer).copied().unwrap_or(0)
    }

    pub fn covers(&self, (peer, number): Dot) -> bool {
        number <= self.of(peer)
    }

    pub fn increase(&mut self, peer: NodeId) -> Dot {
        self.0.insert(peer, self.of(peer) + 1);
        (peer, self.of(peer))
    }

    pub fn merge(&mut self, other: &Self) {
        other.0.iter().for_each(|(peer, number)| _ = self.0.insert(*peer, self.of(*peer).max(*number)));
    }

    fn sum(&self) -> i64 {
        self.0.values().copied().map(i64::from).sum()
    }
}

/// The PN-counter of specification 7.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Counter {
    pub added: Vector,
    pub subtracted: Vector,
}

impl Counter {
    pub fn value(&self) -> i64 {
        self.added.sum() - self.subtracted.sum()
    }

    pub fn merge(&mut self, other: &Self) {
        self.added.merge(&other.added);
        self.subtracted.merge(&other.subtracted);
    }
}

/// The last-write-wins register of specification 8. Its order is the merge: the greater one wins.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Register {
    pub timestamp: u32,
    pub writer: NodeId,
    pub value: Arc<str>,
}

/// A set in which an add wins over a concurrent remove (specification 15), without tombstones, as in Riak.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Cart {
    /// All adds that it has seen. One that's no longer among the items was removed.
    pub adds: Vector,
    pub items: BTreeMap<Arc<str>, BTreeSet<Dot>>,
}

/// How carts are merged. Only the first way is correct.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Merge {
    #[default]
    ByDots,
    ByUnion,
    KeepsCommonItems,
    SkipsEqualVectors,
}

impl Cart {
    pub fn add(&mut self, peer: NodeId, item: Arc<str>) {
        self.items.insert(item, [self.adds.increase(peer)].into());
    }

    pub(super) fn forget_removed_adds(&mut self, is_affected: impl Fn(NodeId) -> bool) {
        self.adds.0.retain(|peer, _| !is_affected(*peer));
        self.items.values().flatten().for_each(|dot| self.adds.merge(&Vector([*dot].into())));
    }

    pub fn merge(&mut self, other: &Self, merge: Merge) {
        if merge == Merge::SkipsEqualVectors
            && other.adds.0.iter().all(|(peer, number)| self.adds.covers((*peer, *number)))
        {
            return;
        }
        let mut items = BTreeMap::<_, BTreeSet<_>>::new();
        for (cart, opposite) in [(&*self, other), (other, &*self)] {
            for (item, dots) in &cart.items {
                let theirs = opposite.items.get(item);
                let keeps_all = merge == Merge::ByUnion || merge == Merge::KeepsCommonItems && theirs.is_some();
                // A dot that the other side has seen, and no longer has, was removed there.
                let survives =
                    |dot: &&Dot| keeps_all || !opposite.adds.covers(**dot) || theirs.is_some_and(|it| it.contains(dot));
                dots.iter().filter(survives).for_each(|dot| _ = items.entry(item.clone()).or_default().insert(*dot));
            }
        }
        self.items = items;
        self.adds.merge(&other.adds);
        assert!(
            self.items.values().flatten().all(|dot| self.adds.covers(*dot)),
            "a cart has seen the adds of its items"
        );
    }
}
