//! A protocol: a pure state machine that gets inputs and responds with effects.

use core::{fmt::Debug, hash::Hash, ops::RangeInclusive, panic::Location};

use crate::{Kind, Kinds, LabelText, NamedRule, NodeId, Value, Vocabulary};

/// A protocol as a pure state machine, without randomness or I/O. A handler gets an [`Input`] and responds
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

    /// A protocol that reads its clock ([`Effects::now`]) names the clock here, with a timer that it never sets.
    const CLOCK: Option<Self::Timer> = None;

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

    /// A node's disk when the run starts, if the cluster is already set up. A wiped disk is always the default one.
    fn first_disk(_config: &Self::Config, _id: NodeId) -> Option<Self::Disk> {
        None
    }

    /// Applies one write to the disk. The kernel calls this in the order of the writes.
    fn write(disk: &mut Self::Disk, write: &Self::Write);

    /// Starts a node from its disk, for the first time or after a crash, and returns its memory.
    fn boot(config: &Self::Config, id: NodeId, fx: &mut Effects<'_, Self>) -> Self::State;

    /// Handles one input.
    fn step(config: &Self::Config, id: NodeId, state: &mut Self::State, input: Input<Self>, fx: &mut Effects<'_, Self>);
}

impl<P: Protocol> Vocabulary for P {
    type Write = P::Write;
    type Message = P::Message;
    type Timer = P::Timer;
    type Request = P::Request;
    type Reply = P::Reply;
    type Note = P::Note;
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
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
        NodeIds { members: self, indexes: 0..self.count() }
    }

    /// The servers.
    pub fn server_ids(self) -> impl Iterator<Item = NodeId> {
        NodeIds { members: self, indexes: 0..usize::from(self.servers) }
    }

    /// The clients.
    pub fn client_ids(self) -> impl Iterator<Item = NodeId> {
        NodeIds { members: self, indexes: usize::from(self.servers)..self.count() }
    }

    /// Whether a member works together with the others: it's a server, or there are only clients.
    pub fn is_peer(self, id: NodeId) -> bool {
        self.servers == 0 || !id.is_client()
    }

    /// The members that work together, see [`Members::is_peer`].
    pub fn peers(self) -> impl Iterator<Item = NodeId> {
        let count = if self.servers == 0 { self.clients } else { self.servers };
        NodeIds { members: self, indexes: 0..usize::from(count) }
    }

    /// All pairs of members, sorted by the first and then by the second. This includes each member with itself.
    pub fn pairs(self) -> Vec<(NodeId, NodeId)> {
        self.iter().flat_map(|from| self.iter().map(move |to| (from, to))).collect()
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
    #[inline]
    pub(crate) fn at(self, index: usize) -> NodeId {
        let servers = usize::from(self.servers);
        let number = |n: usize| u8::try_from(n + 1).expect("members are numbered within a byte");
        if index < servers { NodeId::server(number(index)) } else { NodeId::client(number(index - servers)) }
    }
}

/// The members at some indexes. Loops over members are everywhere, and a chain of two ranges would add much more code to each.
struct NodeIds {
    members: Members,
    indexes: core::ops::Range<usize>,
}

impl Iterator for NodeIds {
    type Item = NodeId;

    #[inline]
    fn next(&mut self) -> Option<NodeId> {
        Some(self.members.at(self.indexes.next()?))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.indexes.size_hint()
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

/// One effect of a step. Effects happen in the order in which the handler requested them, and a crash can happen
/// between any two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect<P: Vocabulary> {
    /// Sends a message.
    Send {
        /// The receiver. A node can't send messages to itself.
        to: NodeId,
        /// The content.
        message: P::Message,
    },
    /// Changes the disk.
    Write {
        /// The change.
        write: P::Write,
        /// Whether to wait until this write and all earlier ones are safe, like `fsync`. A crash can lose writes that
        /// aren't forced.
        forced: bool,
    },
    /// Sets a timer. If it's already set, it starts again.
    SetTimer {
        /// The timer.
        timer: P::Timer,
        /// How long it runs, in ticks of the node's clock.
        after: After,
    },
    /// Cancels a timer, if it's set.
    CancelTimer(P::Timer),
    /// Closes the FIFO connection to a peer. Messages from the peer that haven't arrived yet are lost. The peer still
    /// gets everything that this node has sent, and then [`Input::Disconnected`]. Later messages use a new connection.
    Close(NodeId),
    /// Answers the oldest open request. Only clients can do this.
    Reply(P::Reply),
    /// Reports something to observers.
    Note(P::Note),
}

/// What a handler runs on: a node or, if the protocol is embedded, the protocol around it.
pub(crate) trait Host<P: Protocol> {
    fn disk(&self) -> &P::Disk;
    fn ticks_left(&self, timer: &P::Timer) -> Option<u32>;
    fn push(&mut self, effect: Effect<P>);
    fn mark(&mut self, rule: Option<&'static str>, location: &'static Location<'static>);
}

/// Returns how many ticks of the node's own clock a timer has left, or `None` if it isn't set.
pub(crate) type TicksLeft<'a, P> = &'a dyn Fn(&<P as Protocol>::Timer) -> Option<u32>;

/// Lets a handler read its disk and request effects.
///
/// A write can be read back at once through [`Effects::disk`], like data in the operating system's page cache.
pub struct Effects<'a, P: Protocol> {
    host: &'a mut (dyn Host<P> + 'a),
    /// Whether the host wants marks. Runs and searches don't, so all that they pay for them is this check.
    is_marked: bool,
    /// Whether [`Effects::as_one_rule`] is running.
    is_one_rule: bool,
}

impl<'a, P: Protocol> Effects<'a, P> {
    pub(crate) fn new(host: &'a mut (dyn Host<P> + 'a), is_marked: bool) -> Self {
        Self { host, is_marked, is_one_rule: false }
    }

    #[track_caller]
    fn mark(&mut self) {
        if self.is_marked {
            self.host.mark(None, Location::caller());
        }
    }

    /// Says which of the protocol's [rules](crate::Inspect::RULES) the handler follows from here on.
    #[track_caller]
    pub fn rule(&mut self, id: &'static str) {
        self.named_rule(NamedRule::here(id));
    }

    /// The same for a rule that was named in code without effects, such as a replicated state machine.
    pub fn named_rule(&mut self, NamedRule { id, location }: NamedRule) {
        if self.is_marked && !self.is_one_rule {
            self.host.mark(Some(id), location);
        }
    }

    /// Follows the rule `id` in `run`, and ignores the rules that `run` names. Use this for a protocol that's embedded,
    /// and has a sheet of its own.
    #[track_caller]
    pub fn as_one_rule<R>(&mut self, id: &'static str, run: impl FnOnce(&mut Self) -> R) -> R {
        self.rule(id);
        let was_one_rule = core::mem::replace(&mut self.is_one_rule, true);
        let result = run(self);
        self.is_one_rule = was_one_rule;
        result
    }

    /// The disk as this process sees it, including writes that aren't forced.
    pub fn disk(&self) -> &P::Disk {
        self.host.disk()
    }

    /// Changes the disk, and waits until this write and all earlier ones are safe.
    #[track_caller]
    pub fn force(&mut self, write: P::Write) {
        self.mark();
        self.host.push(Effect::Write { write, forced: true });
    }

    /// Changes the disk without waiting. A crash can lose this write, together with all unforced writes after it.
    #[track_caller]
    pub fn write(&mut self, write: P::Write) {
        self.mark();
        self.host.push(Effect::Write { write, forced: false });
    }

    /// Sends a message to another node.
    #[track_caller]
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.mark();
        self.host.push(Effect::Send { to, message });
    }

    /// Sets a timer for a range of ticks of this node's own clock. If it's already set, it starts again.
    ///
    /// # Panics
    /// If the range is empty.
    pub fn set_timer(&mut self, timer: P::Timer, after: After) {
        assert!(after.start() <= after.end(), "a timer's range must not be empty: {after:?}");
        self.host.push(Effect::SetTimer { timer, after });
    }

    /// Cancels a timer, if it's set.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.host.push(Effect::CancelTimer(timer));
    }

    /// Closes the FIFO connection to a peer, for example because this node gives up on it. This node doesn't get
    /// [`Input::Disconnected`] for a connection that it closed itself, unless the connection had already been lost.
    pub fn close(&mut self, peer: NodeId) {
        self.host.push(Effect::Close(peer));
    }

    /// Answers this client's oldest open request.
    pub fn reply(&mut self, reply: P::Reply) {
        self.host.push(Effect::Reply(reply));
    }

    /// Reports something to observers, such as properties and transcripts.
    pub fn note(&mut self, note: P::Note) {
        self.host.push(Effect::Note(note));
    }

    /// How many ticks of this node's own clock a timer had left when the step began. `None` if it wasn't set, and 0 if
    /// it has expired and is about to fire.
    ///
    /// If the timer was set for a range, this is the longest time that it can still run, because a node can't know when
    /// exactly its timer fires. In an asynchronous world without a driver's clock, it's always `u32::MAX`, because
    /// nothing measures time there.
    pub fn ticks_left(&self, timer: &P::Timer) -> Option<u32> {
        self.host.ticks_left(timer)
    }

    /// This node's clock, in ticks since the run began, with its drift and its jumps. It keeps running while the node
    /// is down. In a search, time isn't part of the state, so the clock stays where it was at the start.
    ///
    /// # Panics
    /// If the protocol has no [`Protocol::CLOCK`].
    pub fn now(&self) -> u32 {
        self.host.ticks_left(&P::CLOCK.expect("the protocol names its clock")).unwrap_or(0)
    }

    /// Runs an embedded protocol on its part of the disk. `parts` turns its messages, writes and timers into this
    /// protocol's. Each of its replies and notes is passed to `output` at once. So the effects that `output` requests
    /// come at that point in the order, and it sees the disk as it is at that moment.
    pub fn embed<Q: Protocol, R>(
        &mut self,
        parts: &Embedding<P, Q>,
        run: impl FnOnce(&mut Effects<'_, Q>) -> R,
        output: impl FnMut(Output<Q>, &mut Self),
    ) -> R {
        let Self { is_marked, is_one_rule, .. } = *self;
        run(&mut Effects { host: &mut EmbeddedHost { outer: self, parts, output }, is_marked, is_one_rule })
    }
}

/// How a protocol `Q` is embedded in a protocol `P`.
pub struct Embedding<P: Protocol, Q: Protocol> {
    /// `Q`'s part of the disk. `P`'s own writes must not change it while `Q` runs.
    pub disk: fn(&P::Disk) -> &Q::Disk,
    /// Turns a write of `Q` into one of `P`.
    pub write: fn(Q::Write) -> P::Write,
    /// Turns a message of `Q` into one of `P`.
    pub message: fn(Q::Message) -> P::Message,
    /// Turns a timer of `Q` into one of `P`.
    pub timer: fn(Q::Timer) -> P::Timer,
}

/// What an embedded protocol passes to the protocol around it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output<Q: Protocol> {
    /// A reply to a request.
    Reply(Q::Reply),
    /// A note for observers.
    Note(Q::Note),
}

/// Runs an embedded protocol: turns its effects into effects of the protocol around it.
struct EmbeddedHost<'g, 'a, P: Protocol, Q: Protocol, F> {
    outer: &'g mut Effects<'a, P>,
    parts: &'g Embedding<P, Q>,
    output: F,
}

impl<'a, P: Protocol, Q: Protocol, F: FnMut(Output<Q>, &mut Effects<'a, P>)> Host<Q> for EmbeddedHost<'_, 'a, P, Q, F> {
    fn disk(&self) -> &Q::Disk {
        (self.parts.disk)(self.outer.disk())
    }

    fn ticks_left(&self, timer: &Q::Timer) -> Option<u32> {
        self.outer.ticks_left(&(self.parts.timer)(timer.clone()))
    }

    fn push(&mut self, effect: Effect<Q>) {
        let Self { outer, parts, output } = self;
        match effect {
            // These have their marks already.
            Effect::Send { to, message } => outer.host.push(Effect::Send { to, message: (parts.message)(message) }),
            Effect::Write { write, forced } => outer.host.push(Effect::Write { write: (parts.write)(write), forced }),
            Effect::SetTimer { timer, after } => outer.set_timer((parts.timer)(timer), after),
            Effect::CancelTimer(timer) => outer.cancel_timer((parts.timer)(timer)),
            Effect::Close(peer) => outer.close(peer),
            Effect::Reply(reply) => output(Output::Reply(reply), outer),
            Effect::Note(note) => output(Output::Note(note), outer),
        }
    }

    fn mark(&mut self, rule: Option<&'static str>, location: &'static Location<'static>) {
        self.outer.host.mark(rule, location);
    }
}
