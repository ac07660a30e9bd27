//! Runs and searches the protocols of `raft`.

use quorum_raft::Family;

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_boards(Family::BOARDS);
    quorum_timed_worker::serve::<Family>(jobs);
}
