//! A key-value store that survives servers that lie. Section numbers refer to Castro and Liskov, "Practical Byzantine
//! Fault Tolerance and Proactive Recovery", 2002. The view change is the earlier one with signatures, as it's specified in
//! Heidi Howard's `pbft.tla`. `lessons/chapters/pbft/en.md` explains the protocol.
//!
//! # Reading the code
//!
//! `client.rs` has the client (§4.2), `replica.rs` the three phases (§4.3), and `view_change.rs` the view change (§4.5).
//! A NewView only carries the reports, and each replica computes from them which requests the view has to repeat. Only
//! the oldest waiting request stops a replica's timer, so a primary can't serve one client and ignore another.
//! `game/` has its board.
//!
//! # The traitor
//!
//! A traitor is a pair of *twins*: two servers that sign with the same name, and never hear of each other. n1's twin is
//! the first server after the replicas. Whoever controls the network decides which replica hears which twin. That covers
//! conflicting proposals, double votes and hidden certificates. A twin also claims to be prepared before it is. With the
//! setting `traitors`, n2 can have a twin too. With `lies`, twins also answer a request as soon as they accept it.
//!
//! # What it guarantees: `spec.rs`
//!
//! With at most f traitors, and under all other faults except the loss of a disk, honest replicas execute the same
//! requests in the same order, and the store is linearizable.
//!
//! # What it leaves out
//!
//! Cryptography: a digest is the request itself, and nobody sends a forged signature or an invalid certificate. There
//! are no checkpoints, water marks or batches. Instead, a replica that's behind gets the executed requests from another
//! one, as if with their commit certificates, and a new view starts after the last one that any report has executed.
//! A traitor never sends false requests to a replica that's behind.

mod client;
mod config;
mod game;
mod message;
mod picture;
mod replica;
mod spec;
mod state;
mod view;
mod view_change;

use quorum_common::machine::{Answer, Command};
use quorum_kernel::{Effects, Input, Members, NodeId, Protocol, Text};

pub use config::Config;
pub use message::{Message, Operation, Report};
pub use state::{Client, Disk, Replica, State, Timer, Write};
pub use view::Predicate;
pub use view_change::repeated;

use crate::Handler;

/// Practical Byzantine Fault Tolerance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Pbft {}

impl Protocol for Pbft {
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
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            return State::Client(Client::default());
        }
        let mut replica = Replica::default();
        Handler { config, id, state: &mut replica, fx }.update_timers();
        State::Replica(replica)
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Replica(state) => Handler { config, id, state, fx }.step(input),
            State::Client(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
