//! The program that searches, checks lessons and grades for this family in the page.

fn main() {
    quorum_timed_worker::search::serve::<quorum_streams::Family>(quorum_streams::Family::searcher().into());
}
