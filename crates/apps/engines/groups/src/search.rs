//! The program that searches, checks lessons and grades for this family in the page.

use quorum_groups::{Family, causal_broadcast::CausalBroadcast};

fn main() {
    quorum_timed_worker::search::serve_with_board::<Family, CausalBroadcast>(Family::searcher().into());
}
