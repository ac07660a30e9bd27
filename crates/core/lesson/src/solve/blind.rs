//! Plays a puzzle as somebody who hasn't read it.

use quorum_sim::draw::{Purpose, below, draw};

use super::board::{Board, Offer, Standing};

/// The number of attempts with random moves.
const TRIES: u32 = 400;
/// Long runs get fewer attempts, to stay near this many events.
const EVENTS_MAX: u64 = 150_000;
/// They get at least this many.
pub const TRIES_MIN: u32 = 40;
/// An attempt stops making moves once it has this many more than `par`.
const SPARE_MOVES: u32 = 4;

/// At each wait, chooses one of the moves in sight or lets time run, all equally often. Returns the wins and the tries.
pub fn play_at_random(board: &mut Board, par: u32) -> (u32, u32) {
    let (events_max, mut wins, mut tries) = (board.events + EVENTS_MAX, 0, 0);
    while tries < TRIES_MIN || tries < TRIES && board.events < events_max {
        wins += u32::from(wins_at_random(board, par, tries));
        tries += 1;
    }
    (wins, tries)
}

/// Whether the random attempt with this number wins.
pub fn wins_at_random(board: &mut Board, par: u32, attempt: u32) -> bool {
    let mut decisions = 0;
    wins_with(board, |board| {
        if board.moves() >= par + SPARE_MOVES {
            return None;
        }
        let mut offers = board.offers();
        if !board.holds_messages() {
            offers.extend(board.offers_on_other_messages());
        }
        decisions += 1;
        let choice = below(draw(0, Purpose::Fault, attempt.into(), decisions), offers.len() as u64 + 1);
        offers.into_iter().nth(usize::try_from(choice).ok()?)
    })
}

/// Whether it wins to press each button once, in the order shown and as soon as it's available.
pub fn wins_from_left_to_right(board: &mut Board) -> bool {
    let mut pressed = Vec::new();
    wins_with(board, |board| {
        let next = board.offers().into_iter().find(|offer| offer.is_button && !pressed.contains(&offer.name))?;
        pressed.push(next.name.clone());
        Some(next)
    })
}

/// Plays one attempt and takes it back. Time runs whenever `choose` returns no move.
pub fn wins_with(board: &mut Board, mut choose: impl FnMut(&Board) -> Option<Offer>) -> bool {
    let (start, mut standing) = (board.position(), Standing::Open);
    while standing == Standing::Open {
        standing = match choose(board) {
            Some(offer) => board.make(&offer),
            None => board.let_run(),
        };
    }
    board.return_to(&start);
    standing == Standing::Won
}
