//! The scripts in the protocols' `testscripts` folders.

use quorum_sharded::{sharding::Sharding, spanner::Spanner};
use quorum_testing::scripted::golden::check_standard;

#[test]
fn sharding() {
    check_standard::<Sharding>("sharding", 5, "3 clients=2");
}

#[test]
fn spanner() {
    check_standard::<Spanner>("spanner", 5, "2 clients=2");
}
