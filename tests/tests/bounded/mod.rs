//! A run found by a search with bounded timing is an ordinary recording. The driver replays it the same way, and it
//! violates the same property at the end.

// The kernel's tiny lease protocol, which is only correct within its timing bounds, and its helpers.
#[allow(dead_code, unused_macros, unused_imports)]
#[path = "../../../crates/simulation/kernel/tests/tiny/bench.rs"]
mod bench;
mod lab_protocol;
#[path = "../../../crates/simulation/kernel/tests/tiny/lease/protocol.rs"]
mod protocol;

use bench::c;
use protocol::{Lease, Request};
use quorum_checker::{Limits, Outcome, Space, Violation};
use quorum_kernel::{
    Action, ActionKind, Bounds, Budget, ClockSlip, Fault, LabProtocol, Step, Timing, Trace, UNLIMITED, World,
};
use quorum_sim::{History, LabeledAction, Link, Recording, Scenario, TICK_US};
use quorum_testing::search::{self, property, started};

/// The widest bounds within which the lease is correct. The protocol's documentation explains why.
const BOUNDS: Bounds = Bounds { drift: Some(6), delay: Some(1), pause: Some(1) };

/// A client requests the lease, then uses the resource if it thinks it holds the lease. Up to two pauses are allowed.
fn space(bounds: Bounds) -> Space<Lease> {
    let world = started(&Lease::default_choice(), Timing::Bounded(bounds));
    let budget = Budget::NONE.with(Fault::Fire, UNLIMITED).with(Fault::Pause, 2).with(Fault::Drop, 1);
    Space::new(world, budget).asking(vec![(c(1), Request::Ask), (c(1), Request::Use)]).checking_all()
}

fn search(bounds: Bounds) -> Outcome<Lease> {
    search::search(space(bounds), Limits::default(), 2).1
}

fn broken(bounds: Bounds) -> Violation<Lease> {
    match search(bounds) {
        Outcome::Broken(broken) => broken,
        outcome => panic!("{bounds:?}: {outcome:?}"),
    }
}

fn history() -> History<Lease> {
    History::new(Scenario::of::<Lease>(1)).expect("a scenario")
}

/// Whether the property that the search violated holds in this run.
fn holds(history: &History<Lease>, broken: &Violation<Lease>) -> bool {
    let verdicts = history.run().monitor().verdicts(history.run().world());
    verdicts.iter().any(|(property, verdict)| property.id == broken.property.id && verdict.holds)
}

#[test]
fn the_search_finds_no_violation_within_the_bounds() {
    assert!(matches!(search(BOUNDS), Outcome::Complete));
}

#[test]
fn exceeding_any_bound_gives_a_violation_that_replays() {
    for (bound, bounds) in [
        ("delay", Bounds { delay: Some(2), ..BOUNDS }),
        ("pause", Bounds { pause: Some(2), ..BOUNDS }),
        ("drift", Bounds { drift: Some(5), ..BOUNDS }),
    ] {
        let broken = broken(bounds);
        // It doesn't matter when the driver would deliver messages: long after the run ends, or immediately.
        for (latency_us, is_in_time_order) in [(1_000_000, true), (0, false)] {
            let mut scenario = Scenario::of::<Lease>(1);
            scenario.network.default = Link { latency_us, jitter_us: 0, ..Link::default() };
            let mut history = History::new(scenario).expect("a scenario");
            history.follow(Timing::Bounded(bounds), &broken.run).expect(bound);
            assert_replays(&history, &broken, is_in_time_order);
        }
    }
}

/// Checks that the recording replays to the same state, and that the property is only violated at the last event.
fn assert_replays(history: &History<Lease>, broken: &Violation<Lease>, is_in_time_order: bool) {
    let text = serde_json::to_string(&Recording::of(history)).expect("plain data");
    let recording = Recording::parse(&text).expect("a valid recording");
    assert_eq!(recording.automatic, is_in_time_order, "{text}");
    let replay = recording.replay::<Lease>().expect("the same protocol");
    assert_eq!(replay.departure, None, "{text}");
    let mut replayed = replay.history;
    assert_eq!(replayed.run().chain(), history.run().chain(), "{text}");
    assert!(!holds(&replayed, broken), "it holds at the end: {text}");
    assert_eq!(replayed.run().clock_faults(), 0, "a search never causes a clock fault: {text}");
    replayed.back();
    assert!(holds(&replayed, broken), "it breaks before the end: {text}");
}

#[test]
fn ticks_are_virtual_time_and_slips_are_jumps_of_the_clock() {
    let bounds = Bounds { drift: Some(5), ..BOUNDS };
    let broken = broken(bounds);
    let mut history = history();
    history.follow(Timing::Bounded(bounds), &broken.run).expect("the run that was found");
    let ticks = broken.run.iter().filter(|action| **action == Action::Tick).count();
    assert_eq!(history.at(), ticks as u64 * TICK_US);
    assert_eq!(history.len() as usize, broken.run.len() - ticks, "every action except a tick is an event");
    let slips = broken.run.iter().filter_map(|action| match action {
        Action::Slip(node, slip) => Some((*node, if *slip == ClockSlip::Gain { 1 } else { -1 })),
        _ => None,
    });
    let jumps = history.events_of(0).filter_map(|event| match event.action {
        LabeledAction::StepClock { node, by_ms } => Some((node, by_ms)),
        _ => None,
    });
    assert!(slips.clone().count() > 0 && slips.eq(jumps));
}

#[test]
fn a_liveness_violation_is_found_and_replays() {
    let space = |id: &str| space(BOUNDS).checking(property(id)).within(60);
    let outcome = |space| search::search(space, Limits::default(), 1).1;
    assert!(matches!(outcome(space("returned")), Outcome::Complete), "a lease expires by itself");
    // The resource is never used unless a client requests it.
    let Outcome::Broken(broken) = outcome(space("used")) else { panic!("it is used in every run") };
    let mut history = history();
    history.follow(Timing::Bounded(BOUNDS), &broken.run).expect("the run that was found");
    history.follow(Timing::Bounded(BOUNDS), &broken.fair).expect("the fair schedule");
    assert!(!holds(&history, &broken) && history.at() >= 50 * TICK_US, "{broken:?}");
}

/// Compares a world with bounded timing to one under the driver's clock. After the same actions, both have the same
/// node states, timers and messages.
#[test]
fn the_driver_reproduces_any_run_of_a_bounded_world() {
    let space = space(Bounds { drift: Some(3), delay: Some(2), pause: Some(2) });
    for walk in 0..200_usize {
        let (mut state, mut trace, mut run) = (space.start().clone(), Trace::default(), Vec::new());
        for step in 0..40 {
            let actions = space.actions(&state);
            let [_, ..] = actions[..] else { break };
            let action = actions[(walk * 31 + step * 17 + walk * step) % actions.len()].clone();
            space.take(&mut state, &action, &mut trace);
            run.push(action);
        }
        assert!(run.iter().any(|action| action.kind() == ActionKind::Tick), "walk {walk}: {run:?}");
        let mut history = history();
        history.follow(space.start().world.timing(), &run).expect("offered");
        for node in state.world.nodes() {
            let driven = history.run().world().node(node.id);
            assert_eq!((node.state, node.disk), (driven.state, driven.disk), "walk {walk}, {}", node.id);
            let armed = |world: &World<Lease>| world.timers(node.id).cloned().collect::<Vec<_>>();
            assert_eq!(armed(&state.world), armed(history.run().world()), "walk {walk}, {}", node.id);
        }
        let messages = |world: &World<Lease>| world.in_flight().map(|flight| *flight.message).collect::<Vec<_>>();
        assert_eq!(messages(&state.world), messages(history.run().world()), "walk {walk}");
    }
}

#[test]
fn a_tick_is_not_an_event() {
    let mut history = history();
    assert!(history.follow(Timing::Asynchronous, &[Action::Tick]).is_err());
    let ask = Action::Step(Step::Invoke { client: c(1), request: Request::Ask });
    history.follow(Timing::Bounded(BOUNDS), &[Action::Tick, ask, Action::Tick]).expect("it is possible");
    assert_eq!((history.len(), history.run().now(), history.at()), (1, TICK_US, 2 * TICK_US));
}
