//! Plays the games of `raft`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_raft::Family::BOARDS[1] });
}
