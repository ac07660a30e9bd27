//! Makes a failing run as short as it can, and records it.

use quorum_kernel::{Choice, Step, Text, Timing, shrink};
use quorum_sim::{History, ProtocolInfo, Recording, Scenario, erase_action};

use super::{
    cluster::{Action, Cluster},
    explain::{violation, why_broken},
};
use crate::{JavaScript, Message};

/// Returns why the run fails, and the shortened run.
pub fn shorten(choice: &Choice, mut actions: Vec<Action>) -> Box<(Text, Recording)> {
    let Ok(start) = Cluster::start(choice) else {
        let history = history_of(choice, actions);
        return Box::new((violation(&history), Recording::of(&history)));
    };
    let broken = |cluster: &Cluster| cluster.monitor.violation(&cluster.world).map(|(property, _)| property.id);
    let property = broken(&replay(&start, &actions));
    actions.retain(|action| !matches!(action, Action::Drop { .. }));
    actions =
        shrink(actions, |fewer| Some(replay(&start, fewer)).filter(|it| broken(it) == property).map(|it| it.actions));
    let history = history_of(choice, actions.clone());
    Box::new((why_broken(&history, &start, &actions), Recording::of(&history)))
}

pub fn history_of(choice: &Choice, actions: Vec<Action>) -> History {
    let scenario = Scenario::with::<JavaScript>(choice, 0);
    let mut history = History::of(ProtocolInfo::of::<JavaScript>(), scenario).expect("the cluster was checked");
    let actions: Vec<_> = actions.into_iter().map(erase_action).collect();
    history.follow(Timing::Asynchronous, &actions).expect("the run was just played");
    history
}

/// Performs the actions that are still possible, until a property breaks.
pub fn replay(start: &Cluster, actions: &[Action]) -> Cluster {
    let mut cluster = start.clone();
    for action in actions {
        if cluster.act(adapted(&cluster, action.clone())).is_err() {
            break;
        }
    }
    cluster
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
