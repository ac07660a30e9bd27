//! Placing data on servers with consistent hashing.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod hash_ring;

quorum_common::family!("placing": hash_ring::HashRing; boards: hash_ring::HashRing);
