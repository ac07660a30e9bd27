//! A linearizable register without a leader, after Attiya, Bar-Noy and Dolev, in its form for several writers.
//!
//! Clients talk to all servers, and each request has two phases that wait for a majority:
//!
//! 1. The client *queries* the servers for their newest version.
//! 2. It *stores* a version. For a write, that's the new value with a higher tag. For a read, it's the version that it has
//!    found, so that no later read can find an older one.
//!
//! # What it guarantees: `spec.rs`
//!
//! Reads and writes are linearizable under all faults except the loss of a disk, and finish as long as a majority
//! answers. It needs no timeouts for that, and is no consensus: it can't offer compare-and-swap.
//!
//! # What it leaves out
//!
//! Changes of members, and skipping a read's second phase when a majority already has the version.

mod client;
mod endurance;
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
                fx.send(from, Message::Value { call, version: fx.disk().versions.get(&key).cloned() });
            }
            (None, Input::Message { from, message: Message::Store { call, key, version } }) => {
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
