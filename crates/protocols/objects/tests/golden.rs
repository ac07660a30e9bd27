//! The scripts in the protocols' `testscripts` folders.

use quorum_objects::{abd::Abd, crdt::Crdt};
use quorum_testing::scripted::golden::check_standard;

#[test]
fn abd() {
    check_standard::<Abd>("abd", 4, "3 clients=3");
}

#[test]
fn crdt() {
    check_standard::<Crdt>("crdt", 4, "0 clients=3 syncs=0");
}
