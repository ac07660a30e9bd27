//! A directed graph, with an order of its nodes that follows all arrows.

use std::collections::VecDeque;

use crate::Dependency;

/// From how many of a cycle's nodes the search for a shorter cycle starts.
const STARTS_MAX: usize = 20;

/// An arrow, as it's stored with the node that it points to.
#[derive(Clone, Copy)]
pub struct Arrow {
    pub from: u32,
    /// `None` if it only leads to a helper node, or from a transaction's start to its commit.
    pub dependency: Option<Dependency>,
    /// The number of the search's choice that added it.
    pub choice: Option<u32>,
}

#[derive(Default)]
pub struct Graph {
    pub incoming: Vec<Vec<Arrow>>,
    /// The nodes, once they're sorted.
    pub order: Vec<u32>,
    /// Each node's index in `order`.
    rank: Vec<u32>,
    /// How many nodes and arrows have been visited.
    pub steps: u64,
    /// For each node, the last walk that reached it, the node that the walk came from, and the index of the arrow.
    visits: Vec<(u64, Option<(u32, u32)>)>,
    walk: u64,
}

impl Graph {
    pub fn new(nodes: usize) -> Self {
        Self { incoming: vec![Vec::new(); nodes], ..Self::default() }
    }

    pub fn add_node(&mut self) -> u32 {
        self.incoming.push(Vec::new());
        self.incoming.len() as u32 - 1
    }

    pub fn add(&mut self, from: u32, to: u32, dependency: Option<Dependency>) {
        self.incoming[to as usize].push(Arrow { from, dependency, choice: None });
    }

    pub fn rank(&self, node: u32) -> usize {
        self.rank[node as usize] as usize
    }

    /// Sorts the nodes as in `wanted`, except that a node's ancestors move in front of it. Fails with a short cycle.
    pub fn sort(&mut self, wanted: &[u32]) -> Result<(), Vec<Arrow>> {
        const NEW: u32 = u32::MAX;
        const OPEN: u32 = u32::MAX - 1;
        let nodes = self.incoming.len();
        (self.order, self.rank, self.visits) = (Vec::new(), vec![NEW; nodes], vec![(0, None); nodes]);
        let mut stack = Vec::new();
        for root in wanted {
            stack.extend((self.rank[*root as usize] == NEW).then_some((*root, 0)));
            while let Some((node, next)) = stack.pop() {
                let Some(&Arrow { from, .. }) = self.incoming[node as usize].get(next) else {
                    self.rank[node as usize] = self.order.len() as u32;
                    self.order.push(node);
                    continue;
                };
                self.rank[node as usize] = OPEN;
                stack.push((node, next + 1));
                match self.rank[from as usize] {
                    NEW => stack.push((from, 0)),
                    OPEN => {
                        return Err(self.short_cycle(stack.iter().map(|open| open.0).skip_while(|node| *node != from)));
                    }
                    _ => {}
                }
            }
        }
        Ok(())
    }

    /// A breadth-first search finds a short cycle, as in section 6 of the Elle paper.
    fn short_cycle(&mut self, members: impl Iterator<Item = u32>) -> Vec<Arrow> {
        let (counts, sorted) = (|arrow: &Arrow| arrow.dependency.is_some(), self.order.len());
        let starts = members.filter(|node| self.incoming[*node as usize].iter().any(counts)).take(STARTS_MAX);
        let cycles =
            Vec::from_iter(starts).into_iter().filter_map(|node| self.walk_back(&[node], node, sorted, counts));
        cycles
            .map(|(path, _)| path)
            .min_by_key(|path| path.iter().copied().filter(counts).count())
            .expect("there's a cycle")
    }

    /// A path from `start` to one of `ends` with the fewest arrows that count, and the end that it reaches.
    pub fn path(&mut self, start: u32, ends: &[u32], counts: impl Fn(&Arrow) -> bool) -> Option<(Vec<Arrow>, u32)> {
        self.walk_back(ends, start, self.rank(start), counts)
    }

    /// Visits the ancestors of `ends` from the rank `lowest` on, until it finds `start`.
    fn walk_back(
        &mut self,
        ends: &[u32],
        start: u32,
        lowest: usize,
        counts: impl Fn(&Arrow) -> bool,
    ) -> Option<(Vec<Arrow>, u32)> {
        self.walk += 1;
        self.steps += ends.len() as u64;
        let mut queue =
            VecDeque::from_iter(ends.iter().filter(|end| self.rank(**end) >= lowest).map(|end| (*end, None)));
        while let Some((mut node, mut via)) = queue.pop_front() {
            if node == start && via.is_some() {
                let mut path = Vec::new();
                while let Some((to, index)) = via {
                    path.push(self.incoming[to as usize][index as usize]);
                    (node, via) = (to, self.visits[to as usize].1);
                }
                return Some((path, node));
            }
            if self.visits[node as usize].0 == self.walk {
                continue;
            }
            self.visits[node as usize] = (self.walk, via);
            for (index, arrow) in self.incoming[node as usize].iter().enumerate() {
                self.steps += 1;
                let next = (arrow.from, Some((node, index as u32)));
                if self.rank(arrow.from) >= lowest {
                    if counts(arrow) { queue.push_back(next) } else { queue.push_front(next) }
                }
            }
        }
        None
    }

    /// Moves `earlier` and their ancestors in front of `later`, which must have no path to them.
    pub fn move_before(&mut self, earlier: &[u32], later: u32) {
        assert!(self.path(later, earlier, |_| false).is_none(), "the graph stays free of cycles");
        let low = self.rank(later);
        let high = earlier.iter().map(|node| self.rank(*node)).fold(low, usize::max);
        self.steps += (high - low) as u64;
        let (moved, others): (Vec<u32>, Vec<u32>) =
            self.order[low..=high].iter().partition(|node| self.visits[**node as usize].0 == self.walk);
        for (rank, node) in (low..).zip(moved.into_iter().chain(others)) {
            (self.order[rank], self.rank[node as usize]) = (node, rank as u32);
        }
    }
}
