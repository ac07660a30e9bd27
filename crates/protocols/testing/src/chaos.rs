//! No handler panics, whatever a learner does. A panic breaks the page, so an assertion has to hold in every buggy
//! variant, with all settings, and outside the fault model.
//!
//! These runs mix all actions that the page offers, and go on after a property is violated. For more of them, set
//! `CHAOS_RUNS` to the number of runs per variant.

use std::{collections::BTreeSet, env, ops::RangeInclusive, thread};

use quorum_kernel::{Channel, Choice, Family, Mode, NodeId, Status, Trace};
use quorum_sim::{LabeledAction, LinkEnds, Micros, Origin, ProtocolInfo, Run, Scenario};

use crate::{protocols, random::Random};

/// The number of runs of each variant, and of the correct protocol.
const RUNS: u64 = 40;

/// How many actions a run tries.
const STEPS: usize = 1_500;

/// A run ends when this many messages are in flight, because it gets slow.
const FLIGHTS_MAX: usize = 300;

/// What can happen next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Move {
    Due,
    Invoke,
    Restart,
    Resume,
    Rejoin,
    Deliver,
    Fire,
    Drop,
    Duplicate,
    Delay,
    Crash,
    CrashDuring,
    Wipe,
    Pause,
    Cut,
    Heal,
    Isolate,
    StepClock,
}

/// The moves that make progress, with their weights.
const PROGRESS: [(Move, usize); 5] =
    [(Move::Due, 400), (Move::Invoke, 20), (Move::Restart, 40), (Move::Resume, 20), (Move::Rejoin, 10)];

const FAULTS: [Move; 13] = [
    Move::Deliver,
    Move::Fire,
    Move::Drop,
    Move::Duplicate,
    Move::Delay,
    Move::Crash,
    Move::CrashDuring,
    Move::Wipe,
    Move::Pause,
    Move::Cut,
    Move::Heal,
    Move::Isolate,
    Move::StepClock,
];

/// Each run gives each fault one of these weights. With all faults at once, a cluster would never get far.
const FAULT_WEIGHTS: [usize; 6] = [0, 0, 1, 2, 6, 20];

/// Checks a family's protocols and their buggy variants.
pub fn check<F: Family>() {
    let runs = env::var("CHAOS_RUNS").map_or(RUNS, |runs| runs.parse().expect("CHAOS_RUNS has to be a number"));
    protocols::of::<F>().into_iter().for_each(|protocol| check_protocol(protocol, runs));
}

fn check_protocol(protocol: &'static ProtocolInfo, runs: u64) {
    let mut made = BTreeSet::new();
    for seed in 0..runs {
        let (variants, joined) = ((protocol.mutants)(), combination(protocol, seed));
        for mutant in [None].into_iter().chain(variants.iter().map(|it| Some(it.id))).chain([joined.as_deref()]) {
            walk(protocol, mutant, seed, &mut made, &mut |_, _, _| {});
        }
    }
    let default = Scenario::with_id(protocol.id, &(protocol.default_choice)(), 0);
    let run = Run::of(protocol, default).expect("the default is valid");
    // Connections never duplicate a message.
    if run.world().members().pairs().into_iter().all(|(a, b)| run.world().channel(a, b) == Channel::Fifo) {
        made.insert(Move::Duplicate);
    }
    assert_eq!(made.len(), PROGRESS.len() + FAULTS.len(), "{} refuses all moves except {made:?}", protocol.id);
}

/// About half of the buggy variants, joined.
fn combination(protocol: &ProtocolInfo, seed: u64) -> Option<String> {
    let mut random = Random(seed);
    let ids: Vec<_> = (protocol.mutants)().iter().map(|mutant| mutant.id).filter(|_| random.below(2) == 0).collect();
    (!ids.is_empty()).then(|| ids.join("+"))
}

type Watch<'a> = &'a mut dyn FnMut(&Run, Micros, &LabeledAction);

/// Makes the runs of the correct protocol, and one of each variant. `watch` sees each action before it's tried.
pub(crate) fn watch_runs(protocol: &'static ProtocolInfo, watch: Watch<'_>) {
    let variants = (protocol.mutants)().into_iter().map(|mutant| Some(mutant.id));
    for (seed, mutant) in (0..).zip([None; RUNS as usize].into_iter().chain(variants)) {
        walk(protocol, mutant, seed, &mut BTreeSet::new(), watch);
    }
}

/// Says which run it was if a handler panics.
struct Culprit(Scenario);

impl Drop for Culprit {
    fn drop(&mut self) {
        if thread::panicking() {
            let Scenario { protocol, seed, .. } = &self.0;
            eprintln!("{protocol} panicked with seed {seed} and {:?}", self.0.choice());
        }
    }
}

/// What a run has shown to be possible stays so.
fn check_memory(run: &Run, shown: &mut BTreeSet<&'static str>) {
    for id in run.properties().iter().filter(|property| property.mode == Mode::Sometimes).map(|property| property.id) {
        if run.verdict(id).is_some_and(|verdict| verdict.holds) {
            shown.insert(id);
        } else {
            assert!(!shown.contains(id), "{id} has forgotten that it was true");
        }
    }
}

/// Makes one run, and adds the moves that weren't refused to `made`. `watch` sees each action before it's tried.
fn walk(protocol: &'static ProtocolInfo, mutant: Option<&str>, seed: u64, made: &mut BTreeSet<Move>, watch: Watch<'_>) {
    let mut random = Random(seed);
    let culprit = Culprit(Scenario::with_id(protocol.id, &choice(protocol, mutant, &mut random), seed));
    let mut run = Run::of(protocol, culprit.0.clone()).expect("the choice is valid");
    let moves = weighted_moves(&mut random);
    let (mut trace, mut shown) = (Trace::default(), BTreeSet::new());
    for _ in 0..STEPS {
        let next = moves[random.below(moves.len())];
        let due = if next == Move::Due { run.next_due() } else { None };
        let event = due.or_else(|| Some((run.now(), action(&run, next, &mut random)?, Origin::Manual)));
        event.iter().for_each(|(at, action, _)| watch(&run, *at, action));
        if event.is_some_and(|(at, action, origin)| run.perform(at, &action, origin, &mut trace).is_ok()) {
            made.insert(next);
            check_memory(&run, &mut shown);
        }
        if run.flights().nth(FLIGHTS_MAX).is_some() {
            return;
        }
    }
}

/// Draws the faults' weights, and lists each move as often as its weight says.
fn weighted_moves(random: &mut Random) -> Vec<Move> {
    let faults = FAULTS.map(|fault| (fault, FAULT_WEIGHTS[random.below(FAULT_WEIGHTS.len())]));
    PROGRESS.into_iter().chain(faults).flat_map(|(next, weight)| vec![next; weight]).collect()
}

/// Draws a size and settings that the protocol accepts.
fn choice(protocol: &ProtocolInfo, mutant: Option<&str>, random: &mut Random) -> Choice {
    let default = (protocol.default_choice)();
    loop {
        let mut choice = Choice { mutant: mutant.map(str::to_owned), ..default.clone() };
        choice.servers = size(protocol.servers.clone(), default.servers, random);
        choice.clients = size(protocol.clients.clone(), default.clients.max(2), random);
        for setting in protocol.settings {
            let any = within(setting.min..=setting.max, random);
            let values = [setting.default, setting.default, setting.min, setting.max, any, any];
            choice.options.insert(setting.id.to_owned(), values[random.below(values.len())]);
        }
        if protocol.check(&choice).is_ok() {
            return choice;
        }
    }
}

/// Mostly the usual size, because a run gets further in a small cluster.
fn size(allowed: RangeInclusive<u8>, usual: u8, random: &mut Random) -> u8 {
    let (min, max) = allowed.into_inner();
    let size = if random.below(3) == 0 { within(min.into()..=max.into(), random) } else { usual.into() };
    u8::try_from(size).unwrap_or(max).clamp(min, max)
}

fn within(range: RangeInclusive<u32>, random: &mut Random) -> u32 {
    let above = random.number() % (u64::from(range.end() - range.start()) + 1);
    range.start() + u32::try_from(above).expect("it's within the range")
}

fn any<T>(items: impl Iterator<Item = T>, random: &mut Random) -> Option<T> {
    let mut items: Vec<T> = items.collect();
    (!items.is_empty()).then(|| items.swap_remove(random.below(items.len())))
}

/// Draws an action for a move, or returns `None` if there isn't one. The run can still refuse it.
fn action(run: &Run, next: Move, random: &mut Random) -> Option<LabeledAction> {
    let (world, members) = (run.world(), run.world().members());
    let node = any(members.iter(), random)?;
    let flight = |random: &mut Random| any(run.flights().map(|flight| flight.name), random);
    let link =
        |random: &mut Random| Some(LinkEnds { a: node, b: any(members.iter(), random)?, both: random.below(2) == 0 });
    let keep = |node: NodeId, random: &mut Random| u32::try_from(random.below(world.unforced_writes(node) + 1));
    Some(match next {
        Move::Due => return None,
        Move::Invoke => {
            let request = run.protocol().parse_request(any(world.sample_requests().iter(), random)?)?;
            LabeledAction::Invoke { client: any(members.client_ids(), random)?, request }
        }
        Move::Restart => {
            LabeledAction::Restart(any(members.iter().filter(|id| world.status(*id) == Status::Down), random)?)
        }
        Move::Resume => LabeledAction::Resume(node),
        Move::Rejoin => LabeledAction::Rejoin(node),
        Move::Deliver => LabeledAction::Deliver(flight(random)?),
        Move::Fire => LabeledAction::Fire { node, timer: any(run.timers(node).into_iter(), random)?.0 },
        Move::Drop => LabeledAction::Drop(flight(random)?),
        Move::Duplicate => LabeledAction::Duplicate(flight(random)?),
        Move::Delay => LabeledAction::Delay(flight(random)?, u64::from(within(1..=2_000, random)) * 1_000),
        Move::Crash => LabeledAction::Crash { node, keep: keep(node, random).ok()? },
        Move::CrashDuring => {
            let step = any([Move::Deliver, Move::Deliver, Move::Fire, Move::Invoke, Move::Restart].iter(), random)?;
            let step = Box::new(action(run, *step, random)?);
            let most = if random.below(2) == 0 { 3 } else { 12 };
            LabeledAction::CrashDuring { step, after: within(0..=most, random), keep: within(0..=4, random) / 3 }
        }
        Move::Wipe => LabeledAction::Wipe(node),
        Move::Pause => LabeledAction::Pause(node),
        Move::Cut => LabeledAction::Cut(link(random)?),
        Move::Heal => LabeledAction::Heal(link(random)?),
        Move::Isolate => LabeledAction::Isolate(node),
        Move::StepClock => LabeledAction::StepClock { node, by_ms: *any([-2_000, -50, 50, 2_000].iter(), random)? },
    })
}
