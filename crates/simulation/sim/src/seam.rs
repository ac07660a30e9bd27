//! The seam between a protocol and the code that runs it.
//!
//! Generic code is compiled again for each type that it's used with. So our own programs use [`Run`](crate::Run),
//! [`History`](crate::History) and everything above them with only one type, [`Erased`](crate::Erased), which stands in
//! for any protocol. Behind it, each protocol compiles three things:
//!
//! - its [`ProtocolInfo`]: what it declares, and what it says about its messages, timers and notes
//! - its world as an [`AnyWorld`]: what nodes and views show
//! - its `Machine`: the world with its properties, to which actions are applied
//!
//! `Run<Raft>` is the same code with Raft's own types, for tests and programs that read its states.

mod any_world;
mod convert;
mod drawings;
mod monitored;
mod runnable;

pub use any_world::{AnyWorld, Differences, PropertyInfo, Surroundings};
pub use convert::erase_action;
pub(crate) use drawings::Drawings;
pub(crate) use monitored::Monitored;
pub(crate) use runnable::Machine;
pub use runnable::{EnduranceInfo, MutantInfo, ProtocolInfo, Runnable};
