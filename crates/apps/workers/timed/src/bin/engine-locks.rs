//! Runs and searches the protocols of `locks`.

use quorum_locks::Family;

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_boards(Family::BOARDS);
    quorum_timed_worker::serve::<Family>(jobs);
}
