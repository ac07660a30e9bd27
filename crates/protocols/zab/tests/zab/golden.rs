//! The scripts in `src/zab/testscripts/`.

use quorum_testing::scripted::golden;

use crate::zab::harness::ZabFormat;

#[test]
fn scripts() {
    golden::check::<ZabFormat>("zab/testscripts", 20, "servers=3 clients=0");
}
