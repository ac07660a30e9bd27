//! A protocol: a pure state machine that gets inputs and responds with effects.

use core::{fmt::Debug, hash::Hash, ops::RangeInclusive};

use serde::Serialize;

use crate::{Effects, Kind, Kinds, LabelText, NodeId};

/// The traits that states, messages and similar types need. Worlds are compared, sorted and hashed by searches, which
/// also share them between threads. The page shows values as they're serialized.
pub trait Value: Clone + Eq + Ord + Hash + Debug + Serialize + Send + Sync + 'static {}
impl<T: Clone + Eq + Ord + Hash + Debug + Serialize + Send + Sync + 'static> Value for T {}

/// A protocol as a pure state machine, without clocks, randomness or I/O. A handler gets an [`Input`] and responds
/// through [`Effects`].
///
/// The implementing type is only a marker (`enum Raft {}`). It has to derive a few traits, so that worlds can derive
/// them too.
pub trait Protocol: Copy + Eq + Ord + Hash + Debug + Send + Sync + 'static {
    /// The cluster's size, timeouts, and which variant runs: the correct one or a mutant.
    type Config: Clone + Debug + Send + Sync + 'static;
    /// A node's memory, which a crash erases.
    type State: Value;
    /// A node's disk, which survives a crash.
    type Disk: Value + Default;
    /// One change to the disk.
    type Write: Value;
    /// What nodes send each other.
    type Message: Value + Kinds;
    /// The timers that a node can set.
    type Timer: LabelText;
    /// What a client is asked to do.
    type Request: LabelText;
    /// A client's answer to a request. A client has to answer its requests in the order in which it received them.
    type Reply: Value;
    /// What a node reports to observers, such as properties and transcripts. Nodes never see notes.
    type Note: Value;

    /// The names of the message kinds, as in the paper.
    const KINDS: &'static [&'static str] = <Self::Message as Kinds>::KINDS;

    /// Whether clients can crash. Those that the lab provides for a learner's servers can't.
    const CLIENTS_CRASH: bool = true;

    /// The kind of a message: its index in [`Protocol::KINDS`], unless the kinds are only known at run time.
    fn kind(message: &Self::Message) -> Kind {
        Kind(message.kind() as u32)
    }

    /// The name of a kind.
    fn kind_name(kind: Kind) -> String {
        Self::KINDS[kind.0 as usize].to_owned()
    }

    /// The kind with this name, if there is one.
    fn kind_named(name: &str) -> Option<Kind> {
        (0..).zip(Self::KINDS).find(|(_, other)| **other == name).map(|(index, _)| Kind(index))
    }

    /// The cluster's servers and clients.
    fn members(config: &Self::Config) -> Members;

    /// What the channel between two nodes guarantees. It has to be the same in both directions.
    fn channel(_config: &Self::Config, _from: NodeId, _to: NodeId) -> Channel {
        Channel::Unordered
    }

    /// Whether a member is down at first. Use this for members that join later.
    fn starts_down(_config: &Self::Config, _id: NodeId) -> bool {
        false
    }

    /// Applies one write to the disk. The kernel calls this in the order of the writes.
    fn write(disk: &mut Self::Disk, write: &Self::Write);

    /// Starts a node from its disk, for the first time or after a crash, and returns its memory.
    fn boot(config: &Self::Config, id: NodeId, fx: &mut Effects<'_, Self>) -> Self::State;

    /// Handles one input.
    fn step(config: &Self::Config, id: NodeId, state: &mut Self::State, input: Input<Self>, fx: &mut Effects<'_, Self>);
}

/// One input for a node's handler.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input<P: Protocol> {
    /// A message arrived.
    Message {
        /// Its sender.
        from: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// A timer of this node expired. It's no longer set.
    Timer(P::Timer),
    /// This client received a request.
    Request(P::Request),
    /// The FIFO connection to a peer was lost. Everything that arrived before has already been handled.
    Disconnected(NodeId),
}

/// How many servers and clients take part: `n1` to `n{servers}`, `c1` to `c{clients}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Members {
    /// How many servers, at most 127.
    pub servers: u8,
    /// How many clients, at most 127.
    pub clients: u8,
}

impl Members {
    /// The number of members.
    pub fn count(self) -> usize {
        usize::from(self.servers) + usize::from(self.clients)
    }

    /// All members, servers first.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        self.server_ids().chain(self.client_ids())
    }

    /// The servers.
    pub fn server_ids(self) -> impl Iterator<Item = NodeId> {
        (1..=self.servers).map(NodeId::server)
    }

    /// The clients.
    pub fn client_ids(self) -> impl Iterator<Item = NodeId> {
        (1..=self.clients).map(NodeId::client)
    }

    /// Whether a member works together with the others: it's a server, or there are only clients.
    pub fn is_peer(self, id: NodeId) -> bool {
        self.servers == 0 || !id.is_client()
    }

    /// The members that work together, see [`Members::is_peer`].
    pub fn peers(self) -> impl Iterator<Item = NodeId> {
        self.iter().filter(move |id| self.is_peer(*id))
    }

    /// Whether two members have a link. Clients only have links to each other if they're peers.
    pub fn are_linked(self, a: NodeId, b: NodeId) -> bool {
        self.is_peer(a) || self.is_peer(b)
    }

    /// The index of a member in [`Members::iter`], or `None` if it isn't a member.
    pub fn index(self, id: NodeId) -> Option<usize> {
        let number = usize::from(id.number());
        if id.is_client() {
            (id.number() <= self.clients).then(|| usize::from(self.servers) + number - 1)
        } else {
            (id.number() <= self.servers).then(|| number - 1)
        }
    }

    /// The member at this index in [`Members::iter`].
    pub(crate) fn at(self, index: usize) -> NodeId {
        let servers = usize::from(self.servers);
        let number = |n: usize| u8::try_from(n + 1).expect("members are numbered within a byte");
        if index < servers { NodeId::server(number(index)) } else { NodeId::client(number(index - servers)) }
    }
}

/// What a channel between two nodes guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channel {
    /// Nothing. Messages can be dropped, duplicated or reordered.
    Unordered,
    /// Order, like a TCP connection. Only the first message can be delivered, and nothing is duplicated. If a message
    /// is lost, the connection closes in both directions ([`Input::Disconnected`]).
    Fifo,
}

/// How long a timer runs, as a range of ticks of the node's own clock. The driver or the search picks the exact time.
pub type After = RangeInclusive<u32>;
