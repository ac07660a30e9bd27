//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<quorum_etcd::Family, quorum_etcd::raft_complete::RaftComplete>(
        quorum_etcd::Family::searcher().into(),
    );
}
