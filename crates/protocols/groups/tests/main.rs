//! The standard tests, and each protocol's own.

mod causal_broadcast;
mod gossip;
#[path = "../../testing/scripted/mod.rs"]
mod scripted;

quorum_testing::standard_tests!(quorum_groups);
