//! # A voter that has to log its vote before it sends it
//!
//! Two candidates ask one voter for its vote. The voter can only vote once, for the candidate that asks first, and must
//! not forget its vote in a crash. So it writes the vote to its disk, and then sends it. The order matters. A voter
//! that sends first and writes second does the same two things in one step, so as long as steps are atomic, no run
//! shows the difference. But the machine can fail between the two effects. Then the vote is on its way, and the voter
//! doesn't remember it.
//!
//! That's why a crash in this kernel can happen after the first `k` effects of a step, for every `k`
//! ([`Action::CrashDuring`]). The effects before the crash are real: sent messages are in flight, and forced writes are
//! safe. The effects after it never happen, and the state that the handler computed is lost.
//!
//! The tests show that crashes within steps reveal the bug, that nothing else does, and that the correct order is safe.
//!
//! # Caveats
//!
//! - Candidates only ask when they boot, so a lost vote stays lost. That's enough to show the bug.
//!
//! A single voter is a single point of failure. For quorums, see `crates/protocols`.

use quorum_kernel::{
    Action, Channel, Effect, Effects, Input, Kinds, Members, NodeId, Protocol, Refusal, Status, Step, Timing,
    TraceEvent, World,
};
use serde::Serialize;

use crate::{
    bench::{Bench, Never, crash, deliver, n, restart},
    search::{Search, crashes_during, is_plain},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Ballot {}

/// The order in which the voter writes and sends its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    WriteThenSend,
    /// The mutant.
    SendThenWrite,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
pub enum Message {
    Ask,
    Vote,
}

/// Stores the voter's vote.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Voted(NodeId);

/// Whether a candidate was elected. The voter doesn't use this.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Elected(bool);

const VOTER: NodeId = n(1);

impl Protocol for Ballot {
    type Config = Order;
    type State = Elected;
    type Disk = Option<NodeId>;
    type Write = Voted;
    type Message = Message;
    type Timer = Never;
    type Request = Never;
    type Reply = Never;
    type Note = Never;

    fn members(_: &Order) -> Members {
        Members { servers: 3, clients: 0 }
    }

    fn write(disk: &mut Option<NodeId>, Voted(candidate): &Voted) {
        *disk = Some(*candidate);
    }

    fn boot(_: &Order, id: NodeId, fx: &mut Effects<'_, Self>) -> Elected {
        if id != VOTER {
            fx.send(VOTER, Message::Ask);
        }
        Elected(false)
    }

    fn step(order: &Order, _: NodeId, Elected(elected): &mut Elected, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Message { from, message: Message::Ask } => {
                if fx.disk().is_some_and(|voted_for| voted_for != from) {
                    return;
                }
                match order {
                    Order::WriteThenSend => {
                        fx.force(Voted(from));
                        fx.send(from, Message::Vote);
                    }
                    Order::SendThenWrite => {
                        fx.send(from, Message::Vote);
                        fx.force(Voted(from));
                    }
                }
            }
            Input::Message { message: Message::Vote, .. } => *elected = true,
            // These never happen. `Disconnected` is only for FIFO channels, which this protocol doesn't have.
            Input::Timer(never) | Input::Request(never) => match never {},
            Input::Disconnected(_) => {}
        }
    }
}

fn bench(order: Order) -> Bench<Ballot> {
    Bench::new(order, Timing::Asynchronous)
}

/// Searches all runs in which the voter crashes at most once. No two candidates can be elected.
fn search(order: Order, also: fn(&World<Ballot>) -> Vec<Action<Ballot>>) -> Result<usize, Vec<Action<Ballot>>> {
    let at_most_one = |world: &World<Ballot>, _: &[TraceEvent<Ballot>]| {
        world.servers().filter(|node| node.state == Some(&Elected(true))).count() <= 1
    };
    let faults = |action: &Action<Ballot>| match action {
        Action::Crash { node: VOTER, .. } => Some(1),
        Action::CrashDuring { step, .. } if step.node() == VOTER => Some(1),
        Action::Step(Step::Restart(_)) => Some(0),
        action => is_plain(action).then_some(0),
    };
    let start = bench(order).world;
    assert_eq!(start.channel(VOTER, n(2)), Channel::Unordered);
    Search { faults, budget: 1, also, holds: at_most_one }.run(start)
}

#[test]
fn only_effects_before_the_crash_happen() {
    let ask = || Step::Deliver { from: n(2), to: VOTER, message: Message::Ask };
    for (order, after, voted, sent) in [
        (Order::WriteThenSend, 0, false, false),
        (Order::WriteThenSend, 1, true, false),
        (Order::WriteThenSend, 2, true, true),
        (Order::SendThenWrite, 0, false, false),
        (Order::SendThenWrite, 1, false, true),
        (Order::SendThenWrite, 2, true, true),
    ] {
        let mut bench = bench(order);
        bench.act(Action::CrashDuring { step: ask(), after, keep: 0 });
        assert_eq!(bench.world.node(VOTER).status, Status::Down);
        assert_eq!(bench.disk(VOTER).is_some(), voted, "{order:?} after {after}");
        assert_eq!(bench.between(VOTER, n(2)).len(), usize::from(sent), "{order:?} after {after}");
        // The message was delivered, so it's no longer in flight.
        assert!(bench.between(n(2), VOTER).is_empty());
    }
}

#[test]
fn a_crash_after_too_many_effects_is_rejected() {
    let mut bench = bench(Order::WriteThenSend);
    let step = Step::Deliver { from: n(2), to: VOTER, message: Message::Ask };
    assert_eq!(bench.world.effects_of(&step, None), Some(2));
    let before = bench.world.clone();
    let too_late = Action::CrashDuring { step: step.clone(), after: 3, keep: 0 };
    assert_eq!(bench.world.refusal(&too_late), Some(Refusal::BeyondEnd(VOTER)));
    assert_eq!(bench.refused(too_late), Refusal::BeyondEnd(VOTER));
    // The only write is forced, so no unforced one can be kept.
    assert_eq!(bench.refused(Action::CrashDuring { step, after: 2, keep: 1 }), Refusal::BeyondEnd(VOTER));
    assert_eq!(bench.world, before);
}

#[test]
fn a_steps_effects_are_predicted_in_order() {
    let ask = |from| Step::Deliver { from, to: VOTER, message: Message::Ask };
    let vote = Effect::Send { to: n(2), message: Message::Vote };
    let write = Effect::Write { write: Voted(n(2)), forced: true };
    let preview_effects = |order, from| bench(order).world.preview_effects(&ask(from), None);
    assert_eq!(preview_effects(Order::WriteThenSend, n(2)), Some(vec![write.clone(), vote.clone()]));
    assert_eq!(preview_effects(Order::SendThenWrite, n(2)), Some(vec![vote, write]));
    assert_eq!(preview_effects(Order::WriteThenSend, VOTER), None, "not in flight");
}

#[test]
fn a_node_can_crash_while_it_boots() {
    let mut bench = bench(Order::WriteThenSend);
    bench.act(crash(n(2)));
    bench.act(deliver(n(2), VOTER, Message::Ask));
    bench.act(Action::CrashDuring { step: Step::Restart(n(2)), after: 0, keep: 0 });
    assert!(bench.between(n(2), VOTER).is_empty());
    bench.act(Action::CrashDuring { step: Step::Restart(n(2)), after: 1, keep: 0 });
    assert_eq!(bench.between(n(2), VOTER), [Message::Ask]);
    assert_eq!(bench.world.node(n(2)).status, Status::Down);
}

#[test]
fn with_atomic_steps_the_mutant_looks_correct() {
    let right = search(Order::WriteThenSend, |_| Vec::new());
    let wrong = search(Order::SendThenWrite, |_| Vec::new());
    assert_eq!(right, wrong);
    // Nine worlds before the crash, nine while the voter is down, nine after its restart.
    assert_eq!(right, Ok(27));
}

#[test]
fn a_crash_within_a_step_reveals_the_mutant() {
    let run = search(Order::SendThenWrite, crashes_during).expect_err("the voter sends its vote and then forgets it");
    let first = Step::Deliver { from: n(2), to: VOTER, message: Message::Ask };
    let shortest = [
        Action::CrashDuring { step: first, after: 1, keep: 0 },
        deliver(VOTER, n(2), Message::Vote),
        restart(VOTER),
        deliver(n(3), VOTER, Message::Ask),
        deliver(VOTER, n(3), Message::Vote),
    ];
    assert_eq!(run.len(), shortest.len(), "{run:?}");
    let mut bench = bench(Order::SendThenWrite);
    for action in shortest {
        bench.act(action);
    }
    assert_eq!((bench.state(n(2)), bench.state(n(3))), (&Elected(true), &Elected(true)));
}

#[test]
fn writing_first_is_safe_whenever_the_voter_crashes() {
    assert_eq!(search(Order::WriteThenSend, crashes_during), Ok(37));
}
