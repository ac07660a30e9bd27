//! The standard tests, and each protocol's own.

#[path = "../../testing/scripted/mod.rs"]
mod scripted;
mod zab;

quorum_testing::standard_tests!(quorum_zab);
