//! The protocols, with one folder each, the code they share, and the registry that lists them.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod causal_broadcast;
pub mod client;
mod condition;
pub mod gossip;
pub mod hash_ring;
pub mod linearizable;
mod log;
pub mod machine;
mod node;
pub mod paxos;
pub mod primary_backup;
pub mod property;
pub mod quorum_store;
pub mod raft;
pub mod redis;
mod registry;
pub mod rpc;
mod session;
mod tally;
pub mod two_phase_commit;
pub mod vector_clock;
pub mod zab;

pub use registry::{FAMILIES, Family, IDS, Visitor, families, family_of, visit};
