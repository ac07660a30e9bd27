//! The scripts in `src/etcd/testscripts/`.

use quorum_testing::scripted::golden;

use crate::etcd::harness::EtcdFormat;

#[test]
fn scripts() {
    golden::check::<EtcdFormat>("etcd/testscripts", 6, "servers=4 clients=2");
}
