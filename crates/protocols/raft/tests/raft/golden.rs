//! The scripts in `src/raft/testscripts/`.

use quorum_testing::scripted::golden;

use crate::raft::harness::RaftFormat;

#[test]
fn scripts() {
    golden::check::<RaftFormat>("raft/testscripts", 20, "servers=3 clients=0");
}
