//! A cluster that runs scripts ([`Harness`]), and scripts with saved transcripts ([`golden`]).
//!
//! A script has commands, separated by lines or semicolons. Lines that start with `#` are comments. Most commands are
//! actions, with the labels that lessons and recordings use ([`quorum_sim::LabeledAction`]): `invoke c1 put x 1`,
//! `deliver n1>n3 RequestVote#2`, `crash after 2 of fire n1 election`, `rejoin n3`. Time stands still, so a timer only
//! fires if the script says so.
//!
//! These shorthands stand for actions:
//!
//! | shorthand | actions |
//! |---|---|
//! | an action whose message has no number | the same action, for the oldest message of that kind on that link |
//! | `settle` | [`Harness::next_in_order`], until nothing is in flight. The transcript leaves out most effects |
//! | `drop-all` | `drop` for each message in flight, oldest first |
//! | a protocol's own, such as `elect n1` | see [`Format::shorthand`] |
//!
//! A search's start script has a `settle` too, but that one delivers messages in the order of their names.
//!
//! These commands only add to the transcript:
//!
//! | command | output |
//! |---|---|
//! | `logs` | one line per server |
//! | `state n1` | a node's memory and disk |
//! | `flights` | the messages in flight, oldest first |
//! | `check` | each safety property's verdict |

mod cluster;
pub mod golden;
mod harness;
mod standard_format;
pub mod transcript;

pub(crate) use cluster::changed;
pub use cluster::{choice, choice_of};
pub use harness::{Format, Harness, Result, SETTLE_EVENTS_MAX};
pub use standard_format::StandardFormat;
