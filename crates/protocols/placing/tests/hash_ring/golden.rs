//! The scripts in `src/hash_ring/testscripts/`.

use quorum_testing::scripted::golden;

use crate::hash_ring::harness::HashRingFormat;

#[test]
fn scripts() {
    golden::check::<HashRingFormat>("hash_ring/testscripts", 18, "servers=3 clients=2 replicas=1 virtual-nodes=1");
}
