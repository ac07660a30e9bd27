//! # A lease that depends on clocks
//!
//! A server lends something to one client at a time, for `lease` ticks of the server's clock. Then it can lend it to
//! the next client. The server doesn't tell the client when the lease ends. The client counts on its own clock, and
//! stops after `hold` ticks. That's only safe if the client always stops before the server's lease ends. So the world
//! has to bound three things:
//!
//! - **delay**: the client starts counting when the grant arrives, up to `delay` ticks after the server.
//! - **drift**: meanwhile, the client's clock can fall behind, and the server's can run ahead ([`Action::Slip`]).
//! - **pause**: the client can check its clock, find time left, and be paused before it uses what it borrowed. That's
//!   why checking and using are two steps here. The first sets a timer of 0 ticks, and the second is the end of that
//!   timer. The client can also be paused when the grant arrives, and only read it after the pause.
//!
//! A node can ask how long one of its timers still runs ([`Effects::ticks_left`]). That's all it knows about time. A
//! lease is such a timer.
//!
//! Here, the client's last use comes at most `delay + pause + (hold - 1) + pause` ticks after the grant, plus the slips
//! of its clock. The server's next grant comes at least `lease` ticks after the first one, minus the slips of its
//! clock. The tests use bounds that are just tight enough, and a search confirms that they're safe. Then each test
//! loosens one bound by the smallest possible step, and the search finds a run in which the client uses what could
//! already belong to another client. (The search also found that the second pause counts. The author had missed it.) In
//! an asynchronous world, no `lease` is long enough. There, the solution is fencing, not longer leases.
//!
//! # Caveats
//!
//! - The server forgets its lease when it crashes, and could then lend the same thing twice. To prevent that, it would
//!   have to wait for the length of a lease after each boot.
//! - A client isn't told if its request is rejected.

mod protocol;

use protocol::{Config, Lease, Lent, Message, Note, Request, SERVER, Timer};
use quorum_kernel::{Action, Bounds, ClockSlip, Refusal, Timing, TraceEvent, World};

use crate::{
    bench::{self, Bench, c, crash, deliver, drop, fire, invoke, restart},
    search::{Search, is_plain},
};

const CONFIG: Config = Config { lease: 7, hold: 2, clients: 2 };
/// The loosest bounds for which [`CONFIG`] is safe. The client can use its lease up to 1 + 1 + (2 - 1) + 1 ticks and
/// one slip after the grant, which is 5. The server's lease lasts 7 ticks minus one slip, which is 6. (With six ticks
/// between slips, a second one comes too late to matter.)
const BOUNDS: Bounds = Bounds { drift: Some(6), delay: Some(1), pause: Some(1) };

fn bench(bounds: Bounds) -> Bench<Lease> {
    Bench::new(CONFIG, Timing::Bounded(bounds))
}

/// Searches for a run in which a client uses its lease after the server's has ended. Clocks drift, the client pauses,
/// and messages are delayed or lost. One can be duplicated. One client is enough for this search, because the server
/// could lend to another one at that moment.
fn search(timing: Timing) -> Result<usize, Vec<Action<Lease>>> {
    let faults = |action: &Action<Lease>| match action {
        Action::Slip(node, _) | Action::Pause(node) if *node == c(2) => None,
        Action::Duplicate { .. } => Some(1),
        Action::Slip(..) | Action::Drop { .. } | Action::Resume(_) => Some(0),
        Action::Pause(node) if *node == c(1) => Some(0),
        action => is_plain(action).then_some(0),
    };
    let also = |world: &World<Lease>| {
        let asks = world.in_flight().next().is_none().then(|| invoke(c(1), Request::Ask));
        let all = asks.into_iter().chain([invoke(c(1), Request::Use)]);
        all.filter(|action| world.refusal(action).is_none()).collect()
    };
    let used_while_lent = |world: &World<Lease>, happened: &[TraceEvent<Lease>]| {
        let lent = world.node(SERVER).state == Some(&Lent(Some(c(1))));
        lent || !happened.contains(&TraceEvent::Noted { node: c(1), note: Note::Used })
    };
    Search { faults, budget: 1, also, holds: used_while_lent }.run(Bench::new(CONFIG, timing).world)
}

#[test]
fn within_its_bounds_the_lease_is_safe() {
    assert_eq!(search(Timing::Bounded(BOUNDS)), Ok(48_932));
}

#[test]
fn just_outside_any_bound_the_lease_is_unsafe() {
    for (bound, bounds) in [
        ("delay", Bounds { delay: Some(2), ..BOUNDS }),
        ("pause", Bounds { pause: Some(2), ..BOUNDS }),
        ("drift", Bounds { drift: Some(5), ..BOUNDS }),
        ("no delay", Bounds { delay: None, ..BOUNDS }),
        ("no pause", Bounds { pause: None, ..BOUNDS }),
    ] {
        let run = search(Timing::Bounded(bounds)).expect_err(bound);
        assert_eq!(run.last(), Some(&fire(c(1), Timer::Use)), "{bound}");
    }
}

#[test]
fn without_bounds_no_lease_is_safe() {
    let run = search(Timing::Asynchronous).expect_err("any timer can fire at any time");
    assert!(!run.contains(&Action::Tick));
}

/// A client that has just got its lease, in a world where pauses are bounded as in [`BOUNDS`] and delays aren't
/// bounded. Clocks can slip every `drift` ticks.
fn granted(drift: Option<u32>) -> Bench<Lease> {
    let mut bench = bench(Bounds { drift, delay: None, pause: Some(1) });
    bench.act(invoke(c(1), Request::Ask));
    bench.act(deliver(c(1), SERVER, Message::Ask));
    bench.act(deliver(SERVER, c(1), Message::Grant));
    bench
}

#[test]
fn time_does_not_pass_until_a_due_timer_fires() {
    let mut bench = granted(None);
    assert_eq!(bench.world.ticks_left(c(1), &Timer::Lease), Some(2));
    bench.act(Action::Tick);
    assert_eq!(bench.refused(fire(c(1), Timer::Lease)), Refusal::TooEarly(c(1)));
    bench.act(Action::Tick);
    assert_eq!(bench.refused(Action::Tick), Refusal::Overdue);
    // The lease has expired, although its timer hasn't fired yet. The client notices that when it checks its clock.
    bench.act(invoke(c(1), Request::Use));
    assert_eq!(bench.refused(fire(c(1), Timer::Use)), Refusal::NotArmed(c(1)));
    bench.act(fire(c(1), Timer::Lease));
    bench.act(Action::Tick);
}

#[test]
fn clocks_keep_running_during_a_pause_but_timers_wait() {
    let mut bench = granted(None);
    bench.act(Action::Tick);
    bench.act(invoke(c(1), Request::Use));
    bench.act(Action::Pause(c(1)));
    assert_eq!(bench.refused(fire(c(1), Timer::Use)), Refusal::Paused(c(1)));
    bench.act(Action::Tick);
    assert_eq!(bench.world.ticks_left(c(1), &Timer::Lease), Some(0));
    assert_eq!(bench.refused(Action::Tick), Refusal::Overdue, "a pause can't exceed its bound");
    bench.act(Action::Resume(c(1)));
    assert_eq!(
        bench.refused(Action::Pause(c(1))),
        Refusal::PausedRecently(c(1)),
        "two pauses in a row can't exceed it either"
    );
    let mut crashed = bench.clone();
    crashed.act(crash(c(1)));
    crashed.act(restart(c(1)));
    crashed.act(Action::Pause(c(1)));
    // The lease has ended, but the client still uses it.
    let happened = bench.act(fire(c(1), Timer::Use));
    assert!(happened.contains(&TraceEvent::Noted { node: c(1), note: Note::Used }));
    bench.act(fire(c(1), Timer::Lease));
    bench.act(Action::Tick);
    bench.act(Action::Pause(c(1)));
}

#[test]
fn a_clock_slips_no_more_often_than_its_bound_allows() {
    let mut bench = granted(Some(2));
    bench.act(Action::Slip(c(1), ClockSlip::Lose));
    assert_eq!(bench.world.ticks_left(c(1), &Timer::Lease), Some(3));
    for _ in 0..2 {
        assert_eq!(bench.refused(Action::Slip(c(1), ClockSlip::Gain)), Refusal::SlippedRecently(c(1)));
        bench.act(Action::Tick);
    }
    bench.act(Action::Slip(c(1), ClockSlip::Gain));
    assert_eq!(bench.world.ticks_left(c(1), &Timer::Lease), Some(0));
    assert_eq!(granted(None).refused(Action::Slip(c(1), ClockSlip::Lose)), Refusal::NoTime);
}

#[test]
fn an_expired_timer_stays_expired() {
    let mut bench = granted(Some(1));
    bench.act(Action::Tick);
    bench.act(Action::Pause(c(1)));
    bench.act(Action::Tick);
    bench.act(Action::Slip(c(1), ClockSlip::Lose));
    assert_eq!(bench.world.ticks_left(c(1), &Timer::Lease), Some(0));
}

#[test]
fn a_message_and_its_copy_arrive_in_time_or_are_lost() {
    let mut bench = bench(Bounds { delay: Some(2), ..BOUNDS });
    let due = |bench: &Bench<Lease>| bench.world.in_flight().map(|flight| flight.left).collect::<Vec<_>>();
    bench.act(invoke(c(1), Request::Ask));
    bench.act(Action::Tick);
    bench.act(Action::Duplicate { from: c(1), to: SERVER, message: Message::Ask });
    assert_eq!(due(&bench), [Some(1), Some(1)]);
    bench.act(Action::Tick);
    assert_eq!(bench.refused(Action::Tick), Refusal::Overdue);
    bench.act(deliver(c(1), SERVER, Message::Ask));
    assert_eq!(bench.refused(Action::Tick), Refusal::Overdue);
    bench.act(drop(c(1), SERVER, Message::Ask));
    bench.act(Action::Tick);
}

#[test]
fn an_asynchronous_world_has_no_time() {
    let mut bench = Bench::<Lease>::new(CONFIG, Timing::Asynchronous);
    assert_eq!(bench.refused(Action::Tick), Refusal::NoTime);
    bench.act(invoke(c(1), Request::Ask));
    bench.act(deliver(c(1), SERVER, Message::Ask));
    bench.act(deliver(SERVER, c(1), Message::Grant));
    assert_eq!(bench.world.ticks_left(c(1), &Timer::Lease), None);
    // Nothing measures how much of the lease has passed. The client assumes that all of it is left, and it can end at
    // any moment.
    bench.act(invoke(c(1), Request::Use));
    bench.act(fire(c(1), Timer::Use));
    bench.act(fire(c(1), Timer::Lease));
}
