//! # A shop on top of two mirrored logs
//!
//! This cluster runs two protocols. The inner one, `Mirror`, keeps a log on two servers. The first server writes an
//! entry, and sends copies to the second one until it gets an acknowledgment. Then it notes that the entry is `Stable`.
//! It knows nothing about shops. The outer protocol, `Shop`, takes orders from a client, passes them to the mirror, and
//! thanks the client for each order that has become stable.
//!
//! The kernel only sees the shop. The shop's state contains the mirror's state, and its disk contains the mirror's
//! disk. Its writes, messages and timers each have a variant for the mirror's. An [`Embedding`] connects all of these.
//! The shop's handler calls the mirror's handler through [`Effects::embed`]:
//!
//! - The mirror's writes, messages and timers become the shop's, in the same order.
//! - The mirror's notes and replies don't leave the node. Each one is passed at once to a closure, which can request
//!   effects for the shop.
//!
//! So there's a single order of effects, and a crash can happen between any two of them, no matter which protocol they
//! belong to. There's also a single disk: when the mirror forces a write, it also saves what the shop wrote before.
//!
//! # Caveats
//!
//! - Entries are numbers that are never repeated, so that duplicate copies can be recognized.
//! - The mirror handles one entry at a time. It ignores orders that arrive while another one is open.
//! - If the server crashes after it has thanked the client, but before the mirror's step ends, it can thank the client
//!   twice.

use quorum_kernel::{
    Action, Bounds, Effects, Embedding, Input, Kinds, LabelText, Members, NodeId, Output, Protocol, Step, Timing,
    TraceEvent,
};
use serde::Serialize;

use crate::bench::{Bench, Never, c, crash, deliver, fire, invoke, n, restart};

const FIRST: NodeId = n(1);
const SECOND: NodeId = n(2);
const CLIENT: NodeId = c(1);

mod mirror {
    //! The inner protocol. Like any other protocol, it could run by itself.

    use super::*;

    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Mirror {}

    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
    pub enum Message {
        Copy(u8),
        Copied(u8),
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
    pub enum Timer {
        Retry,
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
    pub enum Write {
        Entry(u8),
        /// All entries in the log are on both disks.
        Mirrored,
        /// Counts a copy that was sent again. This isn't forced, because it doesn't matter if the count is lost.
        Retried,
    }

    #[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
    pub struct Disk {
        pub log: Vec<u8>,
        pub mirrored: usize,
        pub retries: u8,
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
    pub struct Stable(pub u8);

    impl Protocol for Mirror {
        type Config = ();
        type State = ();
        type Disk = Disk;
        type Write = Write;
        type Message = Message;
        type Timer = Timer;
        /// An entry to append.
        type Request = u8;
        type Reply = Never;
        type Note = Stable;

        fn members(_: &()) -> Members {
            Members { servers: 2, clients: 0 }
        }

        fn write(disk: &mut Disk, write: &Write) {
            match write {
                Write::Entry(entry) => disk.log.push(*entry),
                Write::Mirrored => disk.mirrored = disk.log.len(),
                Write::Retried => disk.retries = disk.retries.saturating_add(1),
            }
        }

        fn boot(_: &(), id: NodeId, fx: &mut Effects<'_, Self>) {
            // An entry that was open before the crash is still open.
            if id == FIRST && fx.disk().mirrored < fx.disk().log.len() {
                fx.set_timer(Timer::Retry, 4..=6);
            }
        }

        fn step(_: &(), _: NodeId, _: &mut (), input: Input<Self>, fx: &mut Effects<'_, Self>) {
            match input {
                Input::Request(entry) => {
                    // The timer runs while an entry is open.
                    if fx.ticks_left(&Timer::Retry).is_some() {
                        return;
                    }
                    fx.force(Write::Entry(entry));
                    fx.send(SECOND, Message::Copy(entry));
                    fx.set_timer(Timer::Retry, 4..=6);
                }
                Input::Message { from, message: Message::Copy(entry) } => {
                    if !fx.disk().log.contains(&entry) {
                        fx.force(Write::Entry(entry));
                    }
                    fx.send(from, Message::Copied(entry));
                }
                Input::Message { message: Message::Copied(entry), .. } => {
                    let open = fx.disk().mirrored < fx.disk().log.len();
                    if open && fx.disk().log.last() == Some(&entry) {
                        fx.cancel_timer(Timer::Retry);
                        fx.note(Stable(entry));
                        fx.force(Write::Mirrored);
                    }
                }
                Input::Timer(Timer::Retry) => {
                    let last = *fx.disk().log.last().expect("the timer only runs while an entry is open");
                    fx.write(Write::Retried);
                    fx.send(SECOND, Message::Copy(last));
                    fx.set_timer(Timer::Retry, 4..=6);
                }
                Input::Disconnected(_) => {}
            }
        }
    }
}
use mirror::{Mirror, Stable};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Shop {}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
pub enum Message {
    Order(u8),
    Thanks(u8),
    Mirror(mirror::Message),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Timer {
    Mirror(mirror::Timer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Thanked(u8),
    Mirror(mirror::Write),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    thanked: Vec<u8>,
    mirror: mirror::Disk,
}

/// What the shop saw on its disk when the mirror called an entry stable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct SawMirrored(usize);

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct State {
    /// The client's order, until it gets its thanks.
    open: Option<u8>,
    /// How many times the server has thanked the client.
    thanks: u8,
    /// The mirror has no state of its own.
    mirror: (),
}

const PARTS: Embedding<Shop, Mirror> =
    Embedding { disk: |disk| &disk.mirror, write: Write::Mirror, message: Message::Mirror, timer: Timer::Mirror };

/// Passes an input to the mirror, and thanks the client for orders that become stable.
fn step_mirror(id: NodeId, state: &mut State, input: Input<Mirror>, fx: &mut Effects<'_, Shop>) {
    let State { thanks, mirror, .. } = state;
    fx.embed(
        &PARTS,
        |fx| Mirror::step(&(), id, mirror, input, fx),
        |output, fx| match output {
            Output::Note(Stable(order)) => {
                *thanks += 1;
                fx.note(SawMirrored(fx.disk().mirror.mirrored));
                fx.write(Write::Thanked(order));
                fx.send(CLIENT, Message::Thanks(order));
            }
            Output::Reply(never) => match never {},
        },
    );
}

impl Protocol for Shop {
    type Config = ();
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    /// What to order.
    type Request = u8;
    /// The order that the client was thanked for.
    type Reply = u8;
    type Note = SawMirrored;

    fn members(_: &()) -> Members {
        Members { servers: 2, clients: 1 }
    }

    fn write(disk: &mut Disk, write: &Write) {
        match write {
            Write::Thanked(order) => disk.thanked.push(*order),
            Write::Mirror(write) => Mirror::write(&mut disk.mirror, write),
        }
    }

    fn boot(_: &(), id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        fx.embed(&PARTS, |fx| Mirror::boot(&(), id, fx), |_, _| {});
        State::default()
    }

    fn step(_: &(), id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(order) => {
                state.open = Some(order);
                fx.send(FIRST, Message::Order(order));
            }
            Input::Message { message: Message::Order(order), .. } => {
                step_mirror(id, state, Input::Request(order), fx);
            }
            Input::Message { message: Message::Thanks(order), .. } => {
                if state.open.take_if(|open| *open == order).is_some() {
                    fx.reply(order);
                }
            }
            Input::Message { from, message: Message::Mirror(message) } => {
                step_mirror(id, state, Input::Message { from, message }, fx);
            }
            Input::Timer(Timer::Mirror(timer)) => step_mirror(id, state, Input::Timer(timer), fx),
            Input::Disconnected(peer) => step_mirror(id, state, Input::Disconnected(peer), fx),
        }
    }
}

fn copied(order: u8) -> Message {
    Message::Mirror(mirror::Message::Copied(order))
}

const RETRY: Timer = Timer::Mirror(mirror::Timer::Retry);

/// Order 7 is on both disks, but the first server doesn't know that yet.
fn ordered(timing: Timing) -> Bench<Shop> {
    let mut bench = Bench::new((), timing);
    bench.act(invoke(CLIENT, 7));
    bench.act(deliver(CLIENT, FIRST, Message::Order(7)));
    bench.act(deliver(FIRST, SECOND, Message::Mirror(mirror::Message::Copy(7))));
    bench
}

#[test]
fn inner_writes_messages_and_timers_become_outer_ones() {
    let mut bench = Bench::<Shop>::new((), Timing::Asynchronous);
    bench.act(invoke(CLIENT, 7));
    let copy = || Message::Mirror(mirror::Message::Copy(7));
    let happened = bench.act(deliver(CLIENT, FIRST, Message::Order(7))).to_vec();
    let expected = [
        TraceEvent::Wrote { node: FIRST, write: Write::Mirror(mirror::Write::Entry(7)), forced: true },
        TraceEvent::Sent { from: FIRST, to: SECOND, message: copy() },
        TraceEvent::Armed { node: FIRST, timer: RETRY, after: 4..=6 },
    ];
    assert_eq!(happened[1..], expected);
    assert_eq!(bench.disk(FIRST).mirror.log, [7]);
    let happened = bench.act(fire(FIRST, RETRY)).to_vec();
    let expected = [
        TraceEvent::Wrote { node: FIRST, write: Write::Mirror(mirror::Write::Retried), forced: false },
        TraceEvent::Sent { from: FIRST, to: SECOND, message: copy() },
        TraceEvent::Armed { node: FIRST, timer: RETRY, after: 4..=6 },
    ];
    assert_eq!(happened[1..], expected);
    assert_eq!(bench.world.node(FIRST).unforced_writes, 1);
}

#[test]
fn outputs_are_passed_on_in_order() {
    let mut bench = ordered(Timing::Asynchronous);
    let happened = bench.act(deliver(SECOND, FIRST, copied(7))).to_vec();
    let expected = [
        TraceEvent::Disarmed { node: FIRST, timer: RETRY },
        // The mirror calls the order stable before it writes `Mirrored`, so the shop doesn't see that write yet.
        TraceEvent::Noted { node: FIRST, note: SawMirrored(0) },
        TraceEvent::Wrote { node: FIRST, write: Write::Thanked(7), forced: false },
        TraceEvent::Sent { from: FIRST, to: CLIENT, message: Message::Thanks(7) },
        TraceEvent::Wrote { node: FIRST, write: Write::Mirror(mirror::Write::Mirrored), forced: true },
    ];
    assert_eq!(happened[1..], expected);
    assert_eq!(bench.state(FIRST).thanks, 1);
    // The mirror's forced write also saved the shop's unforced one.
    assert_eq!(bench.world.node(FIRST).unforced_writes, 0);
    let happened = bench.act(deliver(FIRST, CLIENT, Message::Thanks(7)));
    assert_eq!(happened.last(), Some(&TraceEvent::Replied { client: CLIENT, reply: 7 }));
}

#[test]
fn a_crash_can_happen_between_any_two_effects() {
    let step = || Step::Deliver { from: SECOND, to: FIRST, message: copied(7) };
    assert_eq!(ordered(Timing::Asynchronous).world.effects_of(&step(), None), Some(5));
    // After `after` effects, keeping `keep` unforced writes: is the order marked as thanked for, was the client
    // thanked, and is the entry marked as mirrored?
    for (after, keep, marked, thanked, mirrored) in [
        (0, 0, false, false, false),
        (1, 0, false, false, false),
        (2, 0, false, false, false),
        (3, 0, false, false, false),
        (3, 1, true, false, false),
        (4, 0, false, true, false),
        (4, 1, true, true, false),
        (5, 0, true, true, true),
    ] {
        let mut bench = ordered(Timing::Asynchronous);
        bench.act(Action::CrashDuring { step: step(), after, keep });
        let disk = bench.disk(FIRST);
        let seen = (!disk.thanked.is_empty(), !bench.between(FIRST, CLIENT).is_empty(), disk.mirror.mirrored == 1);
        assert_eq!(seen, (marked, thanked, mirrored), "after {after}, keeping {keep}");
    }
}

#[test]
fn a_crash_after_the_last_effect_is_a_crash_after_the_step() {
    let step = Step::Deliver { from: SECOND, to: FIRST, message: copied(7) };
    let mut within = ordered(Timing::Asynchronous);
    let mut after = within.clone();
    within.act(Action::CrashDuring { step: step.clone(), after: 5, keep: 0 });
    after.act(Action::Step(step));
    after.act(Action::Crash { node: FIRST, keep: 0 });
    assert_eq!(within.world, after.world);
}

#[test]
fn both_protocols_use_the_same_clock() {
    for timing in [Timing::Asynchronous, Timing::Bounded(Bounds::default())] {
        let mut bench = ordered(timing);
        bench.act(invoke(CLIENT, 8));
        // The mirror sees that its own timer still runs as one of the shop's, so it ignores order 8.
        bench.act(deliver(CLIENT, FIRST, Message::Order(8)));
        assert_eq!(bench.disk(FIRST).mirror.log, [7]);
    }
    let mut bench = ordered(Timing::Bounded(Bounds::default()));
    bench.act(Action::Tick);
    assert_eq!(bench.world.ticks_left(FIRST, &RETRY), Some(5));
}

#[test]
fn the_outer_protocol_boots_the_inner_one() {
    let mut bench = ordered(Timing::Asynchronous);
    bench.act(crash(FIRST));
    let happened = bench.act(restart(FIRST)).to_vec();
    assert_eq!(happened, [TraceEvent::Booted(FIRST), TraceEvent::Armed { node: FIRST, timer: RETRY, after: 4..=6 }]);
    bench.act(deliver(SECOND, FIRST, copied(7)));
    bench.act(deliver(FIRST, CLIENT, Message::Thanks(7)));
    assert_eq!(bench.state(CLIENT).open, None);
}

#[test]
fn the_names_of_embedded_timers_round_trip() {
    assert_eq!(RETRY.to_string().parse(), Ok(RETRY));
    assert!("retry".parse::<Timer>().is_err());
}
