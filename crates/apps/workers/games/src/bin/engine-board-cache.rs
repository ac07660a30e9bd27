//! Plays the games of `cache`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_traffic::Family::BOARDS[0] });
}
