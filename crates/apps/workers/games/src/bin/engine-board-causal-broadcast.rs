//! Plays the games of `causal-broadcast`.

fn main() {
    quorum_game_worker::board::serve(const { quorum_groups::Family::BOARDS[0] });
}
