//! Plays the games of `multi-paxos`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_chubby::Family::BOARDS[0] });
}
