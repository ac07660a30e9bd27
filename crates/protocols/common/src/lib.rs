//! What several protocols share: clients, logs, sessions, services, voters, queues, dice, properties, and the macro [`family!`].
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod client;
pub mod condition;
pub mod coordination;
pub mod dice;
mod family;
pub mod faults;
mod handler;
pub mod if_used;
pub mod linearizable;
pub mod log;
pub mod machine;
pub mod picture;
pub mod property;
pub mod queue;
pub mod replica;
pub mod requests;
pub mod service;
pub mod session;
mod small_map;
pub mod terms;
pub mod vector_clock;
pub mod view;
pub mod voters;
pub mod with_clients;
pub mod words;

#[doc(hidden)]
pub use quorum_checker::Searcher;
#[doc(hidden)]
pub use quorum_game::AnyBoard;
#[cfg(feature = "jobs")]
#[doc(hidden)]
pub use quorum_jobs::Jobs;
pub use small_map::SmallMap;
