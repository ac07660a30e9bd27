//! Plays the games of `rpc`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_raft::Family::BOARDS[0] });
}
