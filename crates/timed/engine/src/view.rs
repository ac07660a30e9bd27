//! Turns the open run into a scene.

mod actions;
mod cards;
mod handovers;
mod lesson;
mod load;
mod plot;
mod rules;
mod stage;
mod state;
mod traces;
pub(crate) mod views;

use std::sync::Arc;

use quorum_kernel::{
    Mode, Text, Verdict, hex,
    inspect::{Picture, Tone},
};
use quorum_lesson_runner::Task;
use quorum_sim::{AnyWorld, History, PropertyInfo, ProtocolInfo, RequestCost, Run};

use crate::{
    CallCost, Clock, LegendItem, Meters, OpenView, PropertyMode, PropertyView, Scene, ViewBody, ViolationView, events,
    explanations::property_title, open_run::OpenRun, timeline,
};

/// The maximum number of scheduled events that a scene lists.
const NEXT_SHOWN: usize = 8;

/// Everything that the page draws.
pub(crate) fn scene(open_run: &mut OpenRun) -> Scene {
    let protocol = open_run.history.protocol();
    open_run.operations.update(open_run.history.run().activity_log());
    if open_run.view.as_deref() == Some(views::SPACE_TIME) {
        open_run.diagram.update(&open_run.history);
    }
    let views = views::tabs(open_run);
    let view = views::open(open_run, &views);
    let shows_loss = matches!(&view, Some(OpenView { body: ViewBody::Picture(own), .. }) if has_losses(&own.picture));
    let call = call_cost(open_run);
    let history = &open_run.history;
    let run = history.run();
    let (next, next_hidden) = events::next(history, NEXT_SHOWN);
    let (actions, actions_hidden) = if open_run.manual { actions::list(open_run) } else { (None, 0) };
    let scenario = run.scenario();
    let mut properties = properties(run);
    // Only the page asks for cards. Outside programs rely on getting just the protocol's own properties.
    if open_run.shows_cards {
        properties.extend(requests_answered(run, &properties));
    }
    let tallies = run.world().tallies();
    let before = open_run.before.as_deref();
    let happened = events::happened(history);
    let mut flights = stage::flights(run);
    // The learner didn't see the last delivery that set up a step.
    if open_run.player.as_ref().is_some_and(|player| player.is_at_start(history)) {
        flights.retain(|flight| flight.fate != crate::Fate::Delivered);
    }
    if open_run.shows_cards && open_run.player.is_none() {
        handovers::hide_detours(history, &mut flights);
    }
    let mut nodes = stage::nodes(history);
    let mut caption = events::caption(history, happened.clone(), &tallies, before, stores(run.world(), before));
    if let Some(player) = &open_run.player {
        traces::add(&mut nodes, history, player.opened().map_or(0, |(_, start)| start));
        lesson::name_the_move(&mut caption, player, history);
    }
    Scene {
        protocol: protocol.id.to_owned(),
        title: Text::new(protocol.id),
        mutant: scenario.mutant.clone(),
        seed: scenario.seed.to_string(),
        scenario: scenario.clone(),
        clock: clock(history, open_run.next_stop()),
        nodes,
        arrangement: run.world().arrangement(),
        links: stage::links(run.world()),
        flights: flights.into_iter().map(Arc::new).collect(),
        caption,
        happened,
        tallies,
        legend: legend(run),
        inspector: open_run
            .inspected
            // A lesson's next step can have a smaller cluster.
            .filter(|id| run.world().members().index(*id).is_some())
            .map(|id| state::inspector(id, run.world(), open_run.before.as_deref(), &open_run.since)),
        cards: open_run.shows_cards.then(|| cards::view(open_run).into()),
        has_rules: !protocol.rules.is_empty(),
        rules: open_run.shows_rules.then(|| rules::sheet(open_run)),
        broke: broke(open_run, &properties).or_else(|| quizzed(open_run, &properties)),
        properties,
        events: events::window(history, open_run.explanations.causal_roles(history)),
        next,
        next_hidden,
        actions,
        actions_hidden,
        meters: meters(history, call),
        sample_requests: run.world().sample_requests().iter().map(|request| (*request).to_owned()).collect(),
        views,
        view,
        load: protocol.has_load.then(|| load::view(open_run)).flatten().map(Arc::new),
        lesson: open_run.player.as_ref().map(|player| lesson::lesson(player, history, shows_loss)),
        departure: open_run.departure.clone(),
        black_box: None,
        digest: hex(run.world_digest()),
        why: open_run.explanations.why(history).cloned(),
        without: open_run.explanations.without().cloned(),
        timeline: timeline::timeline(&open_run.history, &mut open_run.marks),
    }
}

fn has_losses(picture: &Picture) -> bool {
    match picture {
        Picture::Logs { logs: rows, .. } | Picture::Shelves(rows) => rows.iter().any(|row| !row.lost.is_empty()),
        Picture::Databases(all) => all.iter().flat_map(|own| &own.tables).any(|table| !table.lost.is_empty()),
        _ => false,
    }
}

/// Whether a node has stored something since the world before the last event.
fn stores(world: &dyn AnyWorld, before: Option<&dyn AnyWorld>) -> bool {
    let stored = |world: &dyn AnyWorld, id| -> Vec<(u64, String)> {
        stage::slots(world, id).into_iter().map(|slot| (slot.position, slot.text)).collect()
    };
    before.is_some_and(|before| world.members().server_ids().any(|id| stored(before, id) != stored(world, id)))
}

fn clock(history: &History, next_us: Option<u64>) -> Clock {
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
fn legend(run: &Run) -> Vec<LegendItem> {
    let clients = run.world().members().clients > 0;
    let shown = (run.protocol().legend)().into_iter().filter(|(look, _)| clients || look.tone != Tone::Client);
    shown.map(|(look, words)| LegendItem { look, words }).collect()
}

fn properties(run: &Run) -> Vec<PropertyView> {
    let view = |(property, verdict): (PropertyInfo, Verdict)| PropertyView {
        id: property.id.to_owned(),
        title: property_title(run.protocol(), property.id),
        mode: match property.mode {
            Mode::Always => PropertyMode::Always,
            Mode::Eventually => PropertyMode::Eventually,
            Mode::Sometimes => PropertyMode::Sometimes,
        },
        holds: verdict.holds,
        detail: verdict.detail,
        fault_model: fault_model(property.fault_model),
    };
    run.verdicts().into_iter().map(view).collect()
}

/// Whether every request has its answer. It's promised under the same faults as the first of the protocol's `own` properties.
fn requests_answered(run: &Run, own: &[PropertyView]) -> Option<PropertyView> {
    let Verdict { holds, detail } = run.requests_answered()?;
    let (id, fault_model) = (quorum_sim::REQUESTS_ANSWERED, own.first()?.fault_model.clone());
    let mode = PropertyMode::Eventually;
    Some(PropertyView { id: id.to_owned(), title: Text::new(id), mode, holds, detail, fault_model })
}

/// The property that the learner asked about, if the event at the cursor made it false.
fn broke(open_run: &OpenRun, properties: &[PropertyView]) -> Option<ViolationView> {
    let broke = open_run.broke.as_ref()?;
    let event = open_run.history.event(open_run.history.branch(), open_run.history.index())?;
    let property = properties.iter().find(|property| property.id == broke.property && event.chain == broke.chain)?;
    Some(ViolationView { property: property.title.clone(), detail: property.detail.clone() })
}

/// The false property in a run that was only set up for a quiz, which then asks about it.
fn quizzed(open_run: &OpenRun, properties: &[PropertyView]) -> Option<ViolationView> {
    let player = open_run.player.as_ref().filter(|player| player.is_at_start(&open_run.history))?;
    let step = &player.lesson().steps[player.step()];
    let is_asked = matches!(step.task, Task::Quiz { .. }) && step.start.is_some();
    let property = properties.iter().find(|it| is_asked && it.mode == PropertyMode::Always && !it.holds)?;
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
fn call_cost(open_run: &mut OpenRun) -> Option<CallCost> {
    let history = &open_run.history;
    let key = (history.branch(), history.run().activity_log().at_clients());
    if open_run.call_cost.0 != Some(key) {
        open_run.call_cost = (Some(key), history.request_cost().map(|it| cost(history.protocol(), it)));
    }
    open_run.call_cost.1.clone()
}

fn cost(protocol: &ProtocolInfo, request_cost: RequestCost) -> CallCost {
    let RequestCost { call, messages, bytes, hops, forced_writes } = request_cost;
    let kind = |(kind, count)| (protocol.kind_name(kind), count);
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

fn meters(history: &History, call: Option<CallCost>) -> Meters {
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
