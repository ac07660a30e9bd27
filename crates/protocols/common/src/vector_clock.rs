//! Vector clocks, after Colin Fidge (1988) and Friedemann Mattern (1989).

use std::{cmp::Ordering, collections::BTreeMap, fmt};

use quorum_kernel::NodeId;

/// One counter per node. Counters that are 0 aren't stored, so equal clocks are equal values.
///
/// `Ord` only exists for sets and searches. To compare two clocks, use [`VectorClock::compare`].
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VectorClock(BTreeMap<NodeId, u32>);

impl VectorClock {
    /// A node's counter.
    pub fn get(&self, node: NodeId) -> u32 {
        self.0.get(&node).copied().unwrap_or(0)
    }

    /// Raises a node's counter to at least `count`.
    pub fn raise(&mut self, node: NodeId, count: u32) {
        if count > self.get(node) {
            self.0.insert(node, count);
        }
    }

    /// Adds 1 to a node's counter.
    pub fn tick(&mut self, node: NodeId) {
        self.raise(node, self.get(node) + 1);
    }

    /// Raises each counter to the other clock's.
    pub fn merge(&mut self, other: &Self) {
        other.iter().for_each(|(node, count)| self.raise(node, count));
    }

    /// Whether each counter is at least as high as the other clock's.
    pub fn includes(&self, other: &Self) -> bool {
        other.iter().all(|(node, count)| self.get(node) >= count)
    }

    /// `Less` if this clock's event happened before the other's, and `None` if they're concurrent.
    pub fn compare(&self, other: &Self) -> Option<Ordering> {
        match (self.includes(other), other.includes(self)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Greater),
            (false, true) => Some(Ordering::Less),
            (false, false) => None,
        }
    }

    /// The counters that aren't 0.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, u32)> + '_ {
        self.0.iter().map(|(node, count)| (*node, *count))
    }

    /// The counters of these nodes, as textbooks write them: `[2,0,1]`.
    pub fn as_list(&self, nodes: impl Iterator<Item = NodeId>) -> String {
        format!("[{}]", nodes.map(|node| self.get(node).to_string()).collect::<Vec<_>>().join(","))
    }
}

/// Names the nodes: `[n1:2 n3:1]`.
impl fmt::Display for VectorClock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "[{}]", self.iter().map(|(node, count)| format!("{node}:{count}")).collect::<Vec<_>>().join(" "))
    }
}

quorum_kernel::serialize_as_text!(VectorClock, "clock");

#[cfg(test)]
mod tests {
    use super::*;

    fn clock(counts: [u32; 3]) -> VectorClock {
        let mut clock = VectorClock::default();
        (1..).zip(counts).for_each(|(number, count)| clock.raise(NodeId::server(number), count));
        clock
    }

    #[test]
    fn clocks_are_only_ordered_if_all_counters_agree() {
        assert_eq!(clock([1, 0, 0]).compare(&clock([1, 1, 0])), Some(Ordering::Less));
        assert_eq!(clock([2, 1, 0]).compare(&clock([1, 1, 0])), Some(Ordering::Greater));
        assert_eq!(clock([0, 1, 0]).compare(&clock([0, 1, 0])), Some(Ordering::Equal));
        assert_eq!(clock([9, 0, 0]).compare(&clock([1, 1, 0])), None);
    }

    #[test]
    fn merging_keeps_the_higher_counters() {
        let mut merged = clock([2, 0, 0]);
        merged.merge(&clock([1, 0, 3]));
        merged.tick(NodeId::server(1));
        assert_eq!(merged.as_list((1..=3).map(NodeId::server)), "[3,0,3]");
        assert_eq!(merged.to_string(), "[n1:3 n3:3]");
    }
}
