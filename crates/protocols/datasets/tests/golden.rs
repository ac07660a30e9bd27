//! The scripts in the protocols' `testscripts` folders.

use quorum_datasets::{file_system::FileSystem, map_reduce::MapReduce};
use quorum_testing::scripted::golden::check_standard;

#[test]
fn file_system() {
    check_standard::<FileSystem>("file_system", 4, "4 clients=2");
}

#[test]
fn map_reduce() {
    check_standard::<MapReduce>("map_reduce", 4, "4 clients=1 maps=2 reduces=1");
}
