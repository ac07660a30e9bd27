//! Plays the games of `hash-ring`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_placing::Family::BOARDS[0] });
}
