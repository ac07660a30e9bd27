//! Conflict-free replicated data types, after Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of
//! Convergent and Commutative Replicated Data Types", 2011. The specifications in `types.rs` are that paper's.
//!
//! `lessons/chapters/crdt/en.md` explains them. Each peer has a shop's data: a stock (a counter), a sign (a register)
//! and a cart (a set).
//!
//! # What it guarantees: `spec.rs`
//!
//! Under all faults except the loss of a disk, each peer shows exactly what the updates that it has seen mean. It
//! doesn't guarantee any rule that spans updates: two peers can both sell the last item.
//!
//! # What it leaves out
//!
//! Deltas, nested maps and text. A peer that loses its disk would need a new name.

mod game;
mod picture;
mod spec;
mod types;
mod view;

use std::sync::Arc;

use quorum_kernel::{After, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text, text};
use serde::Serialize;

pub use types::{Cart, Counter, Merge, Register, Vector};
pub use view::Predicate;

const SYNC_MS: After = 400..=400;
/// How long a buggy peer remembers a removal.
const GRACE_MS: After = 1_000..=1_000;

/// A counter, a register and a cart that merge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Crdt {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    /// Otherwise, a peer only sends its state when it's asked to.
    syncs: bool,
    merge: Merge,
    trusts_clocks: bool,
    reuses_dots: bool,
    forgets_removes: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Add {
        item: Arc<str>,
    } = 0,
    Remove {
        item: Arc<str>,
    } = 1,
    Restock = 2,
    /// Lowers the stock, if this peer's is above 0.
    Sell = 3,
    /// Writes the sign.
    Set {
        value: Arc<str>,
    } = 4,
    /// Sends this peer's state to another one.
    Sync {
        peer: NodeId,
    } = 5,
}

/// A peer's data, which is its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Shop {
    pub stock: Counter,
    pub sign: Option<Register>,
    pub cart: Cart,
    /// The updates that it includes. Only the properties read this.
    #[serde(skip)]
    pub seen: Vector,
}

impl Shop {
    pub fn merge(&mut self, other: &Self, merge: Merge) {
        self.stock.merge(&other.stock);
        self.sign = self.sign.take().max(other.sign.clone());
        self.cart.merge(&other.cart, merge);
        self.seen.merge(&other.seen);
    }

    /// What people see of it.
    pub fn values(&self) -> (i64, Option<&str>, Vec<&str>) {
        let items = self.cart.items.keys().map(|item| &**item).collect();
        (self.stock.value(), self.sign.as_ref().map(|sign| &*sign.value), items)
    }
}

/// The new data, and the request that has changed it unless it was a merge.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Write(Arc<Shop>, Option<Request>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
#[serde(untagged)]
pub enum Message {
    #[look(SquareLines, Report)]
    State(Arc<Shop>) = 0,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Clock = 0,
    Resync = 1,
    Forget = 2,
}

/// A peer's memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Peer {
    answers: u32,
}

impl Protocol for Crdt {
    type Config = Config;
    type State = Peer;
    type Disk = Shop;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Text;

    const CLOCK: Option<Timer> = Some(Timer::Clock);

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Shop, Write(shop, _): &Write) {
        disk.clone_from(shop);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> Peer {
        if config.reuses_dots {
            fx.rule("add");
            forget_removed_adds(|peer| peer == id, fx);
        }
        if config.syncs {
            fx.set_timer(Timer::Resync, SYNC_MS);
        }
        Peer::default()
    }

    fn step(config: &Config, id: NodeId, peer: &mut Peer, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(request) => {
                handle(config, id, request, fx);
                peer.answers += 1;
                fx.reply(());
            }
            Input::Message { from, message: Message::State(theirs) } => {
                let mut shop = fx.disk().clone();
                fx.rule("merge");
                if shop.cart != theirs.cart {
                    fx.rule("merge-cart");
                }
                shop.merge(&theirs, config.merge);
                assert!(shop.sign >= fx.disk().sign.clone().max(theirs.sign.clone()), "a merge keeps the later write");
                if shop != *fx.disk() {
                    fx.force(Write(Arc::new(shop), None));
                    fx.note(text!("crdt-merges", from));
                }
            }
            Input::Timer(Timer::Forget) => {
                fx.rule("remove");
                forget_removed_adds(|peer| peer != id, fx);
            }
            Input::Timer(_) | Input::Disconnected(_) => {
                fx.rule("send");
                send(id, config.members.iter(), fx);
                fx.set_timer(Timer::Resync, SYNC_MS);
            }
        }
    }
}

fn handle(config: &Config, id: NodeId, request: Request, fx: &mut Effects<'_, Crdt>) {
    let mut shop = fx.disk().clone();
    fx.rule(match request {
        Request::Add { .. } => "add",
        Request::Remove { .. } => "remove",
        Request::Restock | Request::Sell => "count",
        Request::Set { .. } => "set",
        Request::Sync { .. } => "send",
    });
    match &request {
        Request::Add { item } => shop.cart.add(id, item.clone()),
        Request::Remove { item } => {
            shop.cart.items.remove(item);
            if config.forgets_removes {
                fx.set_timer(Timer::Forget, GRACE_MS);
            }
        }
        Request::Restock => drop(shop.stock.added.increase(id)),
        Request::Sell if shop.stock.value() <= 0 => return fx.note(text!("crdt-sold-out")),
        Request::Sell => drop(shop.stock.subtracted.increase(id)),
        Request::Set { value } => {
            let above =
                shop.sign.as_ref().filter(|_| !config.trusts_clocks).map_or(0, |old| old.timestamp.saturating_add(1));
            let timestamp = fx.now().max(above);
            shop.sign = shop.sign.max(Some(Register { timestamp, writer: id, value: value.clone() }));
            fx.note(text!("crdt-stamps", value = &**value, timestamp));
        }
        Request::Sync { peer } => return send(id, config.members.iter().filter(|other| other == peer), fx),
    }
    shop.seen.increase(id);
    fx.force(Write(Arc::new(shop), Some(request)));
    if config.syncs {
        fx.rule("send");
        send(id, config.members.iter(), fx);
    }
}

/// What two buggy variants do: they only keep the numbers of these peers' adds that are still in the cart.
fn forget_removed_adds(is_affected: impl Fn(NodeId) -> bool, fx: &mut Effects<'_, Crdt>) {
    let mut shop = fx.disk().clone();
    shop.cart.forget_removed_adds(is_affected);
    if shop != *fx.disk() {
        fx.force(Write(Arc::new(shop), None));
        fx.note(text!("crdt-forgets"));
    }
}

fn send(id: NodeId, peers: impl Iterator<Item = NodeId>, fx: &mut Effects<'_, Crdt>) {
    let shop = Arc::new(fx.disk().clone());
    peers.filter(|peer| *peer != id).for_each(|peer| fx.send(peer, Message::State(shop.clone())));
}
