//! Plays the games of `pbft`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_byzantine::Family::BOARDS[0] });
}
