//! Makes a failing run as short as it can, and records it.

use quorum_kernel::{Choice, Step, Text, Timing, shrink};
use quorum_sim::{History, ProtocolInfo, Recording, Scenario, erase_action};

use super::cluster::{Action, Cluster};
use crate::{JavaScript, Message};

/// Returns why the run fails, and the shortened run.
pub fn shorten(choice: &Choice, mut actions: Vec<Action>) -> Box<(Text, Recording)> {
    if let Ok(start) = Cluster::start(choice) {
        let property = replay(&start, &actions).map(|(property, _)| property);
        let reproduce = |actions: &[Action]| Some(replay(&start, actions).filter(|it| Some(it.0) == property)?.1);
        actions.retain(|action| !matches!(action, Action::Drop { .. }));
        actions = shrink(actions, reproduce);
    }
    let scenario = Scenario::with::<JavaScript>(choice, 0);
    let mut history = History::of(ProtocolInfo::of::<JavaScript>(), scenario).expect("the cluster was checked");
    let actions: Vec<_> = actions.into_iter().map(erase_action).collect();
    history.follow(Timing::Asynchronous, &actions).expect("the run was just played");
    let violation = history.run().downcast::<JavaScript>().and_then(|(world, monitor)| monitor.violation(world));
    let (_, why) = violation.expect("the run has just failed");
    Box::new((why, Recording::of(&history)))
}

/// Performs the actions that are still possible. If a property breaks, returns its ID and the actions up to there.
fn replay(start: &Cluster, actions: &[Action]) -> Option<(&'static str, Vec<Action>)> {
    let mut cluster = start.clone();
    let run = actions.iter().try_for_each(|action| cluster.act(adapted(&cluster, action.clone())).map(drop)).err()?;
    Some((cluster.monitor.violation(&cluster.world)?.0.id, run))
}

/// Without an earlier action, a message can have another term or index. Then the newest of its kind takes its place.
fn adapted(cluster: &Cluster, mut action: Action) -> Action {
    if let Action::Step(Step::Deliver { from, to, message })
    | Action::CrashDuring { step: Step::Deliver { from, to, message }, .. }
    | Action::Duplicate { from, to, message } = &mut action
    {
        let on_link = |wanted: &Message| {
            cluster.world.in_flight().any(|flight| (flight.from, flight.to, flight.message) == (*from, *to, wanted))
        };
        let mut sent = cluster.fresh.iter().rev().map(|flight| &flight.message);
        if !on_link(message)
            && let Some(other) = sent.find(|other| other.kind_name() == message.kind_name() && on_link(other))
        {
            *message = other.clone();
        }
    }
    action
}
