//! The attacks that public answer keys print. An assignment leaves out the positions that a student could win by copying one.

use std::collections::BTreeSet;

use quorum_game::{AnyBoard, Arena, Game, Solution, gist};
use quorum_kernel::{Members, NodeId};

use crate::swaps::renamed;

/// The orders of three nodes. The site's problems have at most three nodes with the same job.
const ORDERS: [[u8; 3]; 6] = [[1, 2, 3], [2, 1, 3], [1, 3, 2], [2, 3, 1], [3, 1, 2], [3, 2, 1]];

/// Each attack from each of its moves on, with its people and its servers in every order.
#[derive(Debug, Default)]
pub struct Published(BTreeSet<Vec<String>>);

impl Published {
    /// The start and the shortest win of each level of these games, for a cluster with these members.
    pub fn in_keys_of(games: &[Game], board: AnyBoard, Members { servers, clients }: Members) -> Self {
        let mut copies = BTreeSet::new();
        for game in games {
            for (index, step) in game.steps.iter().enumerate() {
                let Some(level) = step.level().filter(|level| level.par.is_some()) else { continue };
                let Ok(Solution::Moves(win)) = game.arena(board, index).map(|arena| arena.solve(&[])) else { continue };
                // The board shows the moves before the start too.
                let attack = Vec::from_iter(level.start.iter().chain(&win).map(|label| gist(label)));
                for attack in in_every_order(&attack, NodeId::client, clients) {
                    for attack in in_every_order(&attack, NodeId::server, servers) {
                        copies.extend((0..attack.len()).map(|first| attack[first..].to_vec()));
                    }
                }
            }
        }
        Self(copies)
    }

    /// Whether one of them wins here, if the student skips the moves that aren't possible.
    pub fn wins(&self, arena: &dyn Arena) -> bool {
        arena.is_won_by_copying(&Vec::from_iter(self.0.iter().map(Vec::as_slice)))
    }
}

/// The moves after any three neighbors among `count` nodes of a kind have traded places.
fn in_every_order(moves: &[String], node: fn(u8) -> NodeId, count: u8) -> BTreeSet<Vec<String>> {
    let exists = |order: &[u8; 3]| order.iter().zip(1..).all(|(number, place)| *number == place || *number <= count);
    let rename = |before: u8, order: [u8; 3]| {
        let names = |order: [u8; 3]| order.map(|number| node(before + number).to_string());
        let (nodes, order) = (names(ORDERS[0]), names(order));
        moves.iter().map(|label| renamed(label, &nodes, &order.each_ref().map(String::as_str))).collect()
    };
    let orders = |before| ORDERS.into_iter().filter(exists).map(move |order| rename(before, order));
    (0..=count.saturating_sub(3)).flat_map(orders).collect()
}
