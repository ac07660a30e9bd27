//! Finds the ways to win a puzzle, by iterative deepening over the number of moves.

use std::collections::BTreeSet;

use super::{
    TimedMove,
    board::{Board, Standing},
};

/// The most events for proving that no win is shorter than `par`.
const PROOF_EVENTS_MAX: u64 = 400_000;
/// The most events for finding the other ways to win, after that.
const WAYS_EVENTS_MAX: u64 = 60_000;

/// Returns the ways to win with up to one move more than `par`, and the number of moves up to which none is missing.
/// If the search doesn't get as far as `par`, the step's solution comes first.
pub fn find(board: &mut Board, par: u32) -> (Vec<Vec<TimedMove>>, u32) {
    let start = board.position();
    let mut search = Search::new(board);
    let mut tried = 0;
    for depth in 1..=par + 1 {
        if depth == par {
            search.events_max = search.board.events + WAYS_EVENTS_MAX;
        }
        let is_complete = search.explore(depth).is_some();
        search.board.return_to(&start);
        if !is_complete {
            break;
        }
        tried = depth;
    }
    if tried < par && search.ways.iter().all(|way| way.len() > par as usize) {
        search.ways.insert(0, search.board.solution.clone());
    }
    (search.ways, tried)
}

/// Whether the search finishes, and finds no win with fewer moves than `par`.
pub fn proves_par(board: &mut Board, par: u32) -> bool {
    let start = board.position();
    let mut search = Search::new(board);
    let is_complete = search.explore(par.saturating_sub(1)).is_some();
    search.board.return_to(&start);
    is_complete && search.ways.is_empty()
}

struct Search<'a> {
    board: &'a mut Board,
    events_max: u64,
    /// The moves of the current attempt.
    path: Vec<TimedMove>,
    ways: Vec<Vec<TimedMove>>,
}

impl<'a> Search<'a> {
    fn new(board: &'a mut Board) -> Self {
        let events_max = board.events + PROOF_EVENTS_MAX;
        Self { board, events_max, path: Vec::new(), ways: Vec::new() }
    }

    /// Tries each move at each wait from here on, up to `depth` moves in all. `None` if it runs out of events.
    fn explore(&mut self, depth: u32) -> Option<()> {
        // When a message is dropped or delayed hardly matters, so those that don't wait are only tried once.
        let mut tried = BTreeSet::new();
        loop {
            if self.board.events > self.events_max {
                return None;
            }
            if self.board.moves() < depth {
                let (here, mut offers) = (self.board.position(), self.board.offers());
                let others = self.board.offers_on_other_messages().into_iter();
                offers.extend(
                    others.filter(|offer| offer.name.starts_with("deliver") || tried.insert(offer.name.clone())),
                );
                for offer in offers {
                    self.path.push(TimedMove { name: offer.name.clone(), at: self.board.at() });
                    match self.board.make(&offer) {
                        Standing::Won => self.note_win(),
                        Standing::Open => self.explore(depth)?,
                        Standing::Over => {}
                    }
                    self.path.pop();
                    self.board.return_to(&here);
                }
            }
            match self.board.let_run() {
                Standing::Open => {}
                Standing::Won => break self.note_win(),
                Standing::Over => break,
            }
        }
        Some(())
    }

    fn note_win(&mut self) {
        if !self.ways.iter().any(|way| contains_all(&self.path, way)) {
            self.ways.push(self.path.clone());
        }
    }
}

/// Whether `moves` has all moves of `way`, in any order and at any time, and whatever the numbers of their messages.
fn contains_all(moves: &[TimedMove], way: &[TimedMove]) -> bool {
    fn kind(one: &TimedMove) -> Option<&str> {
        one.name.split('#').next()
    }
    let count = |moves: &[TimedMove], one| moves.iter().filter(|other| kind(other) == kind(one)).count();
    way.iter().all(|one| count(moves, one) >= count(way, one))
}
