//! Runs and searches the protocols of `groups`.

use quorum_groups::Family;

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_boards(Family::BOARDS);
    quorum_timed_worker::serve::<Family>(jobs);
}
