//! The scripts in `src/raft_complete/testscripts/`.

use quorum_testing::scripted::golden;

use super::harness::RaftFormat;

#[test]
fn scripts() {
    golden::check::<RaftFormat>("raft_complete/testscripts", 6, "servers=3");
}
