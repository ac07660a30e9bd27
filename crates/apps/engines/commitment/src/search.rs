//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<
        quorum_commitment::Family,
        quorum_commitment::two_phase_commit::TwoPhaseCommit,
    >(quorum_commitment::Family::searcher().into());
}
