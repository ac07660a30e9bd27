//! Plays the games of `zab`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_zab::Family::BOARDS[0] });
}
