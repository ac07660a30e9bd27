//! ZooKeeper, and Zab, the protocol that it uses.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod zab;
pub mod zookeeper;

quorum_common::family!("zab": zab::Zab, zookeeper::ZooKeeper; boards: zab::Zab, zookeeper::ZooKeeper);
