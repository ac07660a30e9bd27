//! Plays a puzzle as somebody who hasn't read it.

use quorum_sim::draw::{Purpose, below, draw};

use super::board::{Board, Offer, Standing};
use crate::puzzle::starts_time;

/// The number of attempts with random moves.
const TRIES: u32 = 400;
/// Long runs get fewer attempts, to stay near this many events.
const EVENTS_MAX: u64 = 150_000;
/// They get at least this many.
pub const TRIES_MIN: u32 = 40;
/// An attempt stops making moves once it has this many more than `par`.
const SPARE_MOVES: u32 = 4;
/// Somebody who presses every button gives up after this many moves.
const PRESSES_MAX: u32 = 12;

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

/// How somebody goes through the buttons without thinking.
#[derive(Clone, Copy)]
struct Habit {
    from_the_right: bool,
    /// Whether time runs after each press.
    waits: bool,
    /// Whether they start again after the last button.
    repeats: bool,
}

/// Whether any habit of pressing every button wins.
pub fn wins_with_every_button(board: &mut Board) -> bool {
    let habit = |bits: u8| Habit { from_the_right: bits & 1 != 0, waits: bits & 2 != 0, repeats: bits & 4 != 0 };
    (0..8).map(habit).any(|habit| wins_by_habit(board, habit))
}

fn wins_by_habit(board: &mut Board, habit: Habit) -> bool {
    let (mut pressed, mut has_to_wait) = (Vec::new(), false);
    wins_with(board, |board| {
        if std::mem::take(&mut has_to_wait) || board.moves() > PRESSES_MAX {
            return None;
        }
        let mut offers = board.offers().into_iter().filter(|offer| !pressed.contains(&button_of(offer)));
        let Some(next) = (if habit.from_the_right { offers.next_back() } else { offers.next() }) else {
            if habit.repeats {
                pressed.clear();
            }
            return None;
        };
        pressed.push(button_of(&next));
        has_to_wait = habit.waits && !next.actions.last().is_some_and(starts_time);
        Some(next)
    })
}

/// The ID of a lesson's button, or an action's verb. All actions with the same verb share a button.
fn button_of(offer: &Offer) -> String {
    offer.name.split(' ').next().unwrap_or_default().to_owned()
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
