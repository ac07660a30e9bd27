//! A linearizable register without a leader, after Attiya, Bar-Noy and Dolev, in its form for several writers.
//!
//! `lessons/chapters/abd/en.md` explains it. `client.rs` has the two phases, the servers are at the end of this file,
//! and `spec.rs` checks linearizability, which holds under all faults except the loss of a disk.
//!
//! # What it leaves out
//!
//! Changes of members, and skipping a read's second phase when a majority already has the version.

mod client;
mod picture;
mod spec;
mod view;

use std::{collections::BTreeMap, sync::Arc};

use quorum_common::session::is_zero;
use quorum_kernel::{
    Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text, operation::KeyValueAnswer, text,
};
use serde::Serialize;

pub use client::Client;
pub use view::Predicate;

use crate::Handler;

/// The register of Attiya, Bar-Noy and Dolev, for each key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Abd {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    bugs: Bugs,
}

#[derive(Clone, Copy, Debug, Default)]
struct Bugs {
    no_write_back: bool,
    no_query: bool,
    overwrites: bool,
    /// A read sends its value to all servers, but doesn't wait for their acknowledgements.
    returns_early: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Get { key: Arc<str> } = 0,
    Put { key: Arc<str>, value: Arc<str> } = 1,
}

impl Request {
    fn key(&self) -> &Arc<str> {
        let (Self::Get { key } | Self::Put { key, .. }) = self;
        key
    }
}

/// A value with its tag. The writer and its call break ties between concurrent writes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Version {
    pub number: u32,
    pub writer: (NodeId, u32),
    pub value: Arc<str>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
#[serde(untagged)]
pub enum Message {
    #[look(DiamondRing, Ask)]
    Query { call: u32, key: Arc<str> } = 0,
    #[look(SquareLines, Report)]
    Value { call: u32, version: Option<Version> } = 1,
    #[look(SquareLines, Lead)]
    Store { call: u32, key: Arc<str>, version: Version } = 2,
    #[look(DiscCheck, Grant)]
    Ack { call: u32 } = 3,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub struct Retry;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    pub versions: BTreeMap<Arc<str>, Version>,
    /// On a client: the number of its latest call.
    #[serde(skip_serializing_if = "is_zero")]
    calls: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Store(Arc<str>, Version),
    NextCall,
}

impl Protocol for Abd {
    type Config = Config;
    /// Servers have no memory.
    type State = Option<Client>;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Retry;
    type Request = Request;
    type Reply = KeyValueAnswer;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        match write {
            Write::Store(key, version) => drop(disk.versions.insert(key.clone(), version.clone())),
            Write::NextCall => disk.calls += 1,
        }
    }

    fn boot(_: &Config, id: NodeId, _: &mut Effects<'_, Self>) -> Option<Client> {
        id.is_client().then(Client::default)
    }

    fn step(config: &Config, id: NodeId, state: &mut Option<Client>, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match (state, input) {
            (Some(state), input) => Handler { config, id, state, fx }.step(input),
            (None, Input::Message { from, message: Message::Query { call, key } }) => {
                fx.rule("answer");
                fx.send(from, Message::Value { call, version: fx.disk().versions.get(&key).cloned() });
            }
            (None, Input::Message { from, message: Message::Store { call, key, version } }) => {
                fx.rule("store");
                if fx.disk().versions.get(&key).is_none_or(|own| version > *own || config.bugs.overwrites) {
                    fx.note(text!("abd-stores", value = &*version.value, number = version.number));
                    fx.force(Write::Store(key, version));
                }
                fx.send(from, Message::Ack { call });
            }
            (None, _) => unreachable!("servers only get queries and versions"),
        }
    }
}
