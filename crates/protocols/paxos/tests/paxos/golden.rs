//! The scripts in `src/paxos/testscripts/`.

use quorum_testing::scripted::golden;

use crate::paxos::harness::PaxosFormat;

#[test]
fn scripts() {
    golden::check::<PaxosFormat>("paxos/testscripts", 20, "servers=3 clients=2");
}
