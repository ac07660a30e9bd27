//! The state of a whole cluster: its nodes, their disks, the network between them, and the time left.

use std::sync::Arc;

use crate::{
    Bounds, Channel, Clock, Effect, Effects, Input, Mark, NodeId, Protocol, Timing,
    network::{InFlight, Network, Packet},
    protocol::{Host, Members, TicksLeft},
    timing::Countdown,
};

/// Everything that a run depends on. Equal worlds have the same possible futures.
///
/// Clones are cheap, because they share nodes and links until one of them changes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct World<P: Protocol> {
    pub(crate) cluster: Cluster<P>,
    pub(crate) nodes: Vec<Arc<Node<P>>>,
    pub(crate) network: Network<P::Message>,
    pub(crate) timing: Timing,
}

/// The parts of a world that never change. They don't count for equality, because only worlds of the same cluster are
/// compared.
#[derive(Clone, Debug)]
pub(crate) struct Cluster<P: Protocol> {
    pub config: Arc<P::Config>,
    pub members: Members,
    /// See [`World::stop_clocks`].
    pub clocks: Option<Arc<[u32]>>,
}

impl<P: Protocol> PartialEq for Cluster<P> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
impl<P: Protocol> Eq for Cluster<P> {}
impl<P: Protocol> PartialOrd for Cluster<P> {
    fn partial_cmp(&self, other: &Self) -> Option<core::cmp::Ordering> {
        Some(self.cmp(other))
    }
}
impl<P: Protocol> Ord for Cluster<P> {
    fn cmp(&self, _: &Self) -> core::cmp::Ordering {
        core::cmp::Ordering::Equal
    }
}
impl<P: Protocol> core::hash::Hash for Cluster<P> {
    fn hash<H: core::hash::Hasher>(&self, _: &mut H) {}
}

/// Whether a node runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// It runs.
    Up,
    /// Its process is paused, but its clock keeps running.
    Paused {
        /// Ticks until it has to resume. `None` if pauses aren't bounded.
        left: Option<u32>,
    },
    /// It isn't running, because it crashed or hasn't started yet.
    Down,
}

/// One member: its status, memory, disk and timers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Node<P: Protocol> {
    pub(crate) status: Status,
    /// `None` while the node is down.
    pub(crate) state: Option<Arc<P::State>>,
    pub(crate) drive: Drive<P>,
    /// Sorted by timer. There's no countdown in an asynchronous world, because time isn't part of its state.
    pub(crate) timers: Vec<(P::Timer, Option<Countdown>)>,
    /// Ticks since the clock last slipped, up to the bound on drift. 0 if clocks don't drift.
    pub(crate) ticks_since_slip: u32,
    /// Whether the node resumed in the current tick. Only used if pauses are bounded.
    pub(crate) just_resumed: bool,
}

impl<P: Protocol> Node<P> {
    /// Whether a timer has expired.
    pub(crate) fn timer_due(&self) -> bool {
        self.timers.iter().any(|(_, countdown)| countdown.as_ref().is_some_and(|countdown| countdown.left == 0))
    }

    /// How many of its writes a crash can lose.
    pub(crate) fn unforced_writes(&self) -> usize {
        self.drive.unforced.as_ref().map_or(0, |unforced| unforced.writes.len())
    }

    /// Runs the handler for an input, or boots the node if there is none. The effects are added to `out`, and the
    /// writes are applied to the drive at once.
    pub(crate) fn handle(
        &mut self,
        Cluster { config, members, clocks }: &Cluster<P>,
        id: NodeId,
        input: Option<Input<P>>,
        clock: Option<Clock<'_, P>>,
        out: &mut Vec<Effect<P>>,
        marks: Option<&mut Vec<Mark>>,
    ) {
        let Self { state, drive, timers, .. } = self;
        let world_clock = |timer: &P::Timer| {
            if P::CLOCK.as_ref() == Some(timer) {
                return Some(clocks.as_ref()?[members.index(id)?]);
            }
            let at = timers.binary_search_by(|(other, _)| other.cmp(timer)).ok()?;
            Some(timers[at].1.as_ref().map_or(u32::MAX, |countdown| countdown.left))
        };
        let driver_clock = clock.map(|clock| move |timer: &P::Timer| clock(id, timer));
        let clock = driver_clock.as_ref().map_or(&world_clock as TicksLeft<'_, P>, |clock| clock);
        let is_marked = marks.is_some();
        let mut host = NodeHost { drive, clock, out, marks };
        let mut fx = Effects::new(&mut host, is_marked);
        match input {
            None => *state = Some(Arc::new(P::boot(config, id, &mut fx))),
            Some(input) => {
                let state = state.as_mut().expect("a node that is up has a state");
                P::step(config, id, Arc::make_mut(state), input, &mut fx);
            }
        }
    }
}

/// A disk, and the writes to it that a crash can lose.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Drive<P: Protocol> {
    /// The disk as the process sees it, with all writes.
    pub disk: Arc<P::Disk>,
    /// `None` if all writes have been forced.
    pub unforced: Option<UnforcedWrites<P>>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct UnforcedWrites<P: Protocol> {
    /// The disk without the unforced writes.
    pub durable: Arc<P::Disk>,
    /// The unforced writes, in order.
    pub writes: Vec<P::Write>,
}

impl<P: Protocol> Drive<P> {
    /// Applies one write.
    pub fn write(&mut self, write: &P::Write, forced: bool) {
        if forced {
            // A forced write also forces all earlier ones.
            self.unforced = None;
        } else {
            let unforced =
                self.unforced.get_or_insert_with(|| UnforcedWrites { durable: self.disk.clone(), writes: Vec::new() });
            unforced.writes.push(write.clone());
        }
        P::write(Arc::make_mut(&mut self.disk), write);
    }

    /// Loses all unforced writes except the first `keep`, and returns how many were lost.
    pub fn lose(&mut self, keep: usize) -> usize {
        let Some(unforced) = self.unforced.take() else { return 0 };
        self.disk = unforced.durable;
        unforced.writes.iter().take(keep).for_each(|write| P::write(Arc::make_mut(&mut self.disk), write));
        unforced.writes.len().saturating_sub(keep)
    }
}

/// A node, for observers.
#[derive(Debug)]
pub struct NodeRef<'a, P: Protocol> {
    /// Its name.
    pub id: NodeId,
    /// Whether it runs.
    pub status: Status,
    /// Its memory, or `None` while it's down.
    pub state: Option<&'a P::State>,
    /// Its disk. While the node runs, this includes unforced writes.
    pub disk: &'a P::Disk,
    /// How many of its writes a crash can lose.
    pub unforced_writes: usize,
}

impl<P: Protocol> World<P> {
    /// Creates a world in which no node has started yet. [`World::start`] starts it.
    pub fn new(config: P::Config, timing: Timing) -> Self {
        let members = P::members(&config);
        // Clocks can slip right at the start of a run, so `ticks_since_slip` starts at the bound.
        let drift = if let Timing::Bounded(Bounds { drift, .. }) = timing { drift } else { None };
        for (from, to) in members.pairs() {
            let channel = |from, to| P::channel(&config, from, to);
            assert!(channel(from, to) == channel(to, from), "a channel is the same both ways: {from}, {to}");
        }
        let node = Arc::new(Node {
            status: Status::Down,
            state: None,
            drive: Drive { disk: Arc::new(P::Disk::default()), unforced: None },
            timers: Vec::new(),
            ticks_since_slip: drift.unwrap_or(0),
            just_resumed: false,
        });
        let mut nodes = vec![node; members.count()];
        for (id, node) in members.iter().zip(&mut nodes) {
            if let Some(disk) = P::first_disk(&config, id) {
                Arc::make_mut(node).drive.disk = Arc::new(disk);
            }
        }
        let cluster = Cluster { config: Arc::new(config), members, clocks: None };
        Self { cluster, nodes, network: Network::new(members), timing }
    }

    /// Sets the time that each node reads with [`Effects::now`] when no driver keeps the time. It's 0 at first. A search
    /// that continues a run uses this, so that clocks don't jump back.
    pub fn stop_clocks(&mut self, time: &dyn Fn(NodeId) -> u32) {
        self.cluster.clocks = P::CLOCK.map(|_| self.members().iter().map(time).collect());
    }

    /// The cluster's configuration.
    pub fn config(&self) -> &P::Config {
        &self.cluster.config
    }

    /// The cluster's servers and clients.
    pub fn members(&self) -> Members {
        self.cluster.members
    }

    /// What this world guarantees about time.
    pub fn timing(&self) -> Timing {
        self.timing
    }

    /// Returns a member.
    ///
    /// # Panics
    /// If `id` isn't a member. Check names that people typed with [`Members::index`] first.
    pub fn node(&self, id: NodeId) -> NodeRef<'_, P> {
        let index = self.members().index(id).unwrap_or_else(|| panic!("{id} is not a member of this cluster"));
        self.node_at(id, index)
    }

    fn node_at(&self, id: NodeId, index: usize) -> NodeRef<'_, P> {
        let node = &self.nodes[index];
        NodeRef {
            id,
            status: node.status,
            state: node.state.as_deref(),
            disk: &node.drive.disk,
            unforced_writes: node.unforced_writes(),
        }
    }

    /// All members, servers first.
    pub fn nodes(&self) -> impl Iterator<Item = NodeRef<'_, P>> {
        self.members().iter().enumerate().map(|(index, id)| self.node_at(id, index))
    }

    /// The servers.
    pub fn servers(&self) -> impl Iterator<Item = NodeRef<'_, P>> {
        self.nodes().take(usize::from(self.members().servers))
    }

    /// The timers that a node has set.
    pub fn timers(&self, id: NodeId) -> impl Iterator<Item = &P::Timer> {
        let index = self.members().index(id);
        index.into_iter().flat_map(|index| self.nodes[index].timers.iter().map(|(timer, _)| timer))
    }

    /// How many ticks of its node's clock a timer has left. `None` if it isn't set, or if time isn't bounded.
    pub fn ticks_left(&self, id: NodeId, timer: &P::Timer) -> Option<u32> {
        let node = &self.nodes[self.members().index(id)?];
        node.timers.iter().find(|(other, _)| other == timer)?.1.as_ref().map(|countdown| countdown.left)
    }

    /// Every message in flight, in a fixed order.
    pub fn in_flight(&self) -> impl Iterator<Item = InFlight<'_, P::Message>> {
        let members = self.members();
        self.network.iter().flat_map(move |(from, to, link)| {
            link.flights.iter().filter_map(move |flight| match &flight.packet {
                Packet::Message(message) => {
                    Some(InFlight { from: members.at(from), to: members.at(to), message, left: flight.left })
                }
                Packet::Closed => None,
            })
        })
    }

    /// Whether the link from one member to another is cut in this direction.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        match (self.members().index(from), self.members().index(to)) {
            (Some(from), Some(to)) => self.network.link(from, to).cut,
            _ => false,
        }
    }

    /// What the channel between two members guarantees.
    pub fn channel(&self, from: NodeId, to: NodeId) -> Channel {
        P::channel(self.config(), from, to)
    }
}

/// Runs a node's handler. Writes are applied to the drive at once, so that the handler can read them back. All effects
/// are collected, and performed when the handler is done.
struct NodeHost<'a, P: Protocol> {
    drive: &'a mut Drive<P>,
    clock: TicksLeft<'a, P>,
    out: &'a mut Vec<Effect<P>>,
    marks: Option<&'a mut Vec<Mark>>,
}

impl<P: Protocol> Host<P> for NodeHost<'_, P> {
    fn disk(&self) -> &P::Disk {
        &self.drive.disk
    }

    fn ticks_left(&self, timer: &P::Timer) -> Option<u32> {
        (self.clock)(timer)
    }

    fn push(&mut self, effect: Effect<P>) {
        if let Effect::Write { write, forced } = self.out.push_mut(effect) {
            self.drive.write(write, *forced);
        }
    }

    fn mark(&mut self, rule: Option<&'static str>, location: &'static core::panic::Location<'static>) {
        if let Some(marks) = &mut self.marks {
            marks.push(Mark { effects_before: self.out.len(), rule, location });
        }
    }
}
