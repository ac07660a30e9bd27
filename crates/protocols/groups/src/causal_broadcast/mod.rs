//! Ordered broadcast: a chat without a server, in which every node shows every post, in FIFO, causal or total order.
//!
//! The protocol follows two papers:
//!
//! - Leslie Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978.
//! - Kenneth Birman, André Schiper and Pat Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991 (BSS).
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `chat.rs`, then read `order.rs` and `retransmit.rs`. `spec/`
//! has the properties, the buggy variants and the searches. `view/` has what the lab shows, and the conditions that
//! lessons can check. `game/` has the board.
//!
//! `lessons/chapters/causal-broadcast/en.md` explains the clocks, the three orders and what they guarantee. The papers
//! *deliver* a message. We *show* a post, because in the lab it's the network that delivers messages.
//!
//! # Where we differ from the papers
//!
//! - Both papers assume reliable FIFO channels. Here, posts are numbered, stored on disk, and sent again until they're
//!   acknowledged (`retransmit.rs`). An acknowledgement says how many posts its sender has written, so that the receiver
//!   notices if one is still missing.
//! - BSS removes a crashed node from the group, and the others pass on its posts. Here, the group never changes, and a
//!   post that depends on a missing one waits until that one's author is back.
//! - Lamport's algorithm orders requests for a lock, and only the requester needs acknowledgements. Here, every node has
//!   to know when it's a post's turn, so acknowledgements go to all nodes.
//! - Only writing and receiving a post advance the Lamport clock. Acknowledgements and duplicates don't.
//! - Every post carries both timestamps, so that people can compare them. Each order only needs one, or none.

mod chat;
mod config;
mod disk;
mod endurance;
mod game;
mod note;
mod order;
mod retransmit;
mod spec;
mod view;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_common::vector_clock::VectorClock;
use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol};
use serde::Serialize;

pub use config::Config;
pub use disk::{Disk, Write};
pub use note::Note;
pub use view::predicate::Predicate;

/// A chat with ordered broadcast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CausalBroadcast {}

type Handler<'a, 'fx> = crate::Handler<'a, 'fx, CausalBroadcast, State>;

/// One post in the chat.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Post {
    pub text: Arc<str>,
    pub author: NodeId,
    /// Its position among its author's posts, from 1.
    pub number: u32,
    pub lamport: u32,
    /// How many posts by each node happened before this one. The author's counter includes the post itself.
    pub vector: VectorClock,
}

/// A post's author and number.
type PostId = (NodeId, u32);

impl Post {
    fn id(&self) -> PostId {
        (self.author, self.number)
    }
}

/// An acknowledgement. Its numbers never decrease, so the greater of two acknowledgements is the newer one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Ack {
    /// How many of the receiver's posts the sender has, without a gap.
    received: u32,
    /// How many posts the sender has written.
    written: u32,
    /// The sender's Lamport clock. All posts that it writes later get a higher timestamp.
    lamport: u32,
}

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(SquareLines, Lead)]
    Post(Arc<Post>) = 0,
    #[look(SquareCheck, Report)]
    Ack(Ack) = 1,
}

/// What people can ask a node to do. The node replies with the post's number as soon as it shows the post itself.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Post { text: Arc<str> } = 0,
}

/// A node's timers. Neither runs while the chat is idle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// Acknowledges the posts that have arrived.
    Ack = 0,
    /// Sends unacknowledged posts again.
    Retry = 1,
}

/// A node's memory, which is lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct State {
    /// The newest acknowledgement from each node.
    acks: BTreeMap<NodeId, Ack>,
    /// The nodes that get an acknowledgement when [`Timer::Ack`] expires.
    to_acknowledge: BTreeSet<NodeId>,
    /// While [`Timer::Retry`] runs: the Lamport clock when it started. Newer posts aren't overdue when it expires.
    #[serde(skip)]
    retry_up_to: Option<u32>,
    /// How many posts the node had written when it started.
    #[serde(skip)]
    written_at_boot: u32,
    /// How many requests it has answered since then.
    #[serde(skip)]
    answered: u32,
}

impl Protocol for CausalBroadcast {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = u32;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.apply(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        fx.rule("restart");
        let mut state = State { written_at_boot: fx.disk().written(), ..State::default() };
        let mut node = Handler { config, id, state: &mut state, fx };
        // The node might have crashed between storing a post and showing it.
        node.show_ready_posts();
        node.update_retry_timer();
        state
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        let mut node = Handler { config, id, state, fx };
        match input {
            Input::Request(Request::Post { text }) => node.write_post(text),
            Input::Message { from, message: Message::Post(post) } => node.receive_post(from, &post),
            Input::Message { from, message: Message::Ack(ack) } => node.receive_ack(from, ack),
            Input::Timer(Timer::Ack) => node.send_delayed_acks(),
            Input::Timer(Timer::Retry) => node.retransmit(),
            Input::Disconnected(_) => unreachable!("only FIFO channels disconnect"),
        }
        node.show_ready_posts();
        node.update_retry_timer();
    }
}
