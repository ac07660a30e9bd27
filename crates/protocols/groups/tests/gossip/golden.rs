//! The scripts in `src/gossip/testscripts/`.

use quorum_testing::scripted::golden;

use crate::gossip::harness::GossipFormat;

#[test]
fn scripts() {
    golden::check::<GossipFormat>("gossip/testscripts", 5, "");
}
