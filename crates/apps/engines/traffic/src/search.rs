//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<quorum_traffic::Family, quorum_traffic::cache::Cache>(
        quorum_traffic::Family::searcher().into(),
    );
}
