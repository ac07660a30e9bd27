//! Plays the games of `two-phase-commit`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_commitment::Family::BOARDS[0] });
}
