//! Primary-backup replication of a key-value store: synchronous, asynchronous, or along a chain.
//!
//! The protocol follows Robbert van Renesse and Fred Schneider, "Chain Replication for Supporting High Throughput and
//! Availability", 2004, which also describes primary-backup replication (§4). Section numbers refer to that paper.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `replication.rs`. `server.rs` and `service.rs` change the
//! views, which `membership.rs` defines. `spec/` has the properties, the buggy variants and the searches. `view/` has
//! what the lab shows, and the conditions that lessons can check. `game/` has the board.
//!
//! `lessons/chapters/primary-backup/en.md` explains the protocol. The setting `replication` chooses one of its three
//! forms. The last server of the cluster is the view service (the paper's master), unless the setting `view-service` is
//! off.
//!
//! # What it guarantees
//!
//! | | acknowledged writes are kept | linearizable |
//! |---|---|---|
//! | synchronous | always | always |
//! | chain | always | if only crashed servers are removed |
//! | asynchronous, or without a view service | no | no |
//!
//! "Always" means unless a disk is lost. The chain's condition is the paper's fail-stop assumption (§3): a tail that
//! was removed by mistake keeps answering reads. A cut link between two servers of a view blocks synchronous writes
//! until it's healed, because the service still hears from both.
//!
//! # Differences from the paper
//!
//! - Links can lose and reorder messages. So every update carries all requests that the receiver may lack (the paper's
//!   *Sent* list), and is repeated until it's acknowledged. This also repairs a chain, without Figure 3's messages.
//! - Servers restart from their disks. They don't take requests until the service has told them the current view.
//! - The service is one server that can crash, not a Paxos group. While it's down, there's no failover.
//! - The new primary is the first backup, not the one with the longest log. Backups discard what it doesn't have.
//! - Clients learn views from the servers, not from the service. They repeat requests with the same serial number.
//! - Writes wait while a new server gets its copy.

mod client;
mod config;
mod disk;
mod endurance;
mod game;
mod membership;
mod message;
mod replication;
mod server;
mod service;
mod spec;
mod state;
mod view;

use quorum_common::machine::Command;
use quorum_kernel::{Effects, Input, Members, NodeId, Protocol, Text};

pub use config::{Config, Replication};
pub use disk::{Disk, Write};
pub use membership::View;
pub use message::{Answered, Entry, Message, Timer};
pub use state::State;
pub use view::predicate::Predicate;

/// Primary-backup replication of a key-value store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PrimaryBackup {}

/// A node with the memory `S`, while it handles one input.
type Handler<'a, 'fx, S> = crate::Handler<'a, 'fx, PrimaryBackup, S>;

impl Protocol for PrimaryBackup {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Command;
    type Reply = Answered;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.apply(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            fx.rule("client");
            fx.force(Write::Start);
            State::Client(client::Client::new(config, fx.disk().boots))
        } else if config.service() == Some(id) {
            let mut service = service::Service::default();
            Handler { config, id, state: &mut service, fx }.boot();
            State::Service(service)
        } else {
            let mut server = server::Server::default();
            Handler { config, id, state: &mut server, fx }.boot();
            State::Server(server)
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Client(state) => Handler { config, id, state, fx }.step(input),
            State::Service(state) => Handler { config, id, state, fx }.step(input),
            State::Server(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
