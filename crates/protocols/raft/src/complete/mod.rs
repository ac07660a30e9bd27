//! Raft as it's deployed: figure 2 with snapshots, membership changes, learners, PreVote, CheckQuorum and leadership
//! transfer. It replicates any [`Service`].
//!
//! Section numbers and quotations refer to Diego Ongaro's dissertation, “Consensus: Bridging Theory and Practice”, 2014.
//! Elections, replication and ReadIndex are the handlers of [`raft`](crate::raft), which `base.rs` embeds. Each other
//! handler file is one addition to them. Only generic code is here, so none of it is in this family's download.
//!
//! `lessons/chapters/raft-complete/en.md` explains the additions. The rules that the handlers name are on the sheet of
//! `raft-complete`, where all of figure 2 is one rule, `log`.
//!
//! - `snapshot.rs`: snapshots (§5.1).
//! - `membership.rs`: changes of the [`Configuration`], one server at a time (§4.1) or by joint consensus (§4.3). That a
//!   leader first commits an entry from its own term isn't in the dissertation, only in its errata.
//! - `election.rs`: PreVote (§9.6) and CheckQuorum (§6.2).
//! - `transfer.rs`: leadership transfer (§3.10).
//!
//! A change's entry has its client and serial number, like a command's (§6.3), even if it changes nothing. A refused
//! change leaves no entry.
//!
//! # Limits
//!
//! - New members come from the cluster's spare servers. A voter counts at once, so add it as a learner first.
//! - A snapshot is one message and one write. There are no chunks and no flow control.
//! - Reads use ReadIndex. With leases, there's no leadership transfer.
//! - A removed server can miss the news that its removal is committed. It then keeps asking for votes, and without PreVote
//!   and CheckQuorum, that deposes each new leader (§4.2.3).

mod base;
mod config;
mod configuration;
mod disk;
mod dispatch;
mod election;
mod membership;
mod message;
mod snapshot;
mod state;
mod transfer;

use std::{marker::PhantomData, sync::Arc};

use quorum_common::{
    SmallMap,
    log::Index,
    service::{Consensus, Executed, Never, Service},
    session::{Call, Serial},
};
use quorum_kernel::{Effects, Input, Members, NodeId, Protocol};

pub use config::{Bugs, Config};
pub use configuration::{Change, Configuration, Configured, Payload};
pub use disk::{Disk, Snapshot, Write};
pub use message::{Message, Note, Timer};
pub use state::{Leading, Server, Stage, Task};

use crate::Handler;

/// Raft with all its additions, as a part of another protocol.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Complete<S>(PhantomData<S>);

impl<S: Clone> Copy for Complete<S> {}

impl<S: Service> Complete<S> {
    /// Asks the leader for a change, on behalf of a client. [`Server::finished_tasks`] has the result.
    pub fn change(
        config: &Config,
        id: NodeId,
        state: &mut Server<S>,
        (client, serial, change): (NodeId, Serial, Change),
        fx: &mut Effects<'_, Self>,
    ) {
        Handler { config, id, state, fx }.request_change(Task { client, serial, change, stage: Stage::Waiting });
    }
}

impl<S: Service> Protocol for Complete<S> {
    type Config = Config;
    type State = Server<S>;
    type Disk = Disk<S>;
    type Write = Write<S>;
    type Message = Message<S>;
    type Timer = Timer;
    type Request = Never;
    type Reply = Executed<S>;
    type Note = Note<S>;

    fn members(config: &Config) -> Members {
        config.raft.members
    }

    fn write(disk: &mut Disk<S>, write: &Write<S>) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> Server<S> {
        Self::start(config, id, S::default(), fx)
    }

    fn step(config: &Config, id: NodeId, state: &mut Server<S>, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        Handler { config, id, state, fx }.step(input);
    }
}

impl<S: Service> Consensus for Complete<S> {
    type Service = S;

    fn start(config: &Config, id: NodeId, empty: S, fx: &mut Effects<'_, Self>) -> Server<S> {
        let mut server =
            Server::new(Configured { configuration: config.first, changes: SmallMap::new(), service: empty });
        Handler { config, id, state: &mut server, fx }.start();
        server
    }

    fn propose(
        config: &Config,
        id: NodeId,
        state: &mut Server<S>,
        call: Arc<Call<S::Command>>,
        fx: &mut Effects<'_, Self>,
    ) {
        Handler { config, id, state, fx }.propose(&call);
    }

    fn leader(id: NodeId, state: &Server<S>) -> Option<NodeId> {
        state.raft.leader(id)
    }

    fn service(state: &Server<S>) -> &S {
        &state.raft.machine.service
    }

    fn applied(state: &Server<S>) -> Index {
        state.raft.last_applied
    }
}
