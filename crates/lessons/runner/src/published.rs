//! The attacks that public answer keys print. An assignment leaves out the positions that a student could win by copying one.

use std::collections::BTreeSet;

use quorum_game::{AnyBoard, Arena, Game, Solution};
use quorum_kernel::NodeId;

use crate::swaps::renamed;

/// The orders of three nodes. Any further ones keep their places.
const ORDERS: [[u8; 3]; 6] = [[1, 2, 3], [2, 1, 3], [1, 3, 2], [2, 3, 1], [3, 1, 2], [3, 2, 1]];

/// Each attack from each of its moves on, with its people and its servers in every order.
#[derive(Debug, Default)]
pub struct Published(BTreeSet<Vec<String>>);

impl Published {
    /// The shortest win in each level of these games, which are played on this board.
    pub fn in_keys_of(games: &[Game], board: AnyBoard) -> Self {
        let mut copies = BTreeSet::new();
        for game in games {
            let has_win = |index: &usize| game.steps[*index].level().is_some_and(|level| level.par.is_some());
            for arena in (0..game.steps.len()).filter(has_win).filter_map(|index| game.arena(board, index).ok()) {
                let Solution::Moves(attack) = arena.solve(&[]) else { continue };
                for attack in in_every_order(&attack, NodeId::client) {
                    for attack in in_every_order(&attack, NodeId::server) {
                        copies.extend((0..attack.len()).map(|first| attack[first..].to_vec()));
                    }
                }
            }
        }
        Self(copies)
    }

    /// Whether one of them wins here, if the student skips the moves that aren't possible.
    pub fn wins(&self, arena: &dyn Arena) -> bool {
        self.0.iter().any(|moves| arena.repeat(moves).is_won)
    }
}

fn in_every_order(moves: &[String], node: fn(u8) -> NodeId) -> [Vec<String>; 6] {
    let names = |order: [u8; 3]| order.map(|number| node(number).to_string());
    ORDERS.map(|order| {
        let (nodes, order) = (names(ORDERS[0]), names(order));
        moves.iter().map(|label| renamed(label, &nodes, &order.each_ref().map(String::as_str))).collect()
    })
}
