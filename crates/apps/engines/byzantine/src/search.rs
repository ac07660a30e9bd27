//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve_with_board::<quorum_byzantine::Family, quorum_byzantine::pbft::Pbft>(
        quorum_byzantine::Family::searcher().into(),
    );
}
