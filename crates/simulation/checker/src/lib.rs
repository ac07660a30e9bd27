//! Searches every order of messages, crashes and timeouts in a small cluster, with the same transition function that
//! the page uses.
//!
//! A [`Space`] defines a search: the start, the faults and how often each can happen ([`quorum_kernel::Budget`]), and
//! the properties to check. A [`StateSearch`] usually goes breadth first, so the first violation it finds is a shortest
//! one. It keeps an eight-byte fingerprint of each state, and how the state was reached. Only the frontier is stored in
//! full, as rows of numbers that refer to shared parts. The other [methods](quorum_kernel::Method), depth first and random
//! walks, are for spaces that are too large for this.
//!
//! If a protocol declares that some nodes are interchangeable, states that only differ in their names can count as one
//! ([`Space::up_to_names`]).
//!
//! A [`search_job`] describes a search as plain data, for code that doesn't know the protocol's type.
//!
//! The same search gives the same result and the same counts on every machine, with any number of threads.

mod any_space;
mod breadth_first;
pub mod consistency;
mod copies;
mod cursor;
mod depth_first;
mod fair;
mod known_steps;
pub mod linear;
mod outcome;
mod parts;
mod random_walks;
pub mod search_job;
mod searcher;
mod searches;
mod shrink;
mod space;
mod state;
mod state_expander;
mod store;
mod sweep_job;
mod table;
mod threads;
mod timer_order;

pub use outcome::{Limit, Limits, Outcome, Violation};
pub use searcher::{CompiledProtocol, Searcher};
pub use searches::StateSearch;
pub use space::Space;
pub use state::State;
pub use sweep_job::{SweepJob, SweepReport};
