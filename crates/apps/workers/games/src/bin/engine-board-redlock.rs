//! Plays the games of `redlock`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_locks::Family::BOARDS[1] });
}
