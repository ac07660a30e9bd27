//! Plays the games of `checkout`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_messaging::Family::BOARDS[1] });
}
