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

/// The most [`work`] in a search, for each position that it may have. A few positions can take long too, if their
/// letters pile up.
const WORK_PER_STATE: usize = 2_000;

/// One of the kernel's actions takes about as long as copying and hashing this many letters.
const LETTERS_PER_ACTION: usize = 16;

/// The search has given up.
pub struct TooLarge;

pub struct Search<'a, P: Playable> {
    terms: &'a Terms<P>,
    seen: BTreeSet<u64>,
    work: usize,
}

impl<'a, P: Playable> Search<'a, P> {
    pub fn new(terms: &'a Terms<P>) -> Self {
        Self { terms, seen: BTreeSet::new(), work: 0 }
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
        let mut queue = VecDeque::from([(start.clone(), None)]);
        while let Some((position, last)) = queue.pop_front() {
            for one in moves::possible(&position, terms) {
                if self.seen.len() > terms.states_max || self.work > terms.states_max * WORK_PER_STATE {
                    return Err(TooLarge);
                }
                let next = position.after(&one, terms);
                self.work += work(&position, &next);
                // Leaving that letter where it is would keep every option open, and save a move.
                let is_useless = terms.ignores_leftovers() && only_removes_a_letter(&one, &position, &next, terms);
                if is_useless || !self.seen.insert(next.key(terms)) {
                    continue;
                }
                trail.push((last, one));
                if next.is_won(terms) {
                    let indexes = core::iter::successors(Some(trail.len() - 1), |index| trail[*index].0);
                    let mut way: Vec<_> = indexes.map(|index| trail[index].1.clone()).collect();
                    way.reverse();
                    return Ok(Some(way));
                }
                queue.push_back((next, Some(trail.len() - 1)));
            }
        }
        Ok(None)
    }
}

/// Stands for the time that a move has taken. Unlike a clock, it's the same on every machine.
fn work<P: Playable>(before: &Position<P>, after: &Position<P>) -> usize {
    (1 + after.actions - before.actions) * (LETTERS_PER_ACTION + after.letters.len())
}

fn only_removes_a_letter<P: Playable>(
    one: &Move<P>,
    before: &Position<P>,
    after: &Position<P>,
    terms: &Terms<P>,
) -> bool {
    matches!(one.deed, Deed::OnLetter(_))
        && after.letters.len() < before.letters.len()
        && after.letters.iter().all(|mail| mail.serial < before.sent)
        && after.key_without_letters(terms) == before.key_without_letters(terms)
}
