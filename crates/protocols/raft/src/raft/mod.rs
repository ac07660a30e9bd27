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
//! the lab shows, and the conditions that lessons can check. The handlers can replicate any service ([`generic`]).
//!
//! # What it's for
//!
//! Several servers should act like one server that doesn't fail. If they all start in the same state and execute the
//! same commands in the same order, they all give the same answers (§2). So the servers have to agree on a *log* of
//! commands.
//!
//! New entries go at the end of the log, and a committed entry is never lost or changed. That's true even if messages
//! are lost, duplicated, delayed or reordered, if servers crash and restart, and if clocks are wrong. But new entries
//! can only be committed while a majority of the servers is up and connected.
//!
//! Why a majority? Any two majorities of a cluster have a server in common. So when a majority has stored an entry,
//! every other majority has at least one server that knows about it. Everything below relies on this.
//!
//! # Terms (§5.1)
//!
//! Time is divided into *terms*, numbered from 1. Each term begins with an election and has at most one leader. If the
//! votes are split, it has none.
//!
//! Messages between servers carry the sender's term. A server that sees a higher term adopts it and becomes a follower,
//! and it rejects requests from lower terms. So terms act as a logical clock: a server with an outdated term finds out
//! as soon as it talks to a server with a newer one.
//!
//! # Electing a leader (§5.2): `election.rs`
//!
//! ```text
//!              election timeout               majority of votes
//! Follower ───────────────────────▶ Candidate ───────────────────▶ Leader
//!    ▲                               │  │   ▲                        │
//!    │   a leader or a newer term    │  └───┘ split votes:           │
//!    ├───────────────────────────────┘        next term              │
//!    └───────────────────────────────────────────────────────────────┘
//!                                 a newer term
//! ```
//!
//! A leader sends heartbeats every 50 ms. If a follower doesn't hear from a leader for 150 to 300 ms, it starts an
//! election: it increases its term, votes for itself, and asks all other servers for their votes. Each server has one
//! vote per term, and writes it to disk before it answers. So two candidates can't both get a majority in the same
//! term.
//!
//! Each server draws a new random timeout every time. So usually one server starts its election before the others do.
//! If several start at once and split the votes, they try again in the next term.
//!
//! The roles are types ([`Follower`], [`Candidate`], [`Leader`]), and only a candidate can become a leader.
//!
//! # Replicating the log (§5.3): `replication.rs`
//!
//! Clients send their commands to the leader. It appends each command to its log and sends it to the followers. Every
//! [`AppendEntries`] contains the index and term of the entry before the new ones, and a follower that doesn't have
//! that entry rejects the message. By induction, two logs that have an entry with the same index and term are identical
//! up to that entry (*Log Matching*).
//!
//! A rejection tells the leader how far to go back, which can be a whole term at a time. Then the follower replaces its
//! conflicting entries with the leader's. A leader never changes or deletes entries in its own log (*Leader
//! Append-Only*).
//!
//! The leader doesn't wait for answers: it increases `next_index` as soon as it sends a message. If that message is
//! lost or overtaken, the follower rejects the next one, even if that's only a heartbeat, and the leader goes back.
//!
//! # When an entry is committed (§5.4)
//!
//! An entry is *committed* once the leader that created it has stored it on a majority of the servers. That also
//! commits every entry before it (§5.3). A committed entry is never lost, so servers can apply it, and the client gets
//! its answer. Two rules guarantee this:
//!
//! - A server only votes for a candidate whose log is at least as up-to-date as its own (§5.4.1). Together with the
//!   second rule, this gives every later leader all committed entries (*Leader Completeness*, proved in §5.4.3).
//! - A leader only counts copies of entries from its own term (§5.4.2). Figure 8 shows how an entry from an earlier
//!   term can be on a majority and still be lost. The script `commit_old_term_waits` replays it step by step. An old
//!   entry can be safe earlier, for example if every server has it, but Raft takes the simpler approach.
//!
//! Because of the second rule, entries from earlier terms have to wait until the leader commits one from its own term.
//! So that they don't have to wait for a client's next command, a new leader starts its term with an empty entry, the
//! no-op (§8).
//!
//! # Clients (§8): [`quorum_common::client`], `session`
//!
//! A client that gets no answer repeats its command, so a command can arrive twice. That's why each command has a
//! serial number, and the state machine remembers each client's last command with its answer. If the same command comes
//! again, the client gets the same answer, and the command isn't executed again.
//!
//! # Reads: `reads.rs`
//!
//! By default, reads go through the log like any other command. That's safe, but each read costs a write on every disk.
//! The setting `reads` offers three cheaper ways. The last two follow Ongaro's dissertation, “Consensus: Bridging
//! Theory and Practice”, 2014.
//!
//! - **Any server** answers from its own state machine. The answer can be stale, even from a server that thinks it's
//!   the leader, because it could have been replaced without noticing.
//! - **ReadIndex** (dissertation §6.4): the leader sends a round of heartbeats. If a majority answers, there was no
//!   newer leader when the read arrived. A new leader also waits until its no-op is committed. The dissertation does
//!   that first, and we wait for both at once. Rounds have numbers, so that late answers don't count for newer reads.
//! - **Lease** (dissertation §6.4.1): a follower that hears from the leader promises not to vote for 150 ms
//!   (dissertation §4.2.3). It promises the same after a restart, because it has forgotten its last promise. So after
//!   a majority has answered a round, there can't be a newer leader for a while, and the leader answers reads at once.
//!   Clocks can be 20% fast or slow, so the lease only lasts 98 ms from the start of the round.
//!
//! # What survives a crash: [`Disk`]
//!
//! The term, the vote and the log. A server forces each change to disk before it sends a message that depends on it.
//! After a restart, it rebuilds everything else: it learns the commit index from the leader, and applies the log to an
//! empty state machine.
//!
//! # What Raft guarantees: `spec/mod.rs`, `spec/mutants.rs`
//!
//! The five properties of figure 3 hold under all faults except the loss of a disk. Each buggy variant (a *mutant*)
//! drops one rule and breaks a property. `tests/raft/variants.rs` and `tests/raft/reads.rs` have a run for each.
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

mod config;
mod disk;
pub(crate) mod dispatch;
mod election;
mod endurance;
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

    quorum_common::with_clients!();
}

impl generic::Deployment<Store> for Raft {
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
