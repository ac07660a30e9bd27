//! The program that searches, checks lessons and grades for this family in the page.

use quorum_game::AnyBoard;
use quorum_zab::{Family, zab::Zab, zookeeper::ZooKeeper};

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_board(AnyBoard::of::<Zab>());
    quorum_timed_worker::search::serve_with_board::<Family, ZooKeeper>(jobs);
}
