//! Consistent hashing: keys are spread over many nodes, and few of them move when a node joins or leaves.
//!
//! Based on David Karger et al., “Consistent Hashing and Random Trees”, 1997; Giuseppe DeCandia et al., “Dynamo:
//! Amazon's Highly Available Key-value Store”, 2007 (“Dynamo” below); and Hagit Attiya, Amotz Bar-Noy and Danny Dolev,
//! “Sharing Memory Robustly in Message-Passing Systems”, 1995 (“ABD” below). We describe their ideas in our own words.
//!
//! `lessons/chapters/hash-ring/en.md` explains the ring, membership changes, and why they lose nothing.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `places.rs`, then read `client.rs`, `store.rs` and
//! `view_coordinator.rs`. `spec/` has the properties, the buggy variants and the searches. `view/` has what the lab
//! shows, and the conditions that lessons can check. `game/` has the board of the games `invent-ring` and
//! `dynamo-ring`. `drafts.rs` only serves buggy variants.
//!
//! - `places.rs` and the crate `quorum-hashing` find a key's owners (Dynamo §4.2 and §4.3). A node owns the range
//!   (from, to], where `from` is the previous node's point and `to` is its own. The setting `placement` chooses the ring,
//!   `key mod n`, rendezvous hashing, jump hashing or Maglev.
//! - `client.rs` reads and writes as in ABD, so each key is linearizable. With the setting `sloppy`, it has Dynamo's
//!   sloppy quorums (`sloppy.rs`) and hinted handoff (`hints.rs`) instead (§4.6).
//! - `membership.rs` has the views. A node also learns a newer view from a client's request.
//! - `view_coordinator.rs` and `store.rs` change the members, with [`Message::Copy`] and [`Message::Ready`]. n1 is the
//!   view coordinator.
//!
//! ```text
//!  view 1              view 2                          view 3
//!  n2 n3 n4 ─────────▶ n2 n3 n4, and n2 n3 n4 n6 ────▶ n2 n3 n4 n6
//!           announced    members copy keys      announced
//!                        to n6, which says
//!                        when it's ready
//! ```
//!
//! # Properties: `spec/mod.rs`, and bugs that break them: `spec/mutants.rs`
//!
//! - *Linearizable*: no answer is older than what was acknowledged before the question was asked.
//! - *Acknowledged is kept*: each acknowledged value, or a newer one, is on the disks of enough different nodes for a
//!   majority of the replicas. So no crash can lose it, and with three replicas it can be read while one node is down.
//! - *One owner*: no write of a key is accepted in two views at once.
//! - *Only what must move*: a key only moves to a node that joins, or away from one that leaves. The ring and
//!   rendezvous hashing guarantee that. The other schemes also move keys between nodes that stay.
//! - *Even load*: no member owns much more than its fair share. The limit is four standard deviations of what randomly
//!   placed virtual nodes would give.
//! - *Fair shares*: no member owns more than twice its fair share. Points are random, so no setting guarantees that, but
//!   many virtual nodes make it very likely.
//! - *Unique versions*: no two nodes store different values of a key with the same version.
//! - *Changes end*, once all nodes are up and connected, or forced out.
//!
//! These hold no matter how many messages are lost, late or duplicated, and how many nodes crash or pause. Two things
//! do have limits. Only one membership change can happen at a time, which the coordinator takes care of. And a key can
//! only be served while a majority of its owners is up, so with three replicas, one of them can be down.
//!
//! Sloppy quorums serve a key while more owners are down, and aren't linearizable. Hints count as copies, and once the
//! members have changed, only one copy is guaranteed.
//!
//! # Caveats
//!
//! - **A single node manages the views.** While it's down, keys are still served, but no change starts or ends. Dynamo
//!   has no such node. There, an administrator tells any node about a change, and the change spreads by gossip
//!   (§4.8.1), so nodes can disagree for a while about who owns what. To replicate the coordinator, you'd use Paxos or
//!   Raft.
//! - There's no anti-entropy with Merkle trees (§4.7). A replica that missed a write gets it with the next read.
//! - A client only turns to substitutes when a round times out. Dynamo remembers which nodes are down (§4.8.3).
//! - Of two writes that didn't see each other, one loses. Dynamo keeps both for the application to merge (§4.4).
//! - A change can't finish while a node that takes over keys is down, and with `key mod n`, that's every node. With fewer
//!   than three replicas, it also needs the nodes that give keys up. `force-leave` removes such a node anyway, and the
//!   properties don't cover that: values that only it had are lost, and if it's alive, it still serves old clients.
//! - After a change, each client's next request is rejected once, even if its key hasn't moved, because views are
//!   numbered as a whole and not per range.
//! - Each range is handed over in a single message. Real systems split ranges into pieces and limit the speed.
//! - There are no weights: every member has the same number of virtual nodes. “Physically distinct” only means
//!   different nodes. Racks and data centers aren't modeled.
//! - Consistent hashing with bounded loads (Mirrokni et al. 2018) isn't one of the placements, because there a key's
//!   owner depends on which other keys exist, and no two nodes know the same keys.
//! - A server that loses its disk (a wipe) comes back empty, but still counts toward majorities, so the properties
//!   don't have to hold then.

mod cases;
mod client;
mod config;
mod disk;
mod drafts;
mod endurance;
mod game;
mod hints;
mod membership;
mod message;
mod nodes;
mod places;
mod request;
mod sloppy;
mod spec;
mod store;
mod view;
mod view_coordinator;

use quorum_kernel::{Effects, Input, Members, NodeId, Protocol};
use serde::Serialize;

use crate::Handler;

pub use client::{Call, Client, Phase};
pub use config::Config;
pub use disk::{Disk, Hint, Item, KeyCopy, Version, Write};
pub use membership::{Epoch, View};
pub use message::{Message, Note, Timer};
pub use nodes::Nodes;
pub use places::{Placement, Places, hash};
pub use request::{Change, Outcome, Reply, Request};
pub use spec::ghost::Ghost;
pub use view::predicate::Predicate;
pub use view_coordinator::ViewCoordinator;

/// The view coordinator. All other servers are storage nodes.
pub const VIEW_COORDINATOR: NodeId = NodeId::server(1);

/// A key-value store that places its keys by consistent hashing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum HashRing {}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// The view coordinator's memory.
    #[serde(rename = "keeper")]
    ViewCoordinator(ViewCoordinator),
    /// A storage node has nothing in memory. Its data is on disk.
    Store,
    /// A client's memory.
    Client(Client),
}

impl Protocol for HashRing {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            fx.rule("client");
            fx.force(Write::Boot);
            State::Client(Client::new(config, fx.disk().boots))
        } else if id == VIEW_COORDINATOR {
            let mut coordinator = ViewCoordinator::default();
            Handler { config, id, state: &mut coordinator, fx }.boot();
            State::ViewCoordinator(coordinator)
        } else {
            Handler { config, id, state: &mut (), fx }.boot();
            State::Store
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::ViewCoordinator(coordinator) => Handler { config, id, state: coordinator, fx }.step(input),
            State::Store => Handler { config, id, state: &mut (), fx }.step(input),
            State::Client(client) => Handler { config, id, state: client, fx }.step(input),
        }
    }
}
