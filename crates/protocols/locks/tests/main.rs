//! The standard tests, and each protocol's own.

mod redis;
#[path = "../../testing/scripted/mod.rs"]
mod scripted;

quorum_testing::standard_tests!(quorum_locks);
