//! The program that plays this family's games on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_objects::crdt::Crdt>();
}
