//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<quorum_placing::Family, quorum_placing::hash_ring::HashRing>(
        quorum_placing::Family::searcher().into(),
    );
}
