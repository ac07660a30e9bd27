//! Finds moments for a `turn` step, in which the learner is a node.

use quorum_kernel::digest;
use quorum_lesson::{Lesson, Turn};
use quorum_lesson_runner::{AnyProtocol, BoundLesson};
use quorum_sim::{History, LabeledAction, Micros, Scenario};
use serde_json::{Value, json};

use super::{
    attacks::{self, Plan, TAIL_MS, Target},
    tasks::moves,
};

/// How many events are looked at in one run.
const EVENTS: usize = 300;

/// An event in the run of a plan.
struct Moment {
    /// How many of the plan's actions come before it.
    actions: usize,
    at: Micros,
    event: LabeledAction,
    /// The run just before it.
    run: quorum_sim::Run,
}

/// The first events that happen by themselves while a plan is played.
fn moments(protocol: &AnyProtocol, scenario: &Scenario, plan: &Plan) -> Vec<Moment> {
    let (Ok(mut history), mut found) = (History::of(protocol.info, scenario.clone()), Vec::new()) else {
        return Vec::new();
    };
    let end = plan.last().map_or(0, |(at, _)| *at) + TAIL_MS;
    for (actions, (ms, action)) in plan.iter().map(|(ms, action)| (*ms, Some(action))).chain([(end, None)]).enumerate()
    {
        while let Some((at, event, _)) = history.run().next_due().filter(|due| due.0 <= ms * 1_000) {
            found.push(Moment { actions, at, event, run: history.run().clone() });
            if found.len() == EVENTS || history.forward_due().is_err() {
                return found;
            }
        }
        history.set_time(ms * 1_000);
        if action.is_none_or(|action| attacks::act(&mut history, action).is_none()) {
            break;
        }
    }
    found
}

/// The task for a moment, whose run continues until `end`, and its turn. `None` if there's nothing to ask.
fn task(protocol: &AnyProtocol, scenario: &Scenario, plan: &Plan, moment: &Moment, end: u64) -> Option<(Value, Turn)> {
    let (before, after) = plan.split_at(moment.actions);
    let next = after.first().map_or(end, |(at, _)| *at).max(moment.at.div_ceil(1_000));
    let later = [vec![json!({ "run-for-us": (next * 1_000 - moment.at).max(1) })], moves(after, next, end)].concat();
    let start = moves(before, 0, before.last().map_or(0, |(at, _)| *at));
    let task = json!({ "start": start, "on": protocol.info.label(&moment.event), "moves": later });
    let mut step = task.clone();
    step["id"] = "turn".into();
    let lesson = json!({ "format": 1, "id": "turn", "minutes": 1, "scenario": scenario, "steps": [{ "turn": step }] });
    let lesson = BoundLesson::new(protocol.clone(), Lesson::parse(&lesson.to_string()).ok()?).ok()?;
    Some((task, quorum_lesson_runner::turn_of(protocol, &lesson.steps[0]).ok()?))
}

/// The first moment of an attack in which the bug is an answer. The rest of the attack then shows its harm.
pub fn in_attack(target: &Target<'_>, plan: &Plan) -> Option<Value> {
    let (protocol, correct) = (target.protocol, target.with_bug(None).scenario);
    let end = plan.last()?.0 + target.breaks_after(plan, TAIL_MS)?;
    let pairs = moments(protocol, &correct, plan).into_iter().zip(moments(protocol, &target.scenario, plan));
    let effects = |moment: &Moment| moment.run.preview_effects(moment.at, &moment.event);
    let (moment, _) =
        pairs.take_while(|(own, bug)| own.event == bug.event).find(|(own, bug)| effects(own) != effects(bug))?;
    let (task, turn) = task(protocol, &correct, plan, &moment, end)?;
    (turn.answers.len() > 2 && turn.answers.iter().any(|answer| answer.variant == target.scenario.mutant))
        .then_some(task)
}

/// A moment in a run without faults, in which the node has something to do. The seed picks the requests and the moment.
pub fn from_seed(protocol: &AnyProtocol, scenario: &Scenario, seed: u64) -> Option<Value> {
    let roll = |purpose: usize, bound: usize| (digest(&(seed, purpose as u64)) >> 32) as usize % bound.max(1);
    let requests = attacks::requests(protocol.info, scenario);
    let request = |number: usize| {
        let (client, request) =
            (1 + roll(number, scenario.clients.into()), requests.get(roll(3 + number, requests.len()))?);
        Some((400 + 30 * number as u64, format!("invoke c{client} {request}")))
    };
    let plan: Plan = (0..3).filter(|_| scenario.clients > 0).filter_map(request).collect();
    let moments = moments(protocol, scenario, &plan);
    // What follows the requests matters more than the start and the quiet end.
    let first = moments.iter().position(|moment| moment.actions > 0).unwrap_or(0);
    let moment = moments.get(first + roll(6, (moments.len() - first).min(30)))?;
    let plan = plan[..moment.actions].to_vec();
    let (task, turn) = task(protocol, scenario, &plan, moment, moment.at / 1_000 + 30)?;
    (!turn.right().lines.is_empty()).then_some(task)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_protocol_has_turns() {
        for view in quorum_dispatch::protocols() {
            let protocol = crate::any_protocol::listed(&view.id).expect("it's listed");
            let choice = view.choice;
            let json =
                json!({ "protocol": view.id, "servers": choice.servers, "clients": choice.clients, "seed": "1" });
            let scenario: Scenario = serde_json::from_value(json).expect("it's a scenario");
            let tasks = (0..60).filter_map(|seed| from_seed(&protocol, &scenario, seed)).take(6);
            let events = Vec::from_iter(tasks.map(|task| task["on"].to_string()));
            assert!(events.iter().any(|event| *event != events[0]), "{} only has {events:?}", view.id);
        }
    }
}
