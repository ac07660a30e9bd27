//! A breadth-first search over the learner's own moves, so its shortest way is a level's par.

use std::collections::{BTreeSet, VecDeque};

use super::{
    moves::{self, Move},
    position::{Deed, Position},
    terms::Terms,
};
use crate::Playable;

/// The most positions in one search. The learner waits for it, so a level has to be this small.
pub const STATES_MAX: usize = 40_000;

/// The search has given up.
pub struct TooLarge;

pub struct Search<'a, P: Playable> {
    terms: &'a Terms<P>,
    seen: BTreeSet<u64>,
}

impl<'a, P: Playable> Search<'a, P> {
    pub fn new(terms: &'a Terms<P>) -> Self {
        Self { terms, seen: BTreeSet::new() }
    }

    pub fn states(&self) -> usize {
        self.seen.len()
    }

    /// The fewest moves that win from a position. Positions from earlier calls count as lost.
    pub fn from(&mut self, start: &Position<P>) -> Result<Option<Vec<Move<P>>>, TooLarge> {
        let terms = self.terms;
        if start.is_won(terms) {
            return Ok(Some(Vec::new()));
        }
        self.seen.insert(start.key(terms));
        // Each entry is a move, and the index of the move before it.
        let mut trail: Vec<(Option<usize>, Move<P>)> = Vec::new();
        let mut queue = VecDeque::from([(start.clone(), start.key_without_letters(terms), None)]);
        while let Some((position, nodes, last)) = queue.pop_front() {
            for one in moves::possible(&position, terms) {
                let next = position.after(&one, terms);
                let next_nodes = next.key_without_letters(terms);
                // Leaving that letter where it is would keep every option open, and save a move. On a connection, it
                // would hold up others.
                let only_removes_a_letter = next_nodes == nodes
                    && matches!(one.deed, Deed::OnLetter(index) if !position.is_queued(&position.letters[index]))
                    && next.letters.len() < position.letters.len();
                if only_removes_a_letter && terms.ignores_leftovers()
                    || !self.seen.insert(next.key_from(next_nodes, terms))
                {
                    continue;
                }
                trail.push((last, one));
                if next.is_won(terms) {
                    let indexes = core::iter::successors(Some(trail.len() - 1), |index| trail[*index].0);
                    let mut way: Vec<_> = indexes.map(|index| trail[index].1.clone()).collect();
                    way.reverse();
                    return Ok(Some(way));
                }
                if self.seen.len() > terms.states_max {
                    return Err(TooLarge);
                }
                queue.push_back((next, next_nodes, Some(trail.len() - 1)));
            }
        }
        Ok(None)
    }
}
