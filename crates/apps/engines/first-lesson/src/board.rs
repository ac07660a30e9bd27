//! The program that plays the games about remote calls.

fn main() {
    quorum_game_worker::board::serve::<quorum_raft::rpc::Rpc>();
}
