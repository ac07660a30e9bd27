//! Renames members that are interchangeable. A search can treat states that only differ in the names of such members as
//! one state.

use crate::NodeId;

/// New names for members. Each member keeps its name or takes that of another member in the same set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renaming(Vec<(NodeId, NodeId)>);

impl Renaming {
    /// All renamings within these sets, which must not overlap. The first one changes nothing.
    pub fn all(sets: &[Vec<NodeId>]) -> Vec<Self> {
        sets.iter().fold(vec![Self::default()], |renamings, set| {
            let orders = orders(set);
            let with = |renaming: &Self, order: &Vec<NodeId>| {
                let pairs = set.iter().copied().zip(order.iter().copied());
                Self(renaming.0.iter().copied().chain(pairs).collect())
            };
            renamings.iter().flat_map(|renaming| orders.iter().map(move |order| with(renaming, order))).collect()
        })
    }

    /// A member's new name.
    pub fn of(&self, id: NodeId) -> NodeId {
        self.0.iter().find(|(old, _)| *old == id).map_or(id, |(_, new)| *new)
    }
}

/// All orders of these members, starting with the one they have.
fn orders(set: &[NodeId]) -> Vec<Vec<NodeId>> {
    if set.is_empty() {
        return vec![Vec::new()];
    }
    let first = |at: usize| {
        let mut rest = set.to_vec();
        let first = rest.remove(at);
        orders(&rest).into_iter().map(move |rest| [vec![first], rest].concat())
    };
    (0..set.len()).flat_map(first).collect()
}

/// Returns a copy of a value with renamed members.
pub type Rename<T> = fn(&T, &Renaming) -> T;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renamings_are_all_orders_of_each_set_and_the_first_changes_nothing() {
        let set = |numbers: &[u8]| numbers.iter().map(|number| NodeId::server(*number)).collect::<Vec<_>>();
        let all = Renaming::all(&[set(&[1, 2, 3]), vec![NodeId::client(1), NodeId::client(2)]]);
        assert_eq!(all.len(), 12);
        let names = |renaming: &Renaming| set(&[1, 2, 3, 4]).into_iter().map(|id| renaming.of(id)).collect::<Vec<_>>();
        assert_eq!(names(&all[0]), set(&[1, 2, 3, 4]));
        assert!(
            all.iter().all(|renaming| names(renaming)[3] == NodeId::server(4)),
            "a node outside all sets keeps its name"
        );
        let distinct: std::collections::BTreeSet<_> =
            all.iter().map(|renaming| (names(renaming), renaming.of(NodeId::client(1)))).collect();
        assert_eq!(distinct.len(), 12);
        assert_eq!(Renaming::all(&[]), [Renaming::default()]);
    }
}
