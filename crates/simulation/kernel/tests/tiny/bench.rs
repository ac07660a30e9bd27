//! A test bench for the tiny protocols: a world, a trace, and short names for actions.

use core::{
    fmt::{self, Display},
    str::FromStr,
};

use quorum_kernel::{Action, NodeId, Protocol, Refusal, Step, Timing, Trace, TraceEvent, World};
use serde::Serialize;

/// A type without values, for things that a protocol doesn't have, such as timers or notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Never {}

impl Display for Never {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

impl FromStr for Never {
    type Err = ();
    fn from_str(_: &str) -> Result<Self, ()> {
        Err(())
    }
}

/// The server with this number.
pub const fn n(number: u8) -> NodeId {
    NodeId::server(number)
}

/// The client with this number.
pub const fn c(number: u8) -> NodeId {
    NodeId::client(number)
}

pub fn deliver<P: Protocol>(from: NodeId, to: NodeId, message: P::Message) -> Action<P> {
    Action::Step(Step::Deliver { from, to, message })
}

pub fn drop<P: Protocol>(from: NodeId, to: NodeId, message: P::Message) -> Action<P> {
    Action::Drop { from, to, message }
}

pub fn disconnect<P: Protocol>(from: NodeId, to: NodeId) -> Action<P> {
    Action::Step(Step::Disconnect { from, to })
}

pub fn fire<P: Protocol>(node: NodeId, timer: P::Timer) -> Action<P> {
    Action::Step(Step::Fire { node, timer })
}

pub fn invoke<P: Protocol>(client: NodeId, request: P::Request) -> Action<P> {
    Action::Step(Step::Invoke { client, request })
}

pub fn restart<P: Protocol>(node: NodeId) -> Action<P> {
    Action::Step(Step::Restart(node))
}

/// A crash that loses all writes that were not forced.
pub fn crash<P: Protocol>(node: NodeId) -> Action<P> {
    Action::Crash { node, keep: 0 }
}

/// A world under test.
#[derive(Clone)]
pub struct Bench<P: Protocol> {
    pub world: World<P>,
    pub trace: Trace<P>,
}

impl<P: Protocol> Bench<P> {
    /// Starts a cluster with this configuration.
    pub fn new(config: P::Config, timing: Timing) -> Self {
        let mut bench = Self { world: World::new(config, timing), trace: Trace::default() };
        bench.world.start(&mut bench.trace);
        bench
    }

    /// Applies an action that has to be possible, and returns what happened.
    pub fn act(&mut self, action: Action<P>) -> &[TraceEvent<P>] {
        if let Err(refusal) = self.world.apply(&action, &mut self.trace) {
            panic!("{action:?} was rejected: {refusal}");
        }
        &self.trace.happened
    }

    /// Tries an action that has to be rejected, and returns the reason.
    pub fn refused(&mut self, action: Action<P>) -> Refusal {
        match self.world.apply(&action, &mut self.trace) {
            Ok(()) => panic!("{action:?} should have been rejected"),
            Err(refusal) => refusal,
        }
    }

    /// The state of a running node.
    pub fn state(&self, id: NodeId) -> &P::State {
        self.world.node(id).state.expect("the node is running")
    }

    /// A node's disk, including unforced writes.
    pub fn disk(&self, id: NodeId) -> &P::Disk {
        self.world.node(id).disk
    }

    /// The messages in flight from one member to another.
    pub fn between(&self, from: NodeId, to: NodeId) -> Vec<P::Message> {
        let on_link = self.world.in_flight().filter(|flight| (flight.from, flight.to) == (from, to));
        on_link.map(|flight| flight.message.clone()).collect()
    }
}
