//! The program that plays Zab's games on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_zab::zab::Zab>();
}
