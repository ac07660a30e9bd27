//! Plays the games of `paxos`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_paxos::Family::BOARDS[0] });
}
