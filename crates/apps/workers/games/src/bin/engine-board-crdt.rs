//! Plays the games of `crdt`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_objects::Family::BOARDS[0] });
}
