//! The program that plays Redlock's games on the board.

use quorum_locks::redis::{Deployment, Majority, Redlock, Single};

fn main() {
    // The text that both locks share is in the first one's file.
    let english = [Single::ENGLISH, Majority::ENGLISH].concat();
    quorum_timed_worker::board::serve_board(quorum_game::AnyBoard::of::<Redlock>(), &english);
}
