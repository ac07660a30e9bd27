//! # A roll call with a latecomer
//!
//! Every node greets all others when it boots, and answers a greeting from a node that it hasn't met yet. Each node
//! keeps a list of the nodes that it has met.
//!
//! A cluster's size is fixed when its world is created. A member that joins later is part of the world from the start,
//! but it's down ([`Protocol::starts_down`]). Nothing else is special about it. Messages to it wait, and are lost if
//! they're due while it's down. Its first start is a restart from an empty disk. Over FIFO channels, a node that greets
//! it learns at once that there's no connection.
//!
//! # Caveats
//!
//! - Nodes don't repeat greetings. If one is lost, the nodes don't meet until the next boot.

use std::collections::BTreeSet;

use quorum_kernel::{
    Action, Channel, Effects, Input, Kinds, LossReason, Members, NodeId, Protocol, Refusal, Status, Timing, TraceEvent,
};
use serde::Serialize;

use crate::bench::{Bench, Never, crash, deliver, disconnect, drop, n, restart};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RollCall {}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
pub struct Hello;

const LATECOMER: NodeId = n(3);

impl Protocol for RollCall {
    /// The kind of all channels.
    type Config = Channel;
    type State = BTreeSet<NodeId>;
    type Disk = ();
    type Write = Never;
    type Message = Hello;
    type Timer = Never;
    type Request = Never;
    type Reply = Never;
    type Note = Never;

    fn members(_: &Channel) -> Members {
        Members { servers: 3, clients: 0 }
    }

    fn channel(config: &Channel, _: NodeId, _: NodeId) -> Channel {
        *config
    }

    fn starts_down(_: &Channel, id: NodeId) -> bool {
        id == LATECOMER
    }

    fn write(_: &mut (), never: &Never) {
        match *never {}
    }

    fn boot(config: &Channel, id: NodeId, fx: &mut Effects<'_, Self>) -> BTreeSet<NodeId> {
        for peer in Self::members(config).iter().filter(|peer| *peer != id) {
            fx.send(peer, Hello);
        }
        BTreeSet::new()
    }

    fn step(_: &Channel, _: NodeId, met: &mut BTreeSet<NodeId>, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Message { from, message: Hello } => {
                if met.insert(from) {
                    fx.send(from, Hello);
                }
            }
            Input::Timer(never) | Input::Request(never) => match never {},
            Input::Disconnected(_) => {}
        }
    }
}

fn bench() -> Bench<RollCall> {
    Bench::new(Channel::Unordered, Timing::Asynchronous)
}

#[test]
fn a_latecomer_is_a_member_that_is_down() {
    let mut bench = bench();
    assert_eq!(bench.world.node(n(1)).status, Status::Up);
    assert_eq!(bench.world.node(LATECOMER).status, Status::Down);
    assert!(bench.world.node(LATECOMER).state.is_none());
    assert_eq!(bench.refused(crash(LATECOMER)), Refusal::Down(LATECOMER));
    assert_eq!(bench.refused(Action::Pause(LATECOMER)), Refusal::Down(LATECOMER));
    assert_eq!(bench.refused(restart(n(4))), Refusal::NoSuchNode(n(4)));
}

#[test]
fn messages_wait_for_the_latecomer_or_are_lost_when_due() {
    let mut bench = bench();
    assert_eq!(bench.refused(deliver(n(1), LATECOMER, Hello)), Refusal::Down(LATECOMER));
    let happened = bench.act(drop(n(1), LATECOMER, Hello)).to_vec();
    assert_eq!(happened, [TraceEvent::Lost { from: n(1), to: LATECOMER, message: Hello, why: LossReason::Down }]);
    // The other message isn't due yet, and arrives once the node runs.
    bench.act(restart(LATECOMER));
    bench.act(deliver(n(2), LATECOMER, Hello));
    assert_eq!(bench.state(LATECOMER), &BTreeSet::from([n(2)]));
}

#[test]
fn members_that_start_together_get_each_others_first_messages() {
    // The first messages go to nodes that are already up, even if those boot later.
    let mut bench = Bench::<RollCall>::new(Channel::Fifo, Timing::Asynchronous);
    bench.act(deliver(n(1), n(2), Hello));
    bench.act(deliver(n(2), n(1), Hello));
    assert!(bench.state(n(1)).contains(&n(2)) && bench.state(n(2)).contains(&n(1)));
    // A member that's down doesn't accept connections.
    assert!(bench.between(n(1), LATECOMER).is_empty());
    bench.act(disconnect(LATECOMER, n(1)));
    bench.act(restart(LATECOMER));
    bench.act(deliver(LATECOMER, n(1), Hello));
    assert!(bench.state(n(1)).contains(&LATECOMER));
}
