//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<quorum_paxos::Family, quorum_paxos::paxos::Paxos>(
        quorum_paxos::Family::searcher().into(),
    );
}
