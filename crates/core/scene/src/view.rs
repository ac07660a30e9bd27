//! Turns the open run into a scene.

mod actions;
mod lesson;
mod load;
mod plot;
mod stage;
mod state;
pub(crate) mod views;

use std::sync::Arc;

use quorum_kernel::{LabProtocol, Mode, Monitor, NodeRef, Text, World, hex, inspect::Tone};
use quorum_sim::{History, RequestCost};

use crate::{
    CallCost, Clock, LegendItem, Meters, PropertyMode, PropertyView, Scene, ViolationView, events, open_run::OpenRun,
    timeline,
};

/// The maximum number of scheduled events that a scene lists.
const NEXT_SHOWN: usize = 8;

/// Everything that the page draws.
pub(crate) fn scene<P: LabProtocol>(open_run: &mut OpenRun<P>) -> Scene {
    open_run.operations.update(open_run.history.run().activity_log());
    if open_run.view.as_deref() == Some(views::SPACE_TIME) {
        open_run.diagram.update(&open_run.history);
    }
    let views = views::tabs(open_run);
    let view = views::open(open_run, &views);
    let call = call_cost(open_run);
    let history = &open_run.history;
    let run = history.run();
    let (next, next_hidden) = events::next(history, NEXT_SHOWN);
    let (actions, actions_hidden) = if open_run.manual { actions::list(open_run) } else { (None, 0) };
    let scenario = run.scenario();
    let properties = properties(run.monitor(), run.world());
    let tallies = P::tallies(run.world());
    let before = open_run.before.as_ref();
    let happened = events::happened(history);
    let mut flights = stage::flights(run);
    // The learner didn't see the last delivery that set up a step.
    if open_run.player.as_ref().is_some_and(|player| player.is_at_start(history)) {
        flights.retain(|flight| flight.fate != crate::Fate::Delivered);
    }
    Scene {
        protocol: P::ID.to_owned(),
        title: Text::new(P::ID),
        mutant: scenario.mutant.clone(),
        seed: scenario.seed.to_string(),
        scenario: scenario.clone(),
        clock: clock(history, open_run.next_stop()),
        nodes: stage::nodes(&open_run.history),
        arrangement: P::arrangement(run.world()),
        links: stage::links(run.world()),
        flights: flights.into_iter().map(Arc::new).collect(),
        caption: events::caption(history, happened.clone(), &tallies, before, stores(run.world(), before)),
        happened,
        tallies,
        legend: legend::<P>(run.world()),
        inspector: open_run
            .inspected
            // A lesson's next step can have a smaller cluster.
            .filter(|id| run.world().members().index(*id).is_some())
            .map(|id| state::inspector(id, run.world(), open_run.before.as_ref(), &open_run.since)),
        broke: broke(open_run, &properties),
        properties,
        events: events::window(history, open_run.explanations.causal_roles(history)),
        next,
        next_hidden,
        actions,
        actions_hidden,
        meters: meters(history, call),
        sample_requests: P::sample_requests_in(run.world().config())
            .iter()
            .map(|request| (*request).to_owned())
            .collect(),
        views,
        view,
        load: if const { P::LOAD.is_some() } { load::view(open_run).map(Arc::new) } else { None },
        lesson: open_run.player.as_ref().map(|player| lesson::lesson(player, history)),
        departure: open_run.departure.clone(),
        black_box: None,
        digest: hex(run.world_digest()),
        why: open_run.explanations.why(history).cloned(),
        without: open_run.explanations.without().cloned(),
        timeline: timeline::timeline(&open_run.history, &mut open_run.marks),
    }
}

/// Whether a node has stored something since the world before the last event.
fn stores<P: LabProtocol>(world: &World<P>, before: Option<&World<P>>) -> bool {
    let stored = |node: NodeRef<'_, P>| -> Vec<(u64, String)> {
        stage::slots(world, &node).into_iter().map(|slot| (slot.position, slot.text)).collect()
    };
    before.is_some_and(|before| world.servers().any(|node| stored(before.node(node.id)) != stored(node)))
}

fn clock<P: LabProtocol>(history: &History<P>, next_us: Option<u64>) -> Clock {
    Clock {
        now_us: history.at(),
        event_us: history.run().now(),
        next_us,
        event: history.index(),
        events: history.len(),
        branch: u32::try_from(history.branch()).unwrap_or(u32::MAX),
        clock_faults: history.run().clock_faults(),
    }
}

/// The message kinds that can appear in this cluster. Without clients, theirs are left out.
fn legend<P: LabProtocol>(world: &World<P>) -> Vec<LegendItem> {
    let clients = world.members().clients > 0;
    let shown = P::legend().into_iter().filter(|(look, _)| clients || look.tone != Tone::Client);
    shown.map(|(look, words)| LegendItem { look, words }).collect()
}

fn properties<P: LabProtocol>(monitor: &Monitor<P>, world: &World<P>) -> Vec<PropertyView> {
    let view = |(property, verdict): (&quorum_kernel::Property<P>, quorum_kernel::Verdict)| PropertyView {
        id: property.id.to_owned(),
        title: Text::new(format!("{}-{}", P::ID, property.id)),
        mode: match property.mode {
            Mode::Always => PropertyMode::Always,
            Mode::Eventually => PropertyMode::Eventually,
            Mode::Sometimes => PropertyMode::Sometimes,
        },
        holds: verdict.holds,
        detail: verdict.detail,
        fault_model: fault_model((property.fault_model)(world.config())),
    };
    monitor.verdicts(world).into_iter().map(view).collect()
}

/// The property that the learner asked about, if the event at the cursor made it false.
fn broke<P: LabProtocol>(open_run: &OpenRun<P>, properties: &[PropertyView]) -> Option<ViolationView> {
    let broke = open_run.broke.as_ref()?;
    let event = open_run.history.event(open_run.history.branch(), open_run.history.index())?;
    let property = properties.iter().find(|property| property.id == broke.property && event.chain == broke.chain)?;
    Some(ViolationView { property: property.title.clone(), detail: property.detail.clone() })
}

fn fault_model(fault_model: Option<quorum_kernel::FaultModel>) -> Text {
    let Some(fault_model) = fault_model else { return Text::new("promise-none") };
    let kinds = [
        (fault_model.loss, "fault-loss"),
        (fault_model.duplication, "fault-duplication"),
        (fault_model.crash, "fault-crash"),
        (fault_model.wipe, "fault-wipe"),
        (fault_model.timing, "fault-timing"),
    ];
    let allowed: Vec<_> = kinds.into_iter().filter(|(allowed, _)| *allowed).map(|(_, id)| Text::new(id)).collect();
    if allowed.is_empty() {
        return Text::new("promise-no-faults");
    }
    Text::new("promise").with("faults", allowed.into_iter().collect::<quorum_kernel::Arg>())
}

/// The cost of the last client request. Only computed again after a client has sent a request or received a reply.
fn call_cost<P: LabProtocol>(open_run: &mut OpenRun<P>) -> Option<CallCost> {
    let history = &open_run.history;
    let key = (history.branch(), history.run().activity_log().at_clients());
    if open_run.call_cost.0 != Some(key) {
        open_run.call_cost = (Some(key), history.request_cost().map(cost));
    }
    open_run.call_cost.1.clone()
}

fn cost<P: LabProtocol>(request_cost: RequestCost<P>) -> CallCost {
    let RequestCost { call, messages, bytes, hops, forced_writes } = request_cost;
    let kind = |(kind, count)| (P::kind_name(kind), count);
    CallCost {
        client: call.client,
        request: call.request.to_string(),
        messages: messages.into_iter().map(kind).collect(),
        bytes,
        hops,
        forced_writes,
        elapsed_us: call.reply.map_or(0, |(at, _)| at - call.call),
    }
}

fn meters<P: LabProtocol>(history: &History<P>, call: Option<CallCost>) -> Meters {
    let run = history.run();
    let (costs, mark) = (run.costs(), run.mark());
    let since = match &mark.action {
        None => Text::new("cost-since-start"),
        Some(action) => Text::new("cost-since-act").with("act", action.as_ref()),
    };
    Meters {
        since,
        messages: costs.messages - mark.costs.messages,
        lost: costs.lost - mark.costs.lost,
        forced_writes: costs.forced_writes - mark.costs.forced_writes,
        elapsed_us: history.at() - mark.at,
        call,
    }
}
