//! Properties that have to become true eventually, with and without bounded time. The tests use a tiny protocol over
//! FIFO channels.

use quorum_checker::{Limits, Outcome, Space, Violation};
use quorum_kernel::{
    Action, ActionKind, Bounds, Budget, Channel, Effects, Fault, FaultModel, Input, Members, Mode, NodeId, Property,
    Protocol, Spec, Text, Timing, Trace, UNLIMITED, World,
};

use super::search;

/// n1 sends n2 a message over a connection. If the connection is lost, n1 resends the message later, unless its
/// configuration says not to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum OneMessage {}

/// How many ticks n1 waits before it sends the message again. `None` means that it never does.
#[derive(Clone, Debug)]
struct ResendAfter(Option<u32>);

impl Protocol for OneMessage {
    type Config = ResendAfter;
    /// Whether the node has received the message.
    type State = bool;
    type Disk = ();
    type Write = ();
    type Message = ();
    type Timer = String;
    type Request = String;
    type Reply = ();
    type Note = ();

    const KINDS: &'static [&'static str] = &["Word"];

    fn members(_: &ResendAfter) -> Members {
        Members { servers: 2, clients: 0 }
    }

    fn channel(_: &ResendAfter, _: NodeId, _: NodeId) -> Channel {
        Channel::Fifo
    }

    fn write((): &mut (), (): &()) {}

    fn boot(_: &ResendAfter, id: NodeId, fx: &mut Effects<'_, Self>) -> bool {
        if id == NodeId::server(1) {
            fx.send(NodeId::server(2), ());
        }
        false
    }

    fn step(
        resend_after: &ResendAfter,
        id: NodeId,
        received: &mut bool,
        input: Input<Self>,
        fx: &mut Effects<'_, Self>,
    ) {
        match (input, resend_after.0) {
            (Input::Message { .. }, _) => *received = true,
            (Input::Disconnected(_), Some(after)) if id == NodeId::server(1) => {
                fx.set_timer("again".to_owned(), after..=after);
            }
            (Input::Timer(_), _) => fx.send(NodeId::server(2), ()),
            _ => {}
        }
    }
}

impl Spec for OneMessage {
    type Ghost = ();

    fn properties() -> &'static [Property<Self>] {
        &[Property {
            id: "told",
            mode: Mode::Eventually,
            fault_model: |_| Some(FaultModel::ALL_BUT_WIPE),
            fold: |_, _, _| {},
            holds: |(), world| world.node(NodeId::server(2)).state == Some(&true),
            broken: |()| None,
            detail: |(), _| Text::new("told"),
        }]
    }
}

const FAULTS: Budget =
    Budget::NONE.with(Fault::Crash, 2).with(Fault::Drop, 1).with(Fault::Cut, 1).with(Fault::Pause, 1);

fn space(resend_after: Option<u32>, timing: Timing) -> Space<OneMessage> {
    space_with(resend_after, timing, FAULTS)
}

fn space_with(resend_after: Option<u32>, timing: Timing, faults: Budget) -> Space<OneMessage> {
    let mut world = World::new(ResendAfter(resend_after), timing);
    world.start(&mut Trace::default());
    let fires = if timing == Timing::Asynchronous { 2 } else { UNLIMITED };
    Space::new(world, faults.with(Fault::Fire, fires)).checking(&OneMessage::properties()[0])
}

const BOUNDED: Timing = Timing::Bounded(Bounds { drift: Some(4), delay: Some(2), pause: Some(2) });

fn broken(space: Space<OneMessage>) -> Violation<OneMessage> {
    match search(space, Limits::default(), 2).1 {
        Outcome::Broken(broken) => broken,
        outcome => panic!("{outcome:?}"),
    }
}

#[test]
fn the_message_arrives_from_every_state_with_and_without_bounded_time() {
    for timing in [Timing::Asynchronous, BOUNDED] {
        let (search, outcome) = search(space(Some(3), timing), Limits::default(), 2);
        assert!(matches!(outcome, Outcome::Complete), "{timing:?}: {outcome:?}");
        assert!(search.states() > 100, "{timing:?}: {}", search.states());
    }
}

#[test]
fn the_fair_schedule_shows_that_the_message_never_arrives() {
    for timing in [Timing::Asynchronous, BOUNDED] {
        let space = || space(None, timing).within(50);
        let broken = broken(space());
        assert_eq!((broken.property.id, broken.run.len()), ("told", 1), "losing the message is enough: {broken:?}");
        assert!(broken.fair.len() <= 50, "{broken:?}");
        // n1 learns that the connection is lost, and does nothing about it.
        assert!(broken.fair.iter().any(|action| action.kind() == ActionKind::Disconnect), "{broken:?}");
        assert!(broken.fair.iter().filter(|action| **action == Action::Tick).count() <= 50);
        let mut world = space().start().world.clone();
        for action in broken.run.iter().chain(&broken.fair) {
            world.apply(action, &mut Trace::default()).expect("the action is possible");
            assert!(!(broken.property.holds)(&(), &world), "it holds after {action:?}");
        }
    }
}

#[test]
fn the_limit_on_the_fair_schedule_counts_actions_and_ticks() {
    // n1 learns of the loss, waits, and sends the message again. With bounded time, waiting takes ticks.
    let smallest_limit = |after: u32| {
        let is_enough = |within: u32| {
            let space = space_with(Some(after), BOUNDED, Budget::NONE.with(Fault::Drop, 1));
            matches!(search(space.within(within), Limits::default(), 1).1, Outcome::Complete)
        };
        // If a limit is enough, so is every higher one.
        Vec::from_iter(0..80).partition_point(|within| !is_enough(*within))
    };
    assert_eq!(smallest_limit(9) - smallest_limit(4), 5, "five more ticks");
}

#[test]
fn threads_do_not_change_the_result() {
    let answers = [1, 2, 3].map(|threads| {
        let (search, outcome) = search(space(Some(3), BOUNDED).within(7), Limits::default(), threads);
        (search.states(), format!("{outcome:?}"))
    });
    assert!(answers.iter().all(|answer| *answer == answers[0] && answer.1.contains("Broken")), "{answers:?}");
}
