//! Plays the games of `quorum-store`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_replication::Family::BOARDS[1] });
}
