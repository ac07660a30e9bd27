//! The program that plays the checkout's games on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_messaging::checkout::Checkout>();
}
