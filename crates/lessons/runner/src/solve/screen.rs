//! A quick verdict on a puzzle, for a program that makes many and keeps the good ones.

use quorum_sim::Micros;

use super::{
    blind::{self, TRIES_MIN},
    board::Board,
    ways,
};
use crate::{any_protocol::AnyProtocol, bound::BoundStep};

/// A shorter win counts even if it takes this long, because a learner can keep pressing Play.
const EFFECT_WAIT_US: Micros = 1_000_000;

impl BoundStep {
    /// Whether this is a puzzle that takes thought: the page offers each move of its solution, no win is shorter, and
    /// random moves win less than `blind_percent` of a few tries.
    pub fn is_good_puzzle(&self, protocol: &AnyProtocol, blind_percent: u32) -> bool {
        let Some(mut board) = Board::new(protocol, self.clone(), &[]) else { return false };
        let Ok(par) = u32::try_from(board.solution.len()) else { return false };
        if !offers_solution(&mut board) {
            return false;
        }
        let mut wins = (0..TRIES_MIN).filter(|attempt| blind::wins_at_random(&mut board, par, *attempt)).zip(1..);
        if wins.any(|(_, wins)| 100 * wins >= blind_percent * TRIES_MIN) {
            return false;
        }
        board.effect_wait = EFFECT_WAIT_US;
        ways::proves_par(&mut board, par)
    }

    /// Whether this is a puzzle that somebody wins by pressing every button in turn.
    pub fn is_won_by_every_button(&self, protocol: &AnyProtocol) -> bool {
        Board::new(protocol, self.clone(), &[]).is_some_and(|mut board| blind::wins_with_every_button(&mut board))
    }
}

/// Whether the solution wins if each of its moves is made at the first wait from its time on.
fn offers_solution(board: &mut Board) -> bool {
    let mut moves = board.solution.clone().into_iter().peekable();
    let is_won = blind::wins_with(board, |board| {
        let next = moves.peek().filter(|next| next.at <= board.at())?;
        let mut offers = board.offers().into_iter().chain(board.offers_on_other_messages());
        offers.find(|offer| offer.name == next.name).inspect(|_| drop(moves.next()))
    });
    is_won && moves.next().is_none()
}
