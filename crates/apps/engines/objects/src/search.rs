//! The program that searches, checks lessons and grades for this family in the page.

use quorum_objects::{Family, crdt::Crdt};

fn main() {
    quorum_timed_worker::search::serve_with_board::<Family, Crdt>(Family::searcher().into());
}
