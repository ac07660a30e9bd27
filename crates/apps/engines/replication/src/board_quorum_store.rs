//! The program that plays games about the quorum store on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_replication::quorum_store::QuorumStore>();
}
