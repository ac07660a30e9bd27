//! # Two clients that count in order, and a board
//!
//! Two clients send each other increasing numbers over channels that keep order, like TCP. They also send each number to
//! a board (a server), over channels that guarantee nothing. [`Protocol::channel`] declares the kind of channel for
//! each pair of nodes.
//!
//! What a FIFO channel guarantees:
//!
//! - Only the first message can be delivered. Messages are never reordered or duplicated.
//! - No message is lost from the middle. If one is lost, the connection closes in both directions. It also closes if
//!   one end crashes, or if a message is due while the link is cut. (If the cut heals in time, nothing happens.)
//! - Each end that still runs gets [`Input::Disconnected`], after the messages that are already on their way to it.
//! - Messages that it sends before that are lost without notice, like data written to a dead socket.
//! - Messages that it sends after that use a new connection. The other end gets them after its own `Disconnected`.
//! - An end can close the connection itself ([`Effects::close`]). A crash does that to all of a node's connections.
//! - A restarted node doesn't get messages that were sent to it before the crash. Messages that it had sent itself
//!   still arrive, followed by the close.
//!
//! So if a client gets 3 right after 1, without a `Disconnected` in between, the kernel has a bug. The search at the
//! end of this file looks for one.
//!
//! # Caveats
//!
//! - The clients don't resend lost messages. A real protocol has to: `Disconnected` says that the last messages could
//!   be lost, but not how many.
//! - An idle connection over a cut link only closes once one end sends something, because there's no keep-alive.

use quorum_kernel::{
    Action, Channel, Effects, Input, LabelText, LossReason, Members, NodeId, Protocol, Refusal, Step, Timing,
    TraceEvent, World,
};
use serde::Serialize;

use crate::{
    bench::{Bench, Never, c, crash, deliver, disconnect, drop, invoke, n, restart},
    search::{Search, crashes_during, is_plain},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Count {}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Request {
    Say,
    HangUp,
}

/// What a node has received since it booted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Heard {
    Number(u8),
    Disconnected,
}
use Heard::{Disconnected, Number};

/// The last number that the client sent. It's on disk, so that no number is sent twice.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Said(u8);

const BOARD: NodeId = n(1);

fn other(client: NodeId) -> NodeId {
    if client == c(1) { c(2) } else { c(1) }
}

impl Protocol for Count {
    type Config = ();
    type State = Vec<Heard>;
    type Disk = u8;
    type Write = Said;
    type Message = u8;
    type Timer = Never;
    type Request = Request;
    type Reply = Never;
    type Note = Never;

    const KINDS: &'static [&'static str] = &["Number"];

    fn members(_: &()) -> Members {
        Members { servers: 1, clients: 2 }
    }

    fn channel(_: &(), from: NodeId, to: NodeId) -> Channel {
        if from.is_client() && to.is_client() { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(said: &mut u8, Said(number): &Said) {
        *said = *number;
    }

    fn boot(_: &(), _: NodeId, _: &mut Effects<'_, Self>) -> Vec<Heard> {
        Vec::new()
    }

    fn step(_: &(), id: NodeId, heard: &mut Vec<Heard>, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(Request::Say) => {
                let number = fx.disk() + 1;
                fx.force(Said(number));
                fx.send(other(id), number);
                fx.send(BOARD, number);
            }
            // A client that closes the connection doesn't get `Disconnected`, so record it here.
            Input::Request(Request::HangUp) => {
                fx.close(other(id));
                heard.push(Disconnected);
            }
            Input::Message { message: number, .. } => heard.push(Number(number)),
            Input::Disconnected(_) => heard.push(Disconnected),
            Input::Timer(never) => match never {},
        }
    }
}

fn bench() -> Bench<Count> {
    Bench::new((), Timing::Asynchronous)
}

fn say(client: NodeId) -> Action<Count> {
    invoke(client, Request::Say)
}

fn hang_up(client: NodeId) -> Action<Count> {
    invoke(client, Request::HangUp)
}

/// `c1` has said 1, 2 and 3, and `c2` has said 1.
fn talking() -> Bench<Count> {
    let mut bench = bench();
    for client in [c(1), c(1), c(1), c(2)] {
        bench.act(say(client));
    }
    bench
}

#[test]
fn only_fifo_channels_keep_order() {
    let mut bench = talking();
    assert_eq!(bench.refused(deliver(c(1), c(2), 2)), Refusal::NotAtHead { from: c(1), to: c(2) });
    let twice = |to| Action::Duplicate { from: c(1), to, message: 1 };
    assert_eq!(bench.refused(twice(c(2))), Refusal::Fifo { from: c(1), to: c(2) });
    for number in 1..=3 {
        bench.act(deliver(c(1), c(2), number));
    }
    assert_eq!(bench.state(c(2)), &[Number(1), Number(2), Number(3)]);

    bench.act(twice(BOARD));
    for number in [3, 1, 2, 1] {
        bench.act(deliver(c(1), BOARD, number));
    }
    assert_eq!(bench.state(BOARD), &[Number(3), Number(1), Number(2), Number(1)]);
}

#[test]
fn a_drop_also_loses_later_messages_and_closes_both_ways() {
    let mut bench = talking();
    let happened = bench.act(drop(c(1), c(2), 2)).to_vec();
    let lost = |message, why| TraceEvent::Lost { from: c(1), to: c(2), message, why };
    let closed = |from, to| TraceEvent::Closed { from, to };
    let expected = [lost(2, LossReason::Dropped), lost(3, LossReason::Closed), closed(c(1), c(2)), closed(c(2), c(1))];
    assert_eq!(happened, expected);

    // Each end learns of the close after the messages that were already on their way.
    assert_eq!(bench.refused(disconnect(c(1), c(2))), Refusal::NotAtHead { from: c(1), to: c(2) });
    bench.act(deliver(c(1), c(2), 1));
    bench.act(disconnect(c(1), c(2)));
    assert_eq!(bench.state(c(2)), &[Number(1), Disconnected]);
    bench.act(deliver(c(2), c(1), 1));
    bench.act(disconnect(c(2), c(1)));
    assert_eq!(bench.state(c(1)), &[Number(1), Disconnected]);
    assert_eq!(bench.refused(disconnect(c(2), c(1))), Refusal::NotInFlight { from: c(2), to: c(1) });
    // The channel to the board isn't affected.
    assert_eq!(bench.between(c(1), BOARD), [1, 2, 3]);
}

#[test]
fn messages_are_lost_until_the_sender_knows_of_the_close() {
    let mut bench = talking();
    bench.act(drop(c(1), c(2), 1));
    let happened = bench.act(say(c(1)));
    assert!(happened.contains(&TraceEvent::Lost { from: c(1), to: c(2), message: 4, why: LossReason::Closed }));
    bench.act(deliver(c(2), c(1), 1));
    let happened = bench.act(say(c(1)));
    assert!(happened.contains(&TraceEvent::Lost { from: c(1), to: c(2), message: 5, why: LossReason::Closed }));

    // Once c1 knows, it uses a new connection, and c2 first learns that the old one closed.
    bench.act(disconnect(c(2), c(1)));
    bench.act(say(c(1)));
    assert_eq!(bench.between(c(1), c(2)), [6]);
    assert_eq!(bench.refused(deliver(c(1), c(2), 6)), Refusal::NotAtHead { from: c(1), to: c(2) });
    bench.act(disconnect(c(1), c(2)));
    bench.act(deliver(c(1), c(2), 6));
    assert_eq!(bench.state(c(2)), &[Disconnected, Number(6)]);
}

#[test]
fn a_crash_loses_messages_to_the_node_but_not_from_it() {
    let mut bench = talking();
    let happened = bench.act(crash(c(1))).to_vec();
    assert!(happened.contains(&TraceEvent::Lost { from: c(2), to: c(1), message: 1, why: LossReason::Down }));
    assert_eq!((bench.between(c(1), c(2)), bench.between(c(2), c(1))), (vec![1, 2, 3], vec![]));
    // The restarted node doesn't get old messages, and isn't told that the old connection closed.
    bench.act(restart(c(1)));
    assert_eq!(bench.refused(disconnect(c(2), c(1))), Refusal::NotInFlight { from: c(2), to: c(1) });
    bench.act(say(c(2)));
    assert!(bench.between(c(2), c(1)).is_empty(), "c2 does not know yet");

    // The restarted node can send at once. Its messages arrive after the old ones and the close.
    bench.act(say(c(1)));
    for number in 1..=3 {
        bench.act(deliver(c(1), c(2), number));
    }
    bench.act(disconnect(c(1), c(2)));
    bench.act(deliver(c(1), c(2), 4));
    assert_eq!(bench.state(c(2)), &[Number(1), Number(2), Number(3), Disconnected, Number(4)]);
    bench.act(say(c(2)));
    bench.act(deliver(c(2), c(1), 3));
    assert_eq!(bench.state(c(1)), &[Number(3)]);
}

#[test]
fn a_node_that_is_down_refuses_connections() {
    let mut bench = bench();
    bench.act(crash(c(2)));
    bench.act(disconnect(c(2), c(1)));
    bench.act(say(c(1)));
    assert!(bench.between(c(1), c(2)).is_empty());
    bench.act(disconnect(c(2), c(1)));
    assert_eq!(bench.state(c(1)), &[Disconnected, Disconnected]);
    bench.act(restart(c(2)));
    bench.act(say(c(1)));
    bench.act(deliver(c(1), c(2), 2));
    assert_eq!(bench.state(c(2)), &[Number(2)]);
}

#[test]
fn a_cut_loses_nothing_until_a_message_is_due_over_it() {
    let mut bench = talking();
    let cut = || Action::Cut { from: c(1), to: c(2) };
    bench.act(cut());
    assert_eq!(bench.refused(deliver(c(1), c(2), 1)), Refusal::LinkCut { from: c(1), to: c(2) });
    bench.act(Action::Heal { from: c(1), to: c(2) });
    bench.act(deliver(c(1), c(2), 1));

    bench.act(cut());
    let happened = bench.act(drop(c(1), c(2), 2));
    assert_eq!(happened[0], TraceEvent::Lost { from: c(1), to: c(2), message: 2, why: LossReason::Cut });
    // Over a cut link, the node notices the loss by a timeout.
    bench.act(disconnect(c(1), c(2)));
    assert_eq!(bench.state(c(2)), &[Number(1), Disconnected]);
}

#[test]
fn a_loss_on_a_closed_connection_does_not_affect_the_next_one() {
    let mut bench = talking();
    bench.act(drop(c(1), c(2), 3));
    bench.act(deliver(c(2), c(1), 1));
    bench.act(disconnect(c(2), c(1)));
    bench.act(say(c(1)));
    // On c1>c2 now: 1, 2, a close, 4.
    let happened = bench.act(drop(c(1), c(2), 2)).to_vec();
    assert_eq!(happened, [TraceEvent::Lost { from: c(1), to: c(2), message: 2, why: LossReason::Dropped }]);
    bench.act(deliver(c(1), c(2), 1));
    bench.act(disconnect(c(1), c(2)));
    bench.act(deliver(c(1), c(2), 4));
    assert_eq!(bench.state(c(2)), &[Number(1), Disconnected, Number(4)]);
    assert_eq!(bench.refused(disconnect(c(2), c(1))), Refusal::NotInFlight { from: c(2), to: c(1) });
}

#[test]
fn both_ends_can_be_down() {
    let mut bench = talking();
    bench.act(crash(c(1)));
    let happened = bench.act(crash(c(2))).to_vec();
    let lost = |message| TraceEvent::Lost { from: c(1), to: c(2), message, why: LossReason::Down };
    assert_eq!(happened[1..], [lost(1), lost(2), lost(3)]);
    bench.act(restart(c(1)));
    bench.act(restart(c(2)));
    bench.act(say(c(1)));
    bench.act(deliver(c(1), c(2), 4));
    assert_eq!(bench.state(c(2)), &[Number(4)]);
}

#[test]
fn after_hanging_up_a_client_gets_no_old_messages_and_can_send_at_once() {
    let mut bench = talking();
    let happened = bench.act(hang_up(c(2))).to_vec();
    let lost = |message| TraceEvent::Lost { from: c(1), to: c(2), message, why: LossReason::Closed };
    let closed = TraceEvent::Closed { from: c(2), to: c(1) };
    assert_eq!(happened[1..], [lost(1), lost(2), lost(3), closed]);
    // Its earlier message still arrives, then the close, and then messages on the new connection.
    bench.act(say(c(2)));
    bench.act(say(c(1)));
    assert!(bench.between(c(1), c(2)).is_empty(), "c1 does not know yet");
    bench.act(deliver(c(2), c(1), 1));
    bench.act(disconnect(c(2), c(1)));
    bench.act(deliver(c(2), c(1), 2));
    bench.act(say(c(1)));
    bench.act(deliver(c(1), c(2), 5));
    assert_eq!(bench.state(c(1)), &[Number(1), Disconnected, Number(2)]);
    assert_eq!(bench.state(c(2)), &[Disconnected, Number(5)]);
    assert_eq!(bench.refused(disconnect(c(1), c(2))), Refusal::NotInFlight { from: c(1), to: c(2) });
}

#[test]
fn hanging_up_a_closed_connection_does_not_affect_the_next_one() {
    let mut bench = talking();
    bench.act(hang_up(c(1)));
    bench.act(say(c(1)));
    // On c1>c2 now: 1, 2, 3, a close, 4. c2 hangs up before it has received any of them.
    let happened = bench.act(hang_up(c(2))).to_vec();
    let lost = |message| TraceEvent::Lost { from: c(1), to: c(2), message, why: LossReason::Closed };
    assert_eq!(happened[1..], [lost(1), lost(2), lost(3)]);
    let happened = bench.act(say(c(2)));
    assert!(happened.contains(&TraceEvent::Lost { from: c(2), to: c(1), message: 2, why: LossReason::Closed }));
    bench.act(disconnect(c(1), c(2)));
    bench.act(deliver(c(1), c(2), 4));
    assert_eq!(bench.state(c(2)), &[Disconnected, Disconnected, Number(4)]);
    assert_eq!(bench.refused(disconnect(c(2), c(1))), Refusal::NotInFlight { from: c(2), to: c(1) });
}

#[test]
fn hanging_up_on_a_node_that_is_down_has_no_effect() {
    let mut bench = bench();
    bench.act(crash(c(2)));
    bench.act(disconnect(c(2), c(1)));
    let happened = bench.act(hang_up(c(1))).to_vec();
    assert_eq!(happened.len(), 1, "{happened:?}");
    bench.act(restart(c(2)));
    bench.act(say(c(2)));
    bench.act(deliver(c(2), c(1), 1));
    assert_eq!(bench.state(c(1)), &[Disconnected, Disconnected, Number(1)]);
}

/// Whether numbers only increase, without gaps unless there's a `Disconnected` in between. (The first number after a
/// boot can have any value.)
fn in_order(heard: &[Heard]) -> bool {
    let mut last = 0;
    heard.iter().enumerate().all(|(at, item)| {
        let Number(number) = *item else { return true };
        let fits = if at > 0 && matches!(heard[at - 1], Number(_)) { number == last + 1 } else { number > last };
        last = number;
        fits
    })
}

/// Crashes within a step, and the numbers that clients can still send: `c1` sends up to three, and `c2` one.
fn says_and_crashes(world: &World<Count>) -> Vec<Action<Count>> {
    let may_say = |client: NodeId, most: u8| {
        let node = world.node(client);
        (node.state.is_some() && *node.disk < most).then(|| say(client))
    };
    crashes_during(world).into_iter().chain(may_say(c(1), 3)).chain(may_say(c(2), 1)).collect()
}

/// The same, and both clients can also hang up.
fn hang_ups_too(world: &World<Count>) -> Vec<Action<Count>> {
    let up = [c(1), c(2)].into_iter().filter(|client| world.node(*client).state.is_some());
    says_and_crashes(world).into_iter().chain(up.map(hang_up)).collect()
}

/// Searches all runs with up to two faults: crashes, crashes within a step, losses, cuts or hang-ups. Returns the
/// number of states if all numbers arrive in order.
fn in_order_throughout(also: fn(&World<Count>) -> Vec<Action<Count>>) -> Result<usize, Vec<Action<Count>>> {
    let faults = |action: &Action<Count>| match action {
        Action::Step(Step::Deliver { to: BOARD, .. }) | Action::Drop { to: BOARD, .. } => None,
        Action::Cut { from, to } if from.is_client() && to.is_client() => Some(1),
        Action::Crash { node, .. } if node.is_client() => Some(1),
        Action::CrashDuring { step, .. } if step.node().is_client() => Some(1),
        Action::Drop { .. } | Action::Step(Step::Invoke { request: Request::HangUp, .. }) => Some(1),
        Action::Step(Step::Restart(_)) | Action::Heal { .. } => Some(0),
        action => is_plain(action).then_some(0),
    };
    let holds = |world: &World<Count>, _: &[TraceEvent<Count>]| {
        [c(1), c(2)].iter().all(|client| world.node(*client).state.is_none_or(|heard| in_order(heard)))
    };
    Search { faults, budget: 2, also, holds }.run(bench().world)
}

#[test]
fn no_run_has_a_gap_without_a_close() {
    assert_eq!(in_order_throughout(says_and_crashes), Ok(5340));
    assert_eq!(in_order_throughout(hang_ups_too), Ok(7499));
    assert!(!in_order(&[Number(1), Number(3)]) && !in_order(&[Number(2), Disconnected, Number(1)]));
}
