//! The program that searches, checks lessons and grades for this family in the page.

use quorum_locks::{Family, redis};

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_board(quorum_game::AnyBoard::of::<redis::Redlock>());
    quorum_timed_worker::search::serve_with_board::<Family, redis::RedisLock>(jobs);
}
