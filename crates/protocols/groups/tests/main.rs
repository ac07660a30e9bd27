//! The standard tests, and each protocol's own.

mod causal_broadcast;
mod gossip;

quorum_testing::standard_tests!(quorum_groups);
