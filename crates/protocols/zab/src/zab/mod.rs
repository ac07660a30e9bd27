//! Zab: a primary broadcasts changes to its backups. If it fails, its successor starts with every change that may have
//! been delivered.
//!
//! Based on Flavio Junqueira, Benjamin Reed and Marco Serafini, “Zab: High-performance broadcast for primary-backup
//! systems”, DSN 2011. Phases and steps are numbered as in the paper: f.1.1 is a follower's step, and l.1.1 a leader's.
//! Zab was made for Apache ZooKeeper. Where ZooKeeper differs from the paper, this module mostly does what ZooKeeper
//! does. The differences are listed below.
//!
//! `lessons/chapters/zab/en.md` explains the protocol, and why it's right.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `dispatch.rs`, which passes each input to `election.rs`,
//! `leader.rs` or `follower.rs`. `spec/` has the properties, the buggy variants and the searches. `view/` has what the
//! lab shows, and the conditions that lessons can check. `game/` has the board. `drafts.rs` has simpler ways to
//! recover, for buggy variants.
//!
//! The handlers replicate any service. [`Zab`] uses them for a key-value store (`store.rs`), and [`Broadcast`] lets another
//! protocol use them for its own service.
//!
//! # The phases
//!
//! A transaction's ID is a [`Zxid`], and a server's two epochs are [`Disk::accepted_epoch`] and [`Disk::current_epoch`].
//!
//! Phase 0 is ZooKeeper's fast leader election (`election.rs`). It ends once a quorum agrees, and no better vote arrives
//! for a while. The other phases are in `leader.rs` and `follower.rs`:
//!
//! ```text
//!   follower                                        elected leader
//!      │── FollowerInfo(the epoch I accepted) ─────────▶│
//!      │                                                │ a quorum: propose an epoch later than all of these
//!      │◀─────────────────────────── LeaderInfo(epoch) ─│                       1 discovery
//!      │ accept it                                      │
//!      │── AckEpoch(my current epoch, my last zxid) ───▶│
//!      │                                                │ a quorum, none more recent: use my history
//!      │◀─────────────────────── Diff, Trunc or Snap ───│
//!      │◀────────────────────────── NewLeader(epoch) ───│                       2 synchronization
//!      │ force the history, then the epoch              │
//!      │── Ack(epoch.0) ───────────────────────────────▶│
//!      │                                                │ a quorum: established, deliver the whole history
//!      │◀───────────────────────────────── UpToDate ────│
//!      │◀────────────────────────── Proposal(zxid, …) ──│
//!      │── Ack(zxid) ──────────────────────────────────▶│                       3 broadcast
//!      │◀──────────────────────────────── Commit(zxid) ─│ a quorum: deliver it, in order
//! ```
//!
//! - A server that has already accepted the same epoch from another leader follows the new one, but doesn't count toward
//!   its quorum.
//! - A transaction's quorum has to include the primary itself. Each acknowledgement covers all earlier transactions too.
//! - A follower that arrives later is synchronized in the same way, and also gets the proposals that aren't committed
//!   yet.
//! - A server that gives up on its leader or its followers closes the connection, so it won't get any old messages from
//!   them. The other side notices that the connection is lost.
//!
//! # Properties: `spec/mod.rs`, and bugs that break them: `spec/mutants.rs`
//!
//! We check the properties of primary order atomic broadcast, under every fault except the loss of a disk. We also check
//! that no delivered transaction is lost. Each buggy variant drops a rule, and `tests/zab/variants.rs` or `violations/`
//! has a run in which that breaks a property.
//!
//! # Differences between the paper and ZooKeeper
//!
//! - In the paper, any server can be elected, and it takes over the most recent history of its quorum (step l.1.2).
//!   Here, the election looks for the server that has this history, and a leader that turns out to be behind steps
//!   down. Ours does that at the first follower that's ahead. ZooKeeper's only drops that follower, and gives up if
//!   it has no quorum without it.
//! - A follower doesn't get the whole history, only what it lacks (Diff, Trunc or Snap). It can therefore have an
//!   epoch's history on disk without the epoch itself. In the paper, both are written in one step. The order of the two
//!   writes matters, and ZooKeeper had it wrong for years (ZOOKEEPER-4643).
//! - Truncating a history has to be as durable as writing it, and it has to affect the state from which the server
//!   answers clients. In ZOOKEEPER-2845, a database in memory survived an election although it was behind the log. So
//!   an uncommitted entry stayed in the log, and came back after a restart. Here, a follower reports its log's end.
//! - A follower can acknowledge proposals before it hears that the epoch is established. It only serves clients
//!   afterwards.
//!
//! # Caveats
//!
//! - A server that has accepted a later epoch than the primary's, from a leader that never got a quorum, can't join. It
//!   keeps trying until there's a new primary. ZooKeeper's leader also ignores the epoch of a follower that comes late
//!   (`Leader.getEpochToPropose`).
//! - The primary broadcasts commands, not the changes that it computed from them. That makes no difference here,
//!   because the store is deterministic and transactions keep their places. A real primary computes changes before the
//!   previous ones are committed, and that's when primary order matters.
//! - Reads go through the broadcast like writes, so all operations are linearizable. ZooKeeper's servers answer reads
//!   from their own state, which can be old, and a client that needs the latest value calls `sync` first. With the
//!   setting `local-reads`, followers answer reads from their own state here, too.
//! - ZooKeeper's followers forward requests to the leader. Here, they tell the client which server leads. Sessions
//!   never expire, and there are no watches or ephemeral nodes.
//! - ZooKeeper has separate connections for elections. Here, one connection carries everything, so closing it can lose
//!   a notification, which is then sent again. A notification only has one round number, its sender's, and not a second
//!   one for the vote.
//! - There are no observers, no reconfiguration and no weights: a quorum is a majority of a fixed cluster.
//! - Histories are only trimmed by a Snap, and snapshots aren't fuzzy. If a follower lacks more than `window`
//!   transactions, it gets a snapshot. ZooKeeper has its own limit for this.
//! - A server that restarts delivers its transactions again, starting from its snapshot, because the state machine is
//!   only in memory.
//! - A server that loses its disk (a wipe) forgets promises and transactions that other servers rely on, so the
//!   properties don't have to hold then.
//! - A forced write is either on disk or it isn't. Torn and corrupt writes aren't modeled.

mod broadcast;
mod cases;
mod config;
mod deliver;
mod deployment;
mod disk;
mod dispatch;
mod drafts;
mod election;
mod endurance;
mod follower;
pub(crate) mod game;
mod history;
mod leader;
mod message;
mod spec;
mod state;
mod store;
pub(crate) mod view;

use quorum_common::{
    client::{self, Replicated},
    machine::{Answer, Command},
    service::Store,
};
use quorum_kernel::{Channel, Members, NodeId, Protocol};

pub use broadcast::Broadcast;
pub use config::Config;
pub use history::{Epoch, Index, Zxid};
pub use message::{AbandonReason, Notification, PeerState, Timer, Vote};
pub use spec::ghost::Ghost;
pub use state::{LeaderPhase, Leading, Learner, Looking, SettledVote};
pub use view::predicate::Predicate;

use crate::Handler;

/// The types that depend on the replicated service. Outside of this module, their names stand for the key-value store's.
pub mod generic {
    pub use super::{
        disk::{Disk, Write},
        history::{History, Snapshot, Txn, Txns},
        message::{Message, Note, Sync},
        state::{FollowerPhase, Following, Role, Server},
    };
}

pub type Disk = generic::Disk<Store>;
pub type Write = generic::Write<Store>;
pub type History = generic::History<Store>;
pub type Snapshot = generic::Snapshot<Store>;
pub type Txn = generic::Txn<Store>;
pub type Txns = generic::Txns<Store>;
pub type Message = generic::Message<Store>;
pub type Note = generic::Note<Store>;
pub type Sync = generic::Sync<Store>;
pub type Server = generic::Server<Store>;
pub type Role = generic::Role<Store>;
pub type Following = generic::Following<Store>;
pub type FollowerPhase = generic::FollowerPhase<Store>;
/// A node's memory.
pub type State = client::State<Server, Command>;

/// A key-value store that's replicated with Zab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Zab {}

impl Protocol for Zab {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Command;
    type Reply = Answer;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn channel(_: &Config, from: NodeId, to: NodeId) -> Channel {
        if from.is_client() || to.is_client() { Channel::Unordered } else { Channel::Fifo }
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    quorum_common::with_clients!();
}

impl Replicated for Zab {
    quorum_common::client_messages!();
}
