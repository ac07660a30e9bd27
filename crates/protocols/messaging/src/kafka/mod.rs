//! Kafka's replicated log. n1 is the controller, and the other servers are brokers. It follows Jack Vanlightly's description
//! of the protocol with KIP-966, in `github.com/Vanlightly/kafka-tlaplus`. Section numbers refer to that text.
//!
//! `lessons/chapters/kafka/en.md` explains the protocol.
//!
//! # Reading the code
//!
//! `leader.rs` and `broker.rs` replicate a partition, and `log.rs` finds out where two logs have diverged. `controller.rs` keeps
//! the ISR and the eligible replicas (the ELR), and elects leaders. `client.rs` produces and consumes.
//!
//! A broker with a new disk doesn't know how often it has started, so it waits until the controller has given up on its old
//! self, and tells it where to continue.
//!
//! # What it guarantees: `spec.rs`
//!
//! No committed record is lost, as long as fewer brokers than the minimum ISR have crashed without catching up again. If
//! more have, and none is eligible, only the records that all of the last eligible ones have lost are gone. All others are still checked.
//!
//! The minimum ISR is 2 here. Kafka's `min.insync.replicas` is 1 by default, so a single power cut can lose records there.
//!
//! # What it leaves out
//!
//! The controller is one durable node instead of a Raft group, and every broker has every partition. There are no batches,
//! transactions, reassignments, retention or controlled shutdowns. Every crash counts as a power cut, although a process
//! that crashes keeps its page cache. If no replica is eligible, the controller waits for all brokers, and not only for
//! the last eligible ones. Released versions fall back to the last known leader instead. `work_queue` has consumer groups.
//!
//! A leader here asks to add a fenced follower, which the controller rejects, and it removes a silent follower even if that has
//! the whole log. Kafka does neither. A restarted controller forgets which brokers are fenced, until they time out again.
//!
//! Kafka only recognizes retries with `acks=all`, and here it always does. Kafka tells a broker's starts apart by random IDs. Here
//! they're counted, so a very late `Continue` could confuse a broker that has lost two disks.

mod broker;
mod client;
mod config;
mod controller;
mod endurance;
mod game;
mod leader;
pub mod log;
mod picture;
mod searches;
mod spec;
mod view;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_common::session::is_zero;
use quorum_kernel::{Channel, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text};
use serde::Serialize;

pub use broker::Broker;
pub use client::Client;
use config::Acks;
pub use config::{CONTROLLER, Config, Partition};
pub use controller::Controller;
use log::{End, Log, Record};
pub use view::Predicate;

use crate::Handler;

/// Kafka's replication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kafka {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Controller(Controller),
    Broker(Broker),
    Client(Client),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    /// The value decides the partition.
    Produce { value: Arc<str> } = 0,
    /// Reads a partition's committed records.
    Consume { partition: u8 } = 1,
}

/// What a follower asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Fetch {
    pub partition: u8,
    /// The leader's epoch, as far as the follower knows.
    pub epoch: u32,
    /// How often the follower has started. Kafka calls this its broker epoch.
    pub boot: u32,
    #[serde(flatten)]
    pub end: End,
    pub high_watermark: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Produce { sequence: u32, value: Arc<str> } = 0,
    #[look(PillReply, Client)]
    Produced { sequence: u32 } = 1,
    #[look(PillRequest, Report)]
    Consume { sequence: u32, partition: u8 } = 2,
    #[look(PillReply, Report)]
    Consumed { sequence: u32, values: Vec<Arc<str>> } = 3,
    /// The broker isn't the leader, or has too few replicas.
    #[look(PillReply, Refuse)]
    Error { sequence: u32, leader: Option<NodeId> } = 4,
    #[look(DiamondRing, Ask)]
    Fetch(Fetch) = 5,
    #[look(SquareLines, Lead)]
    Records {
        #[serde(skip)]
        fetch: Fetch,
        records: Vec<Record>,
        high_watermark: u32,
    } = 6,
    /// Where the leader's records end, up to the follower's last epoch.
    #[look(DiscBar, Refuse)]
    Diverged {
        #[serde(skip)]
        fetch: Fetch,
        #[serde(flatten)]
        end: End,
    } = 7,
    /// A broker's first one after a start registers it.
    #[look(SquareEmpty, Calm)]
    Heartbeat { boot: u32, versions: Vec<u32>, ends: Vec<End> } = 8,
    /// The new ISR, with each new member's boot.
    #[look(DiamondRing, Lead)]
    ChangeIsr { partition: u8, version: u32, isr: BTreeSet<NodeId>, joins: Option<(NodeId, u32)> } = 9,
    #[look(SquareCheck, Grant)]
    Metadata { boot: u32, partitions: Vec<Partition> } = 10,
    /// The controller tells a broker that has lost count of its starts which boot to continue with.
    #[look(DiscCheck, Grant)]
    Continue { boot: u32 } = 11,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Retry = 0,
    /// A broker also repeats its other requests.
    Heartbeat = 1,
    /// This follower hasn't caught up with the leader for too long.
    Lag(NodeId) = 2,
    /// The controller hasn't heard from this broker.
    Session(NodeId) = 3,
    /// The operating system writes its page cache to the disk.
    Flush = 4,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// A broker's starts, or a client's requests.
    #[serde(skip_serializing_if = "is_zero")]
    pub counter: u32,
    /// On a broker before its first start: the controller already knows it. A new disk lacks this.
    #[serde(skip)]
    pub is_founder: bool,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub logs: BTreeMap<u8, Log>,
    /// On the controller: the partitions that have changed since the start.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub partitions: BTreeMap<u8, Partition>,
    /// On the controller: the last boot of each broker that has restarted.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub boots: BTreeMap<NodeId, u32>,
}

impl Disk {
    pub fn log(&self, partition: u8) -> &[Record] {
        self.logs.get(&partition).map_or(&[], Vec::as_slice)
    }

    pub fn boot_of(&self, broker: NodeId) -> u32 {
        self.boots.get(&broker).copied().unwrap_or(1)
    }

    /// What the controller has stored about a partition.
    pub fn partition(&self, config: &Config, partition: u8) -> Partition {
        self.partitions.get(&partition).cloned().unwrap_or_else(|| config.first(partition))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Count,
    Append(u8, Record),
    Truncate(u8, u32),
    Flush,
    Partition(u8, Partition),
    Register(NodeId, u32),
    Continue(u32),
}

impl Protocol for Kafka {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    /// A producer that gets no answers relies on its connection, to keep its records in order and to notice a failure.
    fn channel(config: &Config, a: NodeId, b: NodeId) -> Channel {
        let is_to_broker = (a.is_client() || b.is_client()) && ![a, b].contains(&CONTROLLER);
        let has_connection = config.acks == Acks::None && !config.bugs.has_no_connection;
        if has_connection && is_to_broker { Channel::Fifo } else { Channel::Unordered }
    }

    fn first_disk(_: &Config, id: NodeId) -> Option<Disk> {
        (!id.is_client() && id != CONTROLLER).then(|| Disk { is_founder: true, ..Disk::default() })
    }

    fn write(disk: &mut Disk, write: &Write) {
        match write {
            Write::Count => (disk.counter, disk.is_founder) = (disk.counter + 1, false),
            Write::Continue(boot) => disk.counter = *boot,
            Write::Append(partition, record) => disk.logs.entry(*partition).or_default().push(record.clone()),
            Write::Truncate(partition, offset) => disk.logs.entry(*partition).or_default().truncate(*offset as usize),
            Write::Flush => {}
            Write::Partition(number, partition) => drop(disk.partitions.insert(*number, partition.clone())),
            Write::Register(broker, boot) => drop(disk.boots.insert(*broker, *boot)),
        }
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        match id {
            CONTROLLER => State::Controller(Controller::boot(config, fx)),
            _ if id.is_client() => State::Client(Client::default()),
            _ => {
                let mut state = Broker::default();
                Handler { config, id, state: &mut state, fx }.boot();
                State::Broker(state)
            }
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Controller(state) => Handler { config, id, state, fx }.step(input),
            State::Broker(state) => Handler { config, id, state, fx }.step(input),
            State::Client(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
