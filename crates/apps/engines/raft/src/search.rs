//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_engine::search::serve_with_board::<quorum_raft::Family, quorum_raft::raft::Raft>(
        quorum_raft::Family::searcher().into(),
    );
}
