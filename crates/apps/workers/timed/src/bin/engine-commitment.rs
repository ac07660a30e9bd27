//! Runs and searches the protocols of `commitment`.

use quorum_commitment::Family;

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_boards(Family::BOARDS);
    quorum_timed_worker::serve::<Family>(jobs);
}
