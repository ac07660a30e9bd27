//! Decides whether a long run that has ended early counts as a failure, and shrinks its ending.

use quorum_kernel::{Choice, Status, Text, shrink, text};
use quorum_sim::Recording;

use super::{
    calm::{Calm, Stop},
    prefix::Prefix,
};
use crate::judge::{
    aim::{
        cluster::{Action, Cluster, Flight},
        dice::Dice,
        explain::why_broken,
        meter::has_outgrown_limits,
        shorten::{history_of, replay},
    },
    trial::Trial,
};

/// The most events that shrinking can take.
const WORK_MAX: usize = 50_000;

/// Returns why the run fails, and its recording. That has the start of the ending in `step_from`.
pub fn confirm(choice: &Choice, prefix: &Prefix, index: usize, stop: Stop) -> Option<(Text, Recording)> {
    let start = &prefix.checkpoints[index];
    let (is_stuck, work_end) = (matches!(stop, Stop::Stuck(_)), prefix.work() + WORK_MAX);
    let (Stop::Violation(ending) | Stop::Stuck(ending)) = stop else { return None };
    let reproduce = |actions: &[Action]| {
        let mut cluster = replay(&start.cluster, actions);
        // A try only waits as long as in a short run. The result then gets the whole wait.
        cluster.requests = 0;
        match cluster.monitor.violation(&cluster.world) {
            Some((_, why)) => {
                (!is_stuck && !has_outgrown_limits(&cluster.world, &why)).then_some((why.id, cluster.actions))
            }
            None => (is_stuck && stays_stuck(cluster.clone())).then_some((String::new(), cluster.actions)),
        }
    };
    let (kind, ending) = reproduce(&ending)?;
    let shorter = |actions: &[Action]| {
        (prefix.work() < work_end).then(|| reproduce(actions))?.filter(|(other, _)| *other == kind).map(|it| it.1)
    };
    let without_drops: Vec<_> = ending.iter().filter(|it| !matches!(it, Action::Drop { .. })).cloned().collect();
    let shrunk = shrink(shorter(&without_drops).unwrap_or_else(|| ending.clone()), shorter);
    let ending = [shrunk, ending].into_iter().find(|it| !is_stuck || stays_stuck(replay(&start.cluster, it)))?;

    // Old messages that the ending doesn't need would only clutter the stage.
    let mut cluster = start.cluster.clone();
    for flight in cluster.flights() {
        if !ending.iter().any(|action| Flight::in_action(action).as_ref() == Some(&flight)) {
            cluster.lose(flight).ok()?;
        }
    }
    let first = (start.position + cluster.actions.len()) as u32;
    let mut cluster = replay(&cluster, &ending);
    if is_stuck {
        cluster.lose_all().ok()?;
    }
    let history = history_of(choice, [&prefix.actions[..start.position], &cluster.actions].concat());
    let (why, recording) = if is_stuck {
        // The stage's own schedule has the last word.
        Trial::resume(history, cluster.world.config().contract, 0, Trial::settle)?
    } else {
        (why_broken(&history, &start.cluster, &ending), Recording::of(&history))
    };
    let why = if index == 0 { why } else { text!("node-after-long-run", why, event = first + 1) };
    Some((why, Recording { step_from: Some(first), ..recording }))
}

/// Whether a request gets no reply, although enough servers are up and no further message is lost.
fn stays_stuck(mut cluster: Cluster) -> bool {
    let up: Vec<_> = cluster.world.servers().filter(|node| node.status == Status::Up).map(|node| node.id).collect();
    let all = usize::from(cluster.world.members().servers);
    up.len() + usize::from(all >= 3) >= all
        && cluster.lose_all().is_ok()
        && matches!(Calm::among(&up).settle(&mut cluster, &mut Dice::new(0)), Err(Stop::Stuck(_)))
}
