//! Plays the games of `primary-backup`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_replication::Family::BOARDS[0] });
}
