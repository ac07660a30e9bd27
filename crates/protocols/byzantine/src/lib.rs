//! Consensus among servers that can lie.
//!
//! Fields and variants only have comments if there's more to say than their names.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod pbft;

quorum_common::family!("byzantine": pbft::Pbft; boards: pbft::Pbft);
