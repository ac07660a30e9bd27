//! The nodes, links and messages on the stage.

use quorum_kernel::{
    CompactSort, LabProtocol, LossReason, NodeId, NodeRef, Status, Text, World,
    inspect::{Look, Slot, Tone},
};
use quorum_sim::{FinishedFlight, Flight, FlightName, History, LabeledAction, Run};

use crate::{Fate, FlightView, LinkView, NodeStatus, NodeView, TimerView};

/// How long a lost message stays in the scene, in microseconds of virtual time. The page hides it earlier.
const LOST_SHOWN_US: u64 = 100_000;
/// For how many events a node shows that its clock has jumped.
const CLOCK_JUMP_SHOWN: usize = 100;

pub fn nodes<P: LabProtocol>(history: &History<P>) -> Vec<NodeView> {
    history.run().world().nodes().map(|node| view(history, &node)).collect()
}

fn clock_jump_ms<P: LabProtocol>(history: &History<P>, id: NodeId) -> Option<i32> {
    let mut recent = (1..=history.index()).rev().take(CLOCK_JUMP_SHOWN);
    recent.find_map(|index| match history.event(history.branch(), index)?.action {
        LabeledAction::StepClock { node, by_ms } if node == id => Some(by_ms),
        _ => None,
    })
}

fn view<P: LabProtocol>(history: &History<P>, node: &NodeRef<'_, P>) -> NodeView {
    let run = history.run();
    let world = run.world();
    let peers = || world.members().iter().filter(|peer| *peer != node.id);
    let face = node.state.map(|state| P::face(world.config(), node.id, state, node.disk));
    let timers = run.timers(node.id);
    let queue = if const { P::LOAD.is_some() } { super::load::queue(world, node.id, &timers) } else { None };
    let mut timers: Vec<_> = timers
        .into_iter()
        .filter(|(timer, ..)| !Run::<P>::is_one_off(timer))
        .map(|(timer, set_us, due_us)| {
            let fire = LabeledAction::<P>::Fire { node: node.id, timer: timer.clone() }.to_string();
            TimerView { name: timer.to_string(), purpose: P::describe_timer(&timer), set_us, due_us, fire }
        })
        .collect();
    timers.compact_sort_by_key(|timer| timer.due_us);
    NodeView {
        id: node.id,
        status: match node.status {
            Status::Up => NodeStatus::Up,
            Status::Paused { .. } => NodeStatus::Paused,
            Status::Down => NodeStatus::Down,
        },
        icon: face.as_ref().map(|face| face.icon),
        tone: face.as_ref().map_or(Tone::Calm, |face| face.tone),
        caption: face.as_ref().map_or_else(|| P::keeps(node.disk), |face| face.caption.clone()),
        badge: face.map_or_else(|| P::badge_down(node.disk), |face| face.badge),
        timers,
        slots: slots(world, node),
        queue,
        clock_jump_ms: clock_jump_ms(history, node.id),
        request: request_about(world, node.id),
        isolated: peers().next().is_some()
            && peers().all(|peer| world.is_cut(node.id, peer) && world.is_cut(peer, node.id)),
    }
}

/// The protocol's request about a node, for the first client that's running.
fn request_about<P: LabProtocol>(world: &World<P>, id: NodeId) -> Option<(Text, String)> {
    let (words, request) = P::request_about(world, id)?;
    let client = world.nodes().find(|node| node.id.is_client() && node.status == Status::Up)?.id;
    Some((words, LabeledAction::<P>::Invoke { client, request }.to_string()))
}

/// What a node has stored. Without clients, there's nothing worth showing.
pub fn slots<P: LabProtocol>(world: &World<P>, node: &NodeRef<'_, P>) -> Vec<Slot> {
    if world.members().clients > 0 { P::slots(node.state, node.disk) } else { Vec::new() }
}

/// Links between servers, and between clients and servers. Clients aren't linked with each other.
pub fn links<P: LabProtocol>(world: &World<P>) -> Vec<LinkView> {
    let ids: Vec<NodeId> = world.members().iter().collect();
    let mut links = Vec::new();
    for (i, a) in ids.iter().enumerate() {
        for b in &ids[i + 1..] {
            if world.members().are_linked(*a, *b) && P::uses_link(world.config(), *a, *b) {
                links.push(LinkView { a: *a, b: *b, cut_ab: world.is_cut(*a, *b), cut_ba: world.is_cut(*b, *a) });
            }
        }
    }
    links
}

pub fn flights<P: LabProtocol>(run: &Run<P>) -> Vec<FlightView> {
    let now = run.now();
    // A learner's kinds share a few looks, so the legend's names would hide them.
    let legend = if P::RUNS_PROGRAMS { Vec::new() } else { P::legend() };
    let message = |flight: &Flight<P::Message>, fate: Fate| message::<P>(run.world().config(), flight, fate, &legend);
    let held = |flight: &Flight<P::Message>| {
        flight.due <= now && matches!(run.world().node(flight.name.to).status, Status::Paused { .. })
    };
    let flying = run.flights().map(|flight| {
        let fate = if held(flight) { Fate::Held } else { Fate::Flying };
        FlightView { expected_loss: expected_loss(run.world(), flight), ..message(flight, fate) }
    });
    // Lost heartbeats would pile up at a wall, so only the latest of each kind on a link is shown.
    let is_latest = |finished: &&FinishedFlight<P::Message>| {
        let name = finished.flight.name;
        let mut later = run.lost().iter().filter(|other| other.at > finished.at).map(|other| other.flight.name);
        !later.any(|other| (other.from, other.to, other.kind) == (name.from, name.to, name.kind))
    };
    let lost = run
        .lost()
        .iter()
        .filter(|finished| now - finished.at <= LOST_SHOWN_US)
        .filter(is_latest)
        // A healed link shouldn't look broken.
        .filter(|FinishedFlight { flight, why, .. }| {
            *why != Some(LossReason::Cut) || run.world().is_cut(flight.name.from, flight.name.to)
        })
        .map(|finished| message(&finished.flight, lost(finished)));
    let delivered = run.delivered().map(|finished| message(&finished.flight, Fate::Delivered));
    flying.chain(lost).chain(delivered).collect()
}

fn expected_loss<P: LabProtocol>(world: &World<P>, flight: &Flight<P::Message>) -> Option<Text> {
    let (from, to) = (flight.name.from, flight.name.to);
    let why = if world.node(to).status == Status::Down {
        "lost-down"
    } else if world.is_cut(from, to) {
        "lost-cut"
    } else {
        return None;
    };
    Some(Text::new(why).with("from", from).with("to", to))
}

fn lost<M>(finished: &FinishedFlight<M>) -> Fate {
    let why = finished.why.unwrap_or(LossReason::Dropped);
    Fate::Lost { at_us: finished.at, why: loss(why, finished.flight.name) }
}

/// Why a message was lost, as part of a sentence.
pub fn loss(why: LossReason, name: FlightName) -> Text {
    let why = match why {
        LossReason::Cut => "lost-cut",
        LossReason::Down => "lost-down",
        LossReason::Closed => "lost-closed",
        LossReason::Dropped => "lost-dropped",
    };
    Text::new(why).with("from", name.from).with("to", name.to)
}

fn message<P: LabProtocol>(
    config: &P::Config,
    flight: &Flight<P::Message>,
    fate: Fate,
    legend: &[(Look, Text)],
) -> FlightView {
    let (name, look) = (flight.name, P::look(&flight.message));
    FlightView {
        id: name.label::<P>(),
        from: name.from,
        to: name.to,
        name: name.short::<P>(),
        kind: P::kind_name(name.kind),
        title: legend.iter().find(|(listed, _)| *listed == look).map(|(_, title)| title.clone()),
        look,
        tag: P::tag(config, &flight.message),
        sent_us: flight.sent,
        due_us: flight.due,
        fate,
        expected_loss: None,
        fields: P::fields(&flight.message).into(),
    }
}
