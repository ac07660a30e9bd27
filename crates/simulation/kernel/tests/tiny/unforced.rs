//! # A write-ahead log behind a cache
//!
//! A server appends numbered entries to a log on its disk, and tells its client which ones are safe. Forcing a write to
//! disk (`fsync`) is slow. So the server appends without waiting, and forces many entries at once, which is called
//! group commit. An entry is only safe after a forced write, and the server must not acknowledge it earlier.
//!
//! What the kernel guarantees about a disk:
//!
//! - A process can read back its own writes at once.
//! - A crash can lose writes that weren't forced, but only the last ones. In [`Action::Crash`], `keep` says how many
//!   survive. (Real disks reorder writes. With checksums, a log can cut off everything after the first gap.)
//! - A forced write also saves everything before it.
//! - `Wipe` erases the disk.
//!
//! The mutant acknowledges an entry when it's written, not when it's forced. That's faster, but it's a lie.
//!
//! # Caveats
//!
//! - The client sends each entry once. An entry that's lost on the way or in a crash is never acknowledged.
//! - There's only one client, so the server doesn't have to remember which one to answer.

use quorum_kernel::{
    Action, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Refusal, Step, Timing, TraceEvent, World,
};
use serde::Serialize;

use crate::{
    bench::{Bench, Never, c, deliver, fire, invoke, n},
    search::{Search, crashes_during, is_plain},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wal {}

/// When the server acknowledges an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ack {
    OnceForced,
    /// The mutant.
    OnceWritten,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
pub enum Message {
    Append(u8),
    /// This many entries at the start of the log are safe.
    Safe(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Timer {
    Flush,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Request {
    Append,
}

/// One change to the log on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Entry(u8),
    /// Changes nothing. If it's forced, it saves all earlier writes.
    Barrier,
}

/// The client's state: how many entries it has sent, and how many are safe. The server doesn't use it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct State {
    sent: u8,
    safe: usize,
}

const SERVER: NodeId = n(1);
const CLIENT: NodeId = c(1);

impl Protocol for Wal {
    type Config = Ack;
    type State = State;
    type Disk = Vec<u8>;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Never;
    type Note = Never;

    fn members(_: &Ack) -> Members {
        Members { servers: 1, clients: 1 }
    }

    fn write(log: &mut Vec<u8>, write: &Write) {
        match write {
            Write::Entry(entry) => log.push(*entry),
            Write::Barrier => {}
        }
    }

    fn boot(_: &Ack, _: NodeId, _: &mut Effects<'_, Self>) -> State {
        State::default()
    }

    fn step(ack: &Ack, _: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(Request::Append) => {
                state.sent += 1;
                fx.send(SERVER, Message::Append(state.sent));
            }
            Input::Message { from, message: Message::Append(entry) } => {
                fx.write(Write::Entry(entry));
                match ack {
                    Ack::OnceForced => fx.set_timer(Timer::Flush, 5..=5),
                    Ack::OnceWritten => fx.send(from, Message::Safe(fx.disk().len())),
                }
            }
            Input::Timer(Timer::Flush) => {
                fx.force(Write::Barrier);
                fx.send(CLIENT, Message::Safe(fx.disk().len()));
            }
            Input::Message { message: Message::Safe(len), .. } => state.safe = state.safe.max(len),
            Input::Disconnected(_) => {}
        }
    }
}

/// A server that has appended three entries, and forced none of them.
fn three_unforced() -> Bench<Wal> {
    let mut bench = Bench::new(Ack::OnceForced, Timing::Asynchronous);
    for entry in 1..=3 {
        bench.act(invoke(CLIENT, Request::Append));
        bench.act(deliver(CLIENT, SERVER, Message::Append(entry)));
    }
    bench
}

#[test]
fn a_prefix_of_the_unforced_writes_survives() {
    for keep in 0..=3_usize {
        let mut bench = three_unforced();
        bench.act(Action::Crash { node: SERVER, keep });
        assert_eq!(bench.disk(SERVER), &[1, 2, 3][..keep]);
        assert_eq!(bench.world.node(SERVER).unforced_writes, 0, "the surviving writes are durable");
    }
    assert_eq!(three_unforced().refused(Action::Crash { node: SERVER, keep: 4 }), Refusal::BeyondEnd(SERVER));
}

#[test]
fn a_crash_before_the_forced_write_loses_entries() {
    let mut bench = three_unforced();
    let flush = Step::Fire { node: SERVER, timer: Timer::Flush };
    bench.act(Action::CrashDuring { step: flush, after: 0, keep: 1 });
    assert_eq!(bench.disk(SERVER), &[1]);
}

/// Searches all runs with two appends and one crash of the server, which can keep any prefix. No entry that was called
/// safe can be lost.
fn search(ack: Ack) -> Result<usize, Vec<Action<Wal>>> {
    let no_safe_entry_is_lost = |world: &World<Wal>, _: &[TraceEvent<Wal>]| {
        let safe = world.node(CLIENT).state.map_or(0, |state| state.safe);
        world.node(SERVER).disk.len() >= safe
    };
    let faults = |action: &Action<Wal>| match action {
        Action::Crash { node: SERVER, .. } | Action::CrashDuring { .. } => Some(1),
        Action::Step(Step::Restart(_)) => Some(0),
        action => is_plain(action).then_some(0),
    };
    let also = |world: &World<Wal>| {
        let mut actions = crashes_during(world);
        actions.retain(|action| matches!(action, Action::CrashDuring { step, .. } if step.node() == SERVER));
        if world.node(CLIENT).state.is_some_and(|state| state.sent < 2) {
            actions.push(invoke(CLIENT, Request::Append));
        }
        actions
    };
    Search { faults, budget: 1, also, holds: no_safe_entry_is_lost }.run(Bench::new(ack, Timing::Asynchronous).world)
}

#[test]
fn acknowledging_forced_entries_is_safe() {
    assert_eq!(search(Ack::OnceForced), Ok(117));
}

#[test]
fn acknowledging_unforced_entries_is_unsafe() {
    let append = Step::Deliver { from: CLIENT, to: SERVER, message: Message::Append(1) };
    let shortest = vec![
        invoke(CLIENT, Request::Append),
        // It writes, says that the entry is safe, and crashes.
        Action::CrashDuring { step: append, after: 2, keep: 0 },
        deliver(SERVER, CLIENT, Message::Safe(1)),
    ];
    assert_eq!(search(Ack::OnceWritten), Err(shortest));
}

#[test]
fn crash_points_say_how_many_writes_a_crash_can_keep() {
    let mut bench = Bench::<Wal>::new(Ack::OnceForced, Timing::Asynchronous);
    for _ in 0..3 {
        bench.act(invoke(CLIENT, Request::Append));
    }
    for entry in [1, 2] {
        bench.act(deliver(CLIENT, SERVER, Message::Append(entry)));
    }
    let append: Action<Wal> = deliver(CLIENT, SERVER, Message::Append(3));
    let flush: Action<Wal> = fire(SERVER, Timer::Flush);
    // Two entries aren't forced yet. An append adds a third, and a flush leaves none.
    for (action, expected) in [(append, [2, 3, 3]), (flush, [2, 0, 0])] {
        let Action::Step(step) = action else { panic!("expected a step") };
        let points = bench.world.crash_points(&step, None).expect("the step is possible");
        assert_eq!(points, expected, "{step:?}");
        for (after, unforced) in points.into_iter().enumerate() {
            for keep in 0..=unforced + 1 {
                let crash = Action::CrashDuring { step: step.clone(), after, keep };
                assert_eq!(bench.world.refusal(&crash).is_none(), keep <= unforced, "{crash:?}");
            }
        }
    }
    assert_eq!(bench.world.crash_points(&Step::Restart(SERVER), None), None, "a running server can't restart");
}
