//! Plays the games of `kafka`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_messaging::Family::BOARDS[0] });
}
