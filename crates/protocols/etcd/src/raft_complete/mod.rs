//! The key-value store on the [complete Raft](quorum_raft::complete), which `lessons/chapters/raft-complete/en.md`
//! explains.
//!
//! Besides the store's commands, clients can send an operator's: `add n4`, `add-learner n4`, `remove n1`,
//! `replace n1 n4` and `transfer n2`. The first few servers vote at the start, and the others are spare.
//!
//! # What it guarantees: `spec.rs`, `stability.rs`
//!
//! The safety properties of Raft's figure 3 and linearizability hold under all faults except the loss of a disk. Leader
//! Append-Only is an assertion in the leader's handler. A late copy of a request never changes the members again.
//! With leases, linearizability also needs clocks that don't jump.
//!
//! `stable-leader` has to become true while the faults last: if a majority is connected and agrees on who the voters are,
//! the cluster gets a leader that stays. That takes both PreVote and CheckQuorum.

mod config;
pub mod describe;
mod endurance;
mod game;
mod picture;
mod predicate;
mod searches;
mod server;
mod spec;
mod stability;
mod store;
mod view;

use std::sync::Arc;

use quorum_common::{
    client::{self, Client, Replicated, Reply},
    machine::{self, Command},
    replica::{Host, Replica},
    service::Never,
    session::Call,
};
use quorum_kernel::{Display, Effects, Embedding, Input, Kinds, LabelText, Members, NodeId, Protocol};
use quorum_raft::complete::{self, Change, Complete};
use serde::Serialize;

pub use config::{Config, FollowerReads};
pub use predicate::Predicate;
pub use store::Store;

use crate::Handler;

/// A key-value store on the complete Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftComplete {}

pub type Server = Replica<RaftComplete>;
pub type State = client::State<Server, Request>;
pub type Disk = client::Disk<complete::Disk<Store>>;
pub type Write = client::Write<complete::Write<Store>>;
pub type Note = complete::Note<Store>;

/// What people can ask a client to do.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    #[label_text(inner)]
    Store(Command) = 0,
    #[label_text(inner)]
    Change(Change) = 1,
}

/// The answer to a [`Request`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
pub enum Answer {
    Store(machine::Answer),
    /// The change is committed, or the transfer has begun.
    #[display("ok")]
    Done,
    Refused,
}

quorum_kernel::serialize_as_text!(Answer, "answer");

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Request(Arc<Call<Request>>) = 0,
    #[look(PillReply, Client)]
    Reply(Reply<Answer>) = 1,
    #[look(inner)]
    Raft(complete::Message<Store>) = 2,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// A client repeats its request.
    Retry = 0,
    #[label_text(inner)]
    Raft(complete::Timer) = 1,
}

impl Protocol for RaftComplete {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Answer;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write, complete::Disk::write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            let client = State::boot_client(id, fx);
            return if config.reuses_numbers { State::Client(Client::new(id, 1, NodeId::server(1))) } else { client };
        }
        if fx.disk().log.snapshot.is_some() {
            fx.rule("snapshot");
        }
        let mut server = Server::boot(config, id, config.empty.clone(), fx);
        if config.snapshot_forgets_clients {
            server.log.raft.machine.service.sessions.forget_clients();
        }
        State::Server(server)
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Server(state) => Handler { config, id, state, fx }.step(input),
            State::Client(_) if config.never_retries && matches!(input, Input::Timer(Timer::Retry)) => {}
            State::Client(client) => {
                match &input {
                    Input::Timer(_) if config.renumbers_retries => {
                        client::count_start(Write::Boot, fx);
                        client.renumber(fx.disk().boots);
                    }
                    Input::Request(command) if config.sends_ahead => client.send_ahead(command, fx),
                    _ => {}
                }
                client.step(config, input, fx);
            }
        }
    }
}

impl Replicated for RaftComplete {
    quorum_common::client_messages!();
}

impl Host for RaftComplete {
    type Log = Complete<Store>;
    const LOG_RULE: Option<&'static str> = None;
    const EMBEDDING: Embedding<Self, Self::Log> =
        Embedding { disk: |disk| &disk.log, write: Write::Log, message: Message::Raft, timer: Timer::Raft };

    fn log_config(config: &Config) -> &complete::Config {
        &config.log
    }

    fn log_note(note: Note) -> Option<Note> {
        Some(note)
    }

    fn deadline_timer(deadline: Never) -> Timer {
        match deadline {}
    }
}
