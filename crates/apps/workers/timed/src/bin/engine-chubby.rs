//! Runs and searches the protocols of `chubby`.

use quorum_chubby::Family;

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_boards(Family::BOARDS);
    quorum_timed_worker::serve::<Family>(jobs);
}
