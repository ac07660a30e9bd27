//! The scripts in the protocols' `testscripts` folders.

use quorum_streams::{snapshot::Snapshot, stream::Stream};
use quorum_testing::scripted::golden::check_standard;

#[test]
fn snapshot() {
    check_standard::<Snapshot>("snapshot", 3, "0 clients=2");
}

#[test]
fn stream() {
    check_standard::<Stream>("stream", 4, "3 clients=2");
}
