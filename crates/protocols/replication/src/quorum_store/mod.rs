//! A key-value store without a leader, after Giuseppe DeCandia and others, "Dynamo: Amazon's Highly Available Key-value
//! Store", 2007. Section numbers refer to that paper.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `coordinator.rs`, then read `replica.rs` and `version.rs`.
//! `spec/` has the properties, the buggy variants and the searches. `view/` has what the lab shows, and the conditions
//! that lessons can check. `game/` has the board.
//!
//! `lessons/chapters/quorum-store/en.md` explains the protocol. The paper has siblings in §4.4, quorums in §4.5, sloppy
//! quorums in §4.6, anti-entropy in §4.7, and read repair in §5.
//!
//! # What it guarantees
//!
//! Messages can be lost, duplicated or late, and nodes can pause or crash. Only convergence survives a lost disk.
//!
//! - **Fresh reads**, if R + W > N and quorums aren't sloppy. A read returns every write that finished before the read
//!   began, or a newer version. With last write wins, "newer" only means a higher timestamp.
//! - **No lost writes**, with siblings. An acknowledged write is stored until a client that has seen it replaces it.
//!   Last write wins drops one of two concurrent writes, and even a later write if its timestamp is too low.
//! - **Convergence**, with anti-entropy. Once writes and faults stop, all replicas end up with the same data.
//! - It's **never guaranteed to be linearizable**. While a write is unfinished, one read can return it, and a later
//!   read can return the old value. Read repair doesn't prevent that, because the client doesn't wait for it.
//!
//! # Where we differ from the paper
//!
//! - All keys have the same preference list: n1, n2, n3, and so on. The protocol `hash-ring` shows how to spread keys.
//! - Vector clocks have a counter per client, not per server. With a counter per server, two writes through the same
//!   coordinator can look ordered although neither writer knew about the other. Our clocks avoid that, but grow with
//!   the number of clients, and clients have to keep them on disk. Dotted version vectors avoid both problems.
//! - A coordinator doesn't have to be a replica, because it needs no counter of its own.
//! - The lab has no wall clocks. A write's timestamp is one more than the highest that its client or its coordinator
//!   has seen for the key. So a coordinator that has missed writes behaves like one whose clock is slow.
//! - A coordinator doesn't remember which servers are unreachable. It finds out with a timeout in each request.
//! - Anti-entropy sends all data instead of comparing Merkle trees, because there are only a few keys.
//! - Clients don't retry, so that you can see which requests fail. Keys can't be deleted, and membership is fixed.

mod client;
mod config;
mod coordinator;
mod disk;
mod endurance;
mod game;
mod message;
mod replica;
mod spec;
mod version;
mod view;

use quorum_kernel::{Effects, Input, LabelText, Members, NodeId, Protocol, Text};
use serde::Serialize;

use crate::Handler;
pub use client::Client;
pub use config::Config;
pub use coordinator::Server;
pub use disk::{Disk, Write};
pub use message::{Message, Reply, Request};
pub use view::predicate::Predicate;

/// A key-value store with quorums and without a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum QuorumStore {}

/// A node's memory, which a crash erases.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    Server(Server),
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// A client stops waiting for its coordinator.
    GiveUp = 0,
    /// A coordinator stops waiting for the replicas that it has asked for this client.
    Timeout(NodeId) = 1,
    /// A server offers its hinted writes to the replicas that they're meant for.
    Handoff = 2,
    /// A replica sends its data to the next one.
    Sync = 3,
}

type ServerHandler<'a, 'fx> = Handler<'a, 'fx, QuorumStore, Server>;

impl Protocol for QuorumStore {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.apply(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            return State::Client(Client::default());
        }
        let mut server = Server::default();
        Handler { config, id, state: &mut server, fx }.start_background_timers();
        State::Server(server)
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Client(state) => Handler { config, id, state, fx }.handle_as_client(input),
            State::Server(state) => Handler { config, id, state, fx }.handle_as_server(input),
        }
    }
}

impl ServerHandler<'_, '_> {
    fn handle_as_server(&mut self, input: Input<QuorumStore>) {
        match input {
            Input::Message { from, message } => match message {
                Message::Request { call, key, version } => self.on_request(call, key, version),
                Message::Write { call, key, version, hint } => self.on_write(from, call, &key, &version, hint),
                Message::Ack { call, timestamp } => self.on_ack(from, call, timestamp),
                Message::Read { call, key } => self.on_read(from, call, &key),
                Message::Value { call, versions } => self.on_answer(from, call, versions),
                Message::Repair { key, versions } => {
                    self.fx.rule("repair");
                    self.catch_up(from, &key, &versions);
                }
                Message::Handoff { key, versions } => self.on_handoff(from, key, versions),
                Message::HandoffAck { key, versions } => self.on_handoff_ack(from, key, &versions),
                Message::Sync { data } => {
                    self.fx.rule("sync");
                    data.iter().for_each(|(key, versions)| self.catch_up(from, key, versions));
                }
                Message::Reply { .. } => unreachable!("only clients get replies"),
            },
            Input::Timer(Timer::Timeout(client)) => self.on_timeout(client),
            Input::Timer(Timer::Handoff) => self.hand_off(),
            Input::Timer(Timer::Sync) => self.sync(),
            Input::Timer(Timer::GiveUp) | Input::Request(_) => unreachable!("only clients make requests"),
            Input::Disconnected(_) => unreachable!("only FIFO channels disconnect"),
        }
    }
}
