//! The generic API of `quorum-sim`. The protocol has to have the messages `Call` and `Reply`, and the bug `forgets-calls`.

use std::{any::Any, fmt::Debug};

use quorum_kernel::{Choice, FaultModel, LabProtocol, NodeId, Trace, World, digest, hex};
use quorum_sim::{
    ActivityLog, AnyEvent, AnyHistory, AnyRun, Availability, Branch, CausalPast, Cause, Causes, ClientCall, Costs,
    Counterfactual, CounterfactualError, EVENTS_MAX, Event, ExplainedCause, Finding, Flight, History, LabeledAction,
    Offer, Origin, Recording, Replay, RequestCost, Run, Scenario, sweep_seed, sweep_seed_within, swept_run,
};
use serde_json::{Value, json};

pub fn all<P: LabProtocol>() -> Value {
    json!({
        "run": run::<P>(), "history": history::<P>(), "branches": branches::<P>(), "causes": causes::<P>(),
        "counterfactual": counterfactual::<P>(), "recording": recording::<P>(), "any": any::<P>(), "sweeps": sweeps::<P>(),
    })
}

/// Only has to compile: the traits that these types have with every protocol.
fn traits<P: LabProtocol>() {
    fn shareable<T: Debug + Send + Sync + 'static>() {}
    fn cloneable<T: Clone + Debug + Send + Sync + 'static>() {}
    fn comparable<T: Clone + Debug + Eq>() {}
    (cloneable::<Run<P>>(), cloneable::<Finding>(), shareable::<History<P>>(), shareable::<Branch<P>>());
    (shareable::<Causes<P>>(), shareable::<Replay<P>>(), comparable::<Event<P>>(), comparable::<Offer<P>>());
    (comparable::<LabeledAction<P>>(), comparable::<Counterfactual>(), comparable::<CausalPast>());
}

pub fn buggy<P: LabProtocol>() -> Choice {
    Choice { mutant: Some("forgets-calls".into()), ..P::default_choice() }
}

pub fn invoke<P: LabProtocol>() -> String {
    format!("invoke c1 {}", P::sample_requests()[0])
}

fn action<P: LabProtocol>(label: &str) -> LabeledAction<P> {
    label.parse().unwrap()
}

/// The first reply is dropped in event 3, so the server executes the call twice.
pub fn broken<P: LabProtocol>() -> History<P> {
    let mut history = History::<P>::new(Scenario::with::<P>(&buggy::<P>(), 7)).unwrap();
    history.act(action(&invoke::<P>())).unwrap();
    history.forward().unwrap();
    history.act(action("drop n1>c1 Reply#1")).unwrap();
    history.advance(1_000_000, EVENTS_MAX).unwrap();
    history
}

fn state<P: LabProtocol>(run: &Run<P>) -> Value {
    let Costs { messages, lost, forced_writes } = run.costs();
    json!([run.now(), hex(run.chain()), hex(run.world_digest()), messages, lost, forced_writes, run.clock_faults()])
}

fn labels<P: LabProtocol>(history: &History<P>) -> Value {
    let describe = |event: &Event<P>| {
        let Event { at, origin, action, messages, notes, chain, .. } = event;
        format!("{at} {origin:?} {action} {} {} {}", messages.len(), notes.len(), hex(*chain))
    };
    history.events_of(history.branch()).map(describe).collect()
}

fn run<P: LabProtocol>() -> Value {
    let scenario = Scenario::of::<P>(3);
    let config: P::Config = P::configure(&scenario.choice()).unwrap();
    let (mut run, mut trace) = (Run::<P>::with_config(scenario.clone(), config).unwrap(), Trace::<P>::default());
    run.perform(5, &action(&invoke::<P>()), Origin::Manual, &mut trace).unwrap();
    let before: Run<P> = run.clone();
    let (at, due, origin) = run.next_due().unwrap();
    let flights: Vec<&Flight<P::Message>> = before.flights().collect();
    let timers: Vec<(P::Timer, u64, u64)> = run.timers(NodeId::client(1));
    let offers: Vec<Offer<P>> = run.offers(5);
    let offers = offers.iter().filter(|offer| offer.availability == Availability::Yes);
    let effects = [run.effects_of(at, &due), run.preview_effects(at, &due).map(|all| all.len() as u32)];
    run.perform(at, &due, origin, &mut trace).unwrap();
    let delivered: &P::Message = &run.delivered().unwrap().flight.message;
    json!({
        "new": state(&Run::<P>::new(scenario).unwrap()), "before": state(&before), "after": state(&run),
        "flights": flights.iter().map(|it| json!([it.name.label::<P>(), it.sent, it.due])).collect::<Value>(),
        "timers": timers.iter().map(|(timer, from, to)| json!([timer.to_string(), from, to])).collect::<Value>(),
        "offers": offers.map(|offer| (offer.action.to_string(), json!(offer.due))).collect::<Value>(),
        "upcoming": run.upcoming().map(|(at, action, _)| format!("{at} {action}")).collect::<Value>(),
        "effects": effects, "delivered": P::kind_name(P::kind(delivered)),
        "changes": [run.message_changes().len(), run.lost().len(), run.eras().len()],
        "has-look": before.look_of(&due).is_some(), "is-clock-fault": before.clock_fault(at, &due),
        "refuses": [run.refusal(at, &action("restart n1")).is_some(), run.refusal(at, &action("crash n1")).is_some()],
        "is-safe": run.monitor().violation(run.world()).is_none(), "seed": run.scenario().seed, "mark": run.mark().at,
    })
}

fn history<P: LabProtocol>() -> Value {
    let mut history = broken::<P>();
    let (events, end, len) = (labels(&history), state(history.run()), history.len());
    let log: &ActivityLog<P> = history.run().activity_log();
    let calls: Vec<ClientCall<P>> = log.calls();
    let cost: Option<RequestCost<P>> = history.request_cost();
    let world: World<P> = history.world_at(2);
    let correct = history.rerun(Scenario::of::<P>(7)).unwrap();
    let mut cursors = Vec::new();
    let moves: [fn(&mut History<P>); 6] = [
        |history| assert!(history.back()),
        |history| history.seek(2),
        |history| drop(history.forward()),
        |history| history.set_time(50_000),
        |history| drop(history.forward_due()),
        |history| history.seek_time(1),
    ];
    for step in moves {
        step(&mut history);
        cursors.push(json!([history.index(), history.at(), history.next_at(), history.due_at()]));
    }
    json!({
        "events": events, "end": end, "cursors": cursors, "run-at": state(&history.run_at(3)),
        "in-flight": world.in_flight().count(), "manual": history.manual_actions(), "traced": history.trace().happened.len(),
        "broke-at": history.broke_at("at-most-once", len), "is-in-time-order": history.is_in_time_order(),
        "calls": calls.iter().map(|it| json!([it.request.to_string(), it.call, it.reply.as_ref().map(|it| it.0)])).collect::<Value>(),
        "cost": cost.map(|cost| [cost.hops, cost.forced_writes, cost.messages.values().sum()]),
        "rerun": [state(correct.run()), json!(correct.first_difference_to(&history))],
        "is-empty": [history.is_empty(), history.sent_at_start().is_empty()],
    })
}

fn branches<P: LabProtocol>() -> Value {
    let mut history = broken::<P>();
    history.seek(2);
    history.avoid_manual_action().unwrap();
    history.act_without_replay(action("crash n1")).unwrap();
    history.act_in_turn(action("restart n1")).unwrap();
    history.leave_manual_actions().unwrap();
    history.advance(500_000, EVENTS_MAX).unwrap();
    let (branch, events) = (history.branch(), labels(&history));
    let describe = |branch: &Branch<P>| json!([branch.parent, branch.base(), branch.len(), branch.events.len()]);
    json!({
        "events": events, "all": history.branches().iter().map(describe).collect::<Value>(),
        "shared": history.shared(0, branch), "shares": [history.shares(0, 2), history.shares(0, 3)],
        "third": history.event(0, 3).map(|event| event.action.verb()), "goes": [history.go(0), history.go(99)],
        "refuses": history.act(action("restart n1")).is_err(),
    })
}

fn causes<P: LabProtocol>() -> Value {
    let (history, mut causes) = (broken::<P>(), Causes::<P>::default());
    let direct =
        |event| causes.direct(&history, event).iter().map(|Cause { event, why }| format!("{event} {why:?}")).collect();
    let direct: Vec<Value> = (1..=history.len()).map(direct).collect();
    let past: CausalPast = causes.past(&history, history.len());
    let explained: Vec<ExplainedCause> = causes.explain(&history, &past, 10);
    json!({
        "direct": direct, "past": [past.effect, past.direct, past.events, past.older],
        "explained": explained.iter().map(|it| json!([it.event, it.direct, it.leads_to, it.because.is_empty()])).collect::<Value>(),
    })
}

fn counterfactual<P: LabProtocol>() -> Value {
    let mut history = broken::<P>();
    let other: Counterfactual = history.without(3).unwrap();
    let first = other.first.clone().unwrap();
    json!({
        "removed": [other.event, other.label, other.branch, other.until, other.cut_short, other.passed_over],
        "first": ([first.with, first.without].map(|moment| moment.map(|it| (it.event, it.at, it.label)))),
        "sides": ([other.with, other.without].map(|side| [side.messages, side.lost, side.answered])),
        "nodes": other.nodes, "properties": other.properties, "is-same": other.same(),
        "refuses": [
            matches!(history.without(2), Err(CounterfactualError::NotManual(_))),
            matches!(history.without(99), Err(CounterfactualError::NoEvent(99))),
        ],
    })
}

/// What a recording means, whatever its format.
pub fn recorded(recording: &Recording) -> Value {
    let actions = recording.actions.iter().map(|it| format!("{} {} {}", it.event, it.at_us, it.action));
    json!([
        recording.events,
        recording.actions.len(),
        hex(digest(&actions.collect::<String>())),
        recording.marks.last()
    ])
}

fn recording<P: LabProtocol>() -> Value {
    let history = broken::<P>();
    let mut recording = Recording::of(&history);
    let Replay::<P> { history: again, departure } = recording.replay().unwrap();
    let all = [&recording, &Recording::brief(&history), &Recording::upto(&history, 0, 3)].map(recorded);
    recording.scenario.seed += 1;
    json!({
        "all": all, "again": state(again.run()), "departs": departure.is_some(),
        "departs-with-other-seed": recording.replay::<P>().unwrap().departure.map(|it| [it.agreed, it.departed]),
    })
}

fn any<P: LabProtocol>() -> Value {
    let mut history: Box<dyn AnyHistory> = Box::new(History::<P>::new(Scenario::of::<P>(1)).unwrap());
    let original = broken::<P>();
    history.restart(Scenario::clone(original.run().scenario())).unwrap();
    let departure = Recording::of(&original).replay_in(&mut *history).unwrap();
    let mut verdicts = Vec::new();
    history.replay(0, history.len(), &mut |index, run: &dyn AnyRun| {
        verdicts.push((index, run.verdict("at-most-once").unwrap().holds));
        true
    });
    let crash = history.parse("crash n1").unwrap();
    history.act_at(history.at(), &crash).unwrap();
    let run: &dyn Any = history.run();
    json!({
        "departs": departure.is_some(), "verdicts": verdicts, "run": run.downcast_ref::<Run<P>>().map(state),
        "labels": history.events_of(0).map(|event| event.label().to_string()).collect::<Value>(),
        "midways": history.run_at(1).midways().iter().map(|it| (it.at, it.delivery.to_string())).collect::<Vec<_>>(),
        "first": AnyEvent::from(original.event(0, 1).unwrap()).label().as_str(),
    })
}

pub fn found(finding: Finding) -> Value {
    json!([finding.seed, finding.property, recorded(&finding.recording)])
}

fn sweeps<P: LabProtocol>() -> Value {
    let (correct, buggy) = (P::default_choice(), buggy::<P>());
    let only_loss = FaultModel { duplication: false, crash: false, ..FaultModel::ALL_BUT_WIPE };
    json!({
        "correct": ([0, 1, 2].map(|seed| sweep_seed::<P>(&correct, seed).map(found))),
        "buggy": ([0, 1, 2].map(|seed| sweep_seed::<P>(&buggy, seed).map(found))),
        "within": ([0, 1, 2].map(|seed| sweep_seed_within::<P>(&buggy, seed, only_loss).map(found))),
        "runs": ([0, 1, 2].map(|seed| state(&swept_run::<P>(&correct, seed)))),
    })
}
