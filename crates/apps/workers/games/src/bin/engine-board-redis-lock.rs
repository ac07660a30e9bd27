//! Plays the games of `redis-lock`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_locks::Family::BOARDS[0] });
}
