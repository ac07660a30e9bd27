//! The program that searches, checks lessons and grades for this family in the page.

use quorum_game::AnyBoard;
use quorum_replication::{Family, primary_backup::PrimaryBackup, quorum_store::QuorumStore};

fn main() {
    let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_board(AnyBoard::of::<PrimaryBackup>());
    quorum_timed_worker::search::serve_with_board::<Family, QuorumStore>(jobs);
}
