//! Locks and leases.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod redis;

quorum_common::family!("locks": redis::RedisLock, redis::Redlock; boards: redis::RedisLock, redis::Redlock);
