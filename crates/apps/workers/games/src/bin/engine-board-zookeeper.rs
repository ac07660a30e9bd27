//! Plays the games of `zookeeper`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_zab::Family::BOARDS[1] });
}
