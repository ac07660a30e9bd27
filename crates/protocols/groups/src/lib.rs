//! Groups of equal nodes: ordered broadcast and failure detection.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod causal_broadcast;
pub mod gossip;

quorum_common::family!("groups": causal_broadcast::CausalBroadcast, gossip::Gossip; boards: causal_broadcast::CausalBroadcast);
