//! The scripts in `src/pbft/testscripts`.

use quorum_byzantine::pbft::Pbft;
use quorum_testing::scripted::golden::check_standard;

#[test]
fn pbft() {
    check_standard::<Pbft>("pbft", 5, "4 traitors=0 clients=2");
}
