//! Finds the event after which a failure could no longer be avoided.
//!
//! From a point in the run, all faults are repaired, and the clients still make their remaining requests. If the run
//! fails that way in each of a few schedules, the point is too late. A binary search finds a first such point.

use quorum_kernel::{Contract, Trace, digest};
use quorum_sim::{History, LabeledAction, Micros, Origin, Run};

use crate::{JavaScript, client::Stage, spec};

const SCHEDULES: u32 = 6;
/// How many of a schedule's first events deliver a random message.
const SHUFFLED: u32 = 30;
/// How long clients wait for their replies.
const PATIENCE_US: Micros = 5_000_000;
/// A schedule that takes more events shows nothing.
const EVENTS_MAX: u32 = 3_000;

/// `property` is the one that the run violates, or `None` if a request gets no reply or an order stays unfinished.
pub fn find(history: &History, property: Option<&str>) -> Option<u32> {
    let is_too_late = |event: u32| {
        let later = history.events_of(history.branch()).skip(event as usize).map(|event| &event.action);
        let requests = Vec::from_iter(later.filter(|action| matches!(action, LabeledAction::Invoke { .. })));
        let run = history.run_at(event);
        (0..SCHEDULES).all(|schedule| fails(run.clone(), &requests, schedule, property))
    };
    // Most failures are decided near the end, where trying is cheap.
    let (mut late, mut stride) = (Some(history.len()).filter(|end| is_too_late(*end))?, 1);
    while is_too_late(late.saturating_sub(stride)) {
        if late <= stride {
            return Some(0);
        }
        (late, stride) = (late - stride, 2 * stride);
    }
    let between = Vec::from_iter(late.saturating_sub(stride) + 1..late);
    Some(between.get(between.partition_point(|event| !is_too_late(*event))).copied().unwrap_or(late))
}

/// Whether a lock can be waiting for a client that has made way for another one. No repair brings that client back.
fn needs_absent_client(run: &Run) -> bool {
    let (world, _) = run.downcast::<JavaScript>().expect("it runs a learner's code");
    let mut others = spec::clients(world).flat_map(|(id, client)| client.others(id));
    world.config().contract == Contract::Lock && others.any(|(_, stage)| stage != Stage::Idle)
}

fn fails(mut run: Run, requests: &[&LabeledAction], schedule: u32, property: Option<&str>) -> bool {
    if property.is_none() && needs_absent_client(&run) {
        return false;
    }
    let mut trace = Trace::default();
    let mut act =
        |run: &mut Run, action: &LabeledAction| drop(run.perform(run.now(), action, Origin::Manual, &mut trace));
    let nodes =
        Vec::from_iter(run.downcast::<JavaScript>().expect("it runs a learner's code").0.nodes().map(|node| node.id));
    for repair in [LabeledAction::Restart, LabeledAction::Resume, LabeledAction::Rejoin] {
        nodes.iter().for_each(|node| act(&mut run, &repair(*node)));
    }
    // Timeouts are random, so any server's can come first.
    let node = nodes[schedule as usize % nodes.len()];
    if let Some((timer, ..)) = run.timers(node).into_iter().min_by_key(|(.., due)| *due) {
        act(&mut run, &LabeledAction::Fire { node, timer });
    }
    let (mut requests, mut deadline) = (requests.iter(), run.now() + PATIENCE_US);
    for event in 0..EVENTS_MAX {
        let (world, monitor) = run.downcast::<JavaScript>().expect("it runs a learner's code");
        if let Some((violated, _)) = monitor.violation(world) {
            return Some(violated.id) == property;
        }
        let flights = run.flights().count() as u64;
        if schedule + 1 < SCHEDULES && event < SHUFFLED && flights > 0 {
            let chosen = run.flights().nth((digest(&(schedule, event)) % flights) as usize).map(|flight| flight.name);
            chosen.into_iter().for_each(|name| act(&mut run, &LabeledAction::Deliver(name)));
        } else if spec::clients(world).all(|(_, client)| client.requests.is_empty())
            && (requests.len() > 0 || spec::orders(monitor).unfinished(|_| true).next().is_none())
        {
            let Some(request) = requests.next() else { return false };
            act(&mut run, request);
            deadline = run.now() + PATIENCE_US;
        } else {
            let Some((at, action, origin)) = run.next_due().filter(|(at, ..)| *at <= deadline) else {
                return property.is_none();
            };
            // The scenario's own faults go on, so this isn't a run without them.
            if matches!(action, LabeledAction::Drop(_) | LabeledAction::Crash { .. } | LabeledAction::Cut(_))
                || run.perform(at, &action, origin, &mut Trace::default()).is_err()
            {
                return false;
            }
        }
    }
    false
}
