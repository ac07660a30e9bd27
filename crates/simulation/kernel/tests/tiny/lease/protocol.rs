//! Types and handlers of the lease.

use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol};
use serde::Serialize;

use super::bench::{Never, n};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lease {}

/// How long a lease lasts, in ticks.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// The duration on the server.
    pub lease: u32,
    /// The duration on the client, which is shorter.
    pub hold: u32,
    /// How many clients there are.
    pub clients: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
pub enum Message {
    Ask,
    Grant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Timer {
    /// Runs as long as the lease.
    Lease,
    /// Runs between checking the clock and using the lease.
    Use,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Request {
    Ask,
    Use,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Note {
    Used,
}

/// The server's state: the client that has the lease. Clients don't use it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Lent(pub Option<NodeId>);

pub const SERVER: NodeId = n(1);

impl Protocol for Lease {
    type Config = Config;
    type State = Lent;
    type Disk = ();
    type Write = Never;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Never;
    type Note = Note;

    fn members(config: &Config) -> Members {
        Members { servers: 1, clients: config.clients }
    }

    fn write(_: &mut (), never: &Never) {
        match *never {}
    }

    fn boot(_: &Config, _: NodeId, _: &mut Effects<'_, Self>) -> Lent {
        Lent::default()
    }

    fn step(config: &Config, id: NodeId, lent: &mut Lent, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(Request::Ask) => fx.send(SERVER, Message::Ask),
            Input::Message { from, message: Message::Ask } => {
                if lent.0.is_none() {
                    lent.0 = Some(from);
                    fx.set_timer(Timer::Lease, config.lease..=config.lease);
                    fx.send(from, Message::Grant);
                }
            }
            Input::Message { message: Message::Grant, .. } => fx.set_timer(Timer::Lease, config.hold..=config.hold),
            // An expired timer stays set until it fires, so check that there's time left.
            Input::Request(Request::Use) => {
                if fx.ticks_left(&Timer::Lease).is_some_and(|left| left > 0) {
                    fx.set_timer(Timer::Use, 0..=0);
                }
            }
            Input::Timer(Timer::Use) => fx.note(Note::Used),
            // The client doesn't have to do anything, because its timer is no longer set.
            Input::Timer(Timer::Lease) if id == SERVER => lent.0 = None,
            Input::Timer(Timer::Lease) | Input::Disconnected(_) => {}
        }
    }
}
