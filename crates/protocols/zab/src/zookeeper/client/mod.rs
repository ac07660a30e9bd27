//! A client: `connection.rs` keeps its session alive, and `recipes.rs` turns its requests into calls.

mod connection;
mod recipes;

use std::{
    collections::{BTreeSet, VecDeque},
    sync::Arc,
};

use quorum_common::{SmallMap, coordination::counter::Increment, log::Index};
use quorum_kernel::{Effects, Input, NodeId};
use serde::Serialize;

use super::{
    ZooKeeper,
    api::{Op, Outcome, Path, Queue, Request, Watch},
    config::Config,
    message::{ConnectionId, Message, Timer},
};
use crate::Handler;
pub(super) use recipes::token;

/// A client's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    /// Its unanswered requests. It works on the first one.
    pub requests: VecDeque<Request>,
    pub step: Option<Step>,
    /// The server that it uses, or tries next.
    pub server: NodeId,
    pub link: Link,
    /// Its session, with its latest attempt to connect.
    #[serde(flatten)]
    pub connection: Option<ConnectionId>,
    /// The position of the last transaction that it has seen.
    pub seen: Index,
    pub watches: BTreeSet<Watch>,
    /// The queues in which it thinks it's first, each with its znode.
    pub held: SmallMap<Queue, Path>,
    /// The data that it has last read from each znode, outside of the recipes.
    pub read: SmallMap<Path, Arc<str>>,
    /// How many events it has received.
    pub events: u32,
    #[serde(skip)]
    pub answers: u32,
    #[serde(skip)]
    pub last_answer: Option<Outcome>,
    /// How many calls it has made in its session.
    #[serde(skip)]
    calls: u32,
    /// Whether it waits for the answer to its step's call.
    #[serde(skip)]
    is_calling: bool,
}

/// The state of a client's connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Link {
    /// It has no session, and doesn't need one yet.
    Unused,
    /// It waits a moment before it tries the next server.
    Backoff,
    Connecting(ConnectionId),
    Connected,
}

/// How far a client has got with its first request. `znode` is its own znode in the queue.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Step {
    /// The request is a single call.
    Call,
    Create,
    /// It lists the queue. If it doesn't know its znode, it has lost the answer to its `create`.
    List {
        znode: Option<Path>,
    },
    /// It sets a watch on the znode before its own.
    Watch {
        znode: Path,
        before: Path,
    },
    Wait {
        znode: Path,
        before: Path,
    },
    Work(Increment),
    /// It deletes its znode, and then answers the request.
    Release {
        znode: Path,
        outcome: Outcome,
    },
    /// It makes another call before its `get`.
    CatchUp(#[serde(skip)] Op),
    /// It has no request, and updates data that it has read.
    Refresh(#[serde(skip)] Op),
}

impl Client {
    pub(super) fn boot(config: &Config, id: NodeId, _: &mut Effects<'_, ZooKeeper>) -> Self {
        let server = config.server_after(id.number() - 1);
        Self {
            requests: VecDeque::new(),
            step: None,
            server,
            link: Link::Unused,
            connection: None,
            seen: 0,
            watches: BTreeSet::new(),
            held: SmallMap::new(),
            read: SmallMap::new(),
            events: 0,
            answers: 0,
            last_answer: None,
            calls: 0,
            is_calling: false,
        }
    }
}

impl Handler<'_, '_, ZooKeeper, Client> {
    /// Handles one input.
    pub(super) fn step(&mut self, input: Input<ZooKeeper>) {
        let has_server = matches!(self.state.link, Link::Connecting(_) | Link::Connected);
        let server = has_server.then_some(self.state.server);
        match input {
            Input::Request(request) => {
                self.fx.rule("client");
                self.state.requests.push_back(request);
            }
            Input::Message { message: Message::Counter(message), .. } => self.hear_counter(message),
            Input::Message { from, message } if Some(from) == server => self.hear_server(message),
            Input::Disconnected(_) | Input::Timer(Timer::Silence) if self.config.bugs.ignores_silence => {}
            Input::Disconnected(peer) if Some(peer) == server => self.lose_connection(),
            // These are about an earlier connection.
            Input::Message { .. } | Input::Disconnected(_) => {}
            Input::Timer(Timer::Heartbeat) => self.heartbeat(),
            Input::Timer(Timer::Silence) => {
                self.fx.rule("reconnect");
                self.fx.close(self.state.server);
                self.lose_connection();
            }
            Input::Timer(Timer::Reconnect) => self.connect(),
            Input::Timer(Timer::Work) => self.work(),
            Input::Timer(timer) => unreachable!("a client never sets the timer `{timer}`"),
        }
        self.start_requests();
        self.refresh();
        self.call();
    }
}
