//! The program that plays ZooKeeper's games on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_zab::zookeeper::ZooKeeper>();
}
