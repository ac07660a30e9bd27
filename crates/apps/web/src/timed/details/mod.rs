//! What experts see of a run: its events, each node's state, the rules, other views, and ways to share it.

mod actions;
mod detail;
mod events;
mod explanations;
mod faults;
mod inspector;
mod meters;
mod panes;
mod pictures;
mod properties;
mod rules;
mod share;
mod timeline;
mod transport;
mod tree;
pub mod views;

pub use detail::Detail;
