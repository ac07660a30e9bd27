//! Plays the games of `raft-complete`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_etcd::Family::BOARDS[0] });
}
