//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<quorum_chubby::Family, quorum_chubby::multi_paxos::MultiPaxos>(
        quorum_chubby::Family::searcher().into(),
    );
}
