//! Multi-Paxos: one instance of Paxos for each *slot* of a log, and a leader that runs phase 1 for all of them at once.
//!
//! The protocol follows section 3 of Leslie Lamport, “Paxos Made Simple”, 2001. Section numbers and quotations refer to
//! that paper, here and in the code. Read [`quorum_paxos::paxos`] first. `lessons/chapters/multi-paxos/en.md` explains
//! the algorithm.
//!
//! # Reading the code
//!
//! [`slots`] has the algorithm, for any service. This file runs it with a key-value store, and [`crate::chubby`] runs it
//! with a lock service. `spec.rs` has the properties, the buggy variants and the searches. `view.rs` has what the lab
//! shows, `game/` has the board, and `predicate.rs` has the conditions for lessons.
//!
//! # Additions to the paper
//!
//! The paper doesn't say how to elect a leader or how to catch up. We use heartbeats and random timeouts. The answer to
//! a heartbeat names the server's first gap, and the leader sends it the chosen entries from there on.
//!
//! # What it guarantees
//!
//! Each slot gets only one entry, servers that have executed the same slots have the same data, and the clients' answers
//! are linearizable. That's true under all faults except the loss of a disk. Gaps are filled once a leader lasts.
//!
//! # Limits
//!
//! - The set of servers is fixed, and there are no snapshots.
//! - Reads go through the log. Only Chubby uses the master lease.
//! - A server that loses its disk rejoins as if it had never promised or accepted anything.
//! - A server that can send but not receive keeps deposing leaders, or stays a useless leader. The master lease prevents both.
//! - Servers force chosen entries to disk. Real systems save that write, because they can ask again.

mod endurance;
mod game;
mod picture;
mod predicate;
pub mod slots;
mod spec;
mod view;

use std::sync::Arc;

use quorum_common::{
    client::{self, Replicated, Reply},
    machine::{Answer, Command},
    replica::{Host, Replica},
    service::{Never, Service, Store},
    session::Call,
};
use quorum_kernel::{After, Effects, Embedding, Input, Kinds, LabelText, Members, NodeId, Protocol, Text};
use serde::Serialize;

pub use predicate::Predicate;
use slots::Slots;
pub(crate) use view::{face as server_face, is_routine};

/// Multi-Paxos, with a key-value store as its state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MultiPaxos {}

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub slots: slots::Config,
    /// How long a client waits for an answer before it asks the next server.
    pub retry: After,
}

pub type State = client::State<Replica<MultiPaxos>, Command>;
pub type Disk = client::Disk<slots::Disk<Command>>;
pub type Write = client::Write<slots::Write<Command>>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[serde(untagged)]
#[repr(isize)]
pub enum Message {
    #[look(inner)]
    Slots(slots::Message) = 2,
    #[look(PillRequest, Client)]
    Request(Arc<Call<Command>>) = 0,
    #[look(PillReply, Client)]
    Reply(Reply<Answer>) = 1,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    #[label_text(inner)]
    Slots(slots::Timer) = 0,
    Retry = 1,
}

impl Protocol for MultiPaxos {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Command;
    type Reply = Answer;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write, slots::Disk::write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            return State::boot_client(id, fx);
        }
        fx.rule("restart");
        let mut replica = Replica::boot(config, id, Store::default(), fx);
        answer_clients(config, &mut replica, fx);
        State::Server(replica)
    }

    fn step(config: &Config, _: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        let replica = match state {
            State::Server(replica) => replica,
            State::Client(client) => return client.step(config, input, fx),
        };
        match input {
            Input::Message { from, message: Message::Slots(message) } => {
                replica.step(config, Input::Message { from, message }, fx);
            }
            Input::Timer(Timer::Slots(timer)) => replica.step(config, Input::Timer(timer), fx),
            Input::Message { from, message: Message::Request(call) } => {
                fx.rule("request");
                match replica.service().repeated(&call) {
                    Some(answer) => fx.send(from, Message::Reply(Reply::done(call.serial, answer.clone()))),
                    None if replica.leads() => replica.propose(config, call, fx),
                    None => fx.send(from, Message::Reply(Reply::not_leader(call.serial, replica.leader()))),
                }
            }
            _ => unreachable!("only clients get requests and replies"),
        }
        answer_clients(config, replica, fx);
    }
}

/// Every server executes a call, but only the leader answers it.
fn answer_clients(config: &Config, replica: &mut Replica<MultiPaxos>, fx: &mut Effects<'_, MultiPaxos>) {
    while let Some(call) = replica.next_executed() {
        if matches!(replica.log.role, slots::Role::Leader(_)) {
            fx.rule("execute");
            fx.send(call.client, Message::Reply(Reply::done(call.serial, call.answer)));
        }
    }
    if config.slots.bugs.forgets_clients {
        replica.log.service.forget_clients();
    }
}

impl Host for MultiPaxos {
    type Log = Slots<Store>;
    const LOG_RULE: Option<&'static str> = None;
    const EMBEDDING: Embedding<Self, Self::Log> =
        Embedding { disk: |disk| &disk.log, write: Write::Log, message: Message::Slots, timer: Timer::Slots };

    fn log_config(config: &Config) -> &slots::Config {
        &config.slots
    }

    fn log_note(note: Text) -> Option<Text> {
        Some(note)
    }

    fn deadline_timer(never: Never) -> Timer {
        match never {}
    }
}

impl Replicated for MultiPaxos {
    quorum_common::client_messages!();
}
