//! The scripts in `src/quorum_store/testscripts/`.

use quorum_testing::scripted::golden;

use crate::quorum_store::harness::QuorumStoreFormat;

#[test]
fn scripts() {
    golden::check::<QuorumStoreFormat>("quorum_store/testscripts", 5, "servers=3");
}
