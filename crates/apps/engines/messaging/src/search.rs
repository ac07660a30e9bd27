//! The program that searches, checks lessons and grades for this family in the page.

use quorum_game::AnyBoard;
use quorum_jobs::Jobs;
use quorum_messaging::{Family, checkout::Checkout, kafka::Kafka};

fn main() {
    let boards = [AnyBoard::of::<Kafka>(), AnyBoard::of::<Checkout>()];
    quorum_timed_worker::search::serve::<Family>(
        boards.into_iter().fold(Jobs::from(Family::searcher()), Jobs::with_board),
    );
}
