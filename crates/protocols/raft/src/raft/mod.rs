//! Raft: a majority of the servers elects a leader, and the leader replicates a log to all of them.
//!
//! The protocol follows Diego Ongaro and John Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended
//! Version)”, 2014. Section numbers and quotations refer to that paper, here and in the code. “Figure 2” is its
//! one-page summary.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `dispatch.rs`, which passes each input to `election.rs`,
//! `replication.rs` or `reads.rs`. `spec/` has the properties, the buggy variants and the searches. `view/` has what
//! the lab shows, and the conditions that lessons can check. `game/` has the board. The handlers can replicate any
//! service ([`generic`]). `drafts.rs` isn't Raft: it has the first attempts of the lesson `invent-raft`, which have no
//! leader or no election.
//!
//! `lessons/chapters/raft/en.md` explains the algorithm, and why it's right.
//!
//! # Details that the chapter leaves out
//!
//! **Elections (§5.1, §5.2): `election.rs`.** Terms are numbered from 1, and a leader sends heartbeats every 50 ms. The
//! roles are types ([`Follower`], [`Candidate`], [`Leader`]), and only a candidate can become a leader.
//!
//! **Replication (§5.3): `replication.rs`.** The leader doesn't wait for answers: it increases `next_index` as soon as it
//! sends an [`AppendEntries`]. If that message is lost or overtaken, the follower rejects the next one, even if that's
//! only a heartbeat. A rejection tells the leader how far to go back, which can be a whole term at a time.
//!
//! **Commits (§5.4).** The check of a candidate's log (§5.4.1) and the rule for entries from earlier terms (§5.4.2) give
//! *Leader Completeness* (§5.4.3). The script `commit_old_term_waits` replays figure 8. An old entry can be safe earlier,
//! for example if every server has it, but Raft takes the simpler approach. The no-op is from §8, and the
//! setting `no-op` switches it off.
//!
//! **Clients (§8)** are in [`quorum_common::client`] and `session`.
//!
//! **Crashes: [`Disk`].** A server forces each change to disk before it sends a message that depends on it.
//!
//! **Reads: `reads.rs`.** By default, reads go through the log. The setting `reads` offers three cheaper ways. The last
//! two follow Ongaro's dissertation, “Consensus: Bridging Theory and Practice”, 2014.
//!
//! - **Any server** answers from its own state machine, so the answer can be stale.
//! - **ReadIndex** (dissertation §6.4): the dissertation first waits for the no-op, and then for a round of heartbeats.
//!   We wait for both at once. Rounds have numbers, so that late answers don't count for newer reads.
//! - **Lease** (dissertation §6.4.1): a follower that hears from the leader promises not to vote for 150 ms
//!   (dissertation §4.2.3). It promises the same after a restart, because it has forgotten its last promise. Clocks can
//!   be 20% fast or slow, so the lease only lasts 98 ms from the start of the round.
//!
//! # What Raft guarantees: `spec/mod.rs`, `spec/mutants.rs`
//!
//! The five properties of figure 3 hold under all faults except the loss of a disk. Each buggy variant (a *mutant*)
//! drops one rule and breaks a property. `violations/` has a run for each.
//!
//! If reads bypass the log, `linearizable` checks the clients' answers too. ReadIndex guarantees it under the same
//! faults, and reads from any server never do. Leases also need clocks that stay within their bound, and servers that
//! don't pause. Then `exclusive-lease` holds as well: no leader has a lease while there's a newer one.
//!
//! # Limits
//!
//! - The set of servers is fixed (§6), and the log is never compacted (§7). So after a restart, a server applies it from
//!   the first entry, all in the step in which it learns the commit index. [`complete`](crate::complete) adds both.
//! - Sessions are kept forever. Real systems let them expire. A client sends only one command at a time.
//! - Followers don't ask the leader for a `readIndex` to answer reads themselves, and each read starts its own round.
//! - A candidate doesn't repeat a RequestVote that was lost. If it doesn't win, it tries again in the next term.
//! - A server that can't reach the leader keeps starting elections, which increases its term. When it's reachable
//!   again, its higher term makes the leader step down. PreVote in `complete` prevents this.
//! - A server that loses its disk forgets its vote and entries that it has confirmed. Raft guarantees nothing in that
//!   case. Here, the server rejoins as if nothing had happened, so that you can see the consequences. A client that
//!   loses its disk reuses its serial numbers, and can get answers to its earlier commands.
//! - A forced write is either completely on disk or not at all. Torn and corrupt writes aren't modeled.

mod cases;
mod config;
mod disk;
pub(crate) mod dispatch;
mod drafts;
mod election;
mod endurance;
mod game;
pub mod generic;
mod log;
mod message;
mod reads;
mod replication;
mod spec;
mod state;
mod view;

use quorum_common::{
    client::{self, Replicated, Reply},
    machine::{Answer, Command},
    service::{Executed, Store},
};
use quorum_kernel::{Effects, Members, Protocol};

pub use cases::{Cases, READ};
pub use config::{Config, DRIFT, Reads};
pub use log::{Index, LogEnd, Term};
pub use message::{AppendResponse, Appended, ReadCheck, RequestVote, Timer, Vote};
pub use spec::ghost::Ghost;
pub use state::{Candidate, Follower, IfUsed, Progress, Round};
pub use view::predicate::Predicate;

use crate::Handler;

pub type AppendEntries = generic::AppendEntries<Store>;
pub type Disk = generic::Disk<Store>;
pub type Entries = generic::Entries<Store>;
pub type Entry = generic::Entry<Store>;
pub type Leader = generic::Leader<Store>;
pub type LeaderReads = generic::LeaderReads<Store>;
pub type Log = generic::Log<Store>;
pub type Message = generic::Message<Store>;
pub type Note = generic::Note<Store>;
pub type Role = generic::Role<Store>;
pub type Server = generic::Server<Store>;
pub type WaitingRead = generic::WaitingRead<Store>;
pub type Write = generic::Write<Store>;
/// A node's memory, which is lost in a crash.
pub type State = client::State<Server, Command>;

/// Raft, with a key-value store as its state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Raft {}

impl Protocol for Raft {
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

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    quorum_common::with_clients!(|config, id, fx: &mut Effects<'_, Self>| {
        client::count_start(Write::Boot, fx);
        client::Client::new(id, fx.disk().boots, drafts::first_server(config, id))
    });
}

impl generic::Deployment<Store> for Raft {
    const IS_TEXTBOOK: bool = true;

    #[inline]
    fn executed(fx: &mut Effects<'_, Self>, is_asked: bool, executed: Executed<Store>) {
        if is_asked {
            fx.send(executed.client, Message::Reply(Reply::done(executed.serial, executed.answer)));
        }
    }
}

impl Replicated for Raft {
    quorum_common::client_messages!();
}
