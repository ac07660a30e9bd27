//! The scripts in `src/rpc/testscripts/`.

use quorum_testing::scripted::golden;

use crate::rpc::harness::RpcFormat;

#[test]
fn scripts() {
    golden::check::<RpcFormat>("rpc/testscripts", 7, "clients=2");
}
