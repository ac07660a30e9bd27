//! The nodes, links and messages on the stage.

use quorum_kernel::{
    CompactSort, LossReason, NodeId, Status, Text,
    inspect::{Slot, Tone},
};
use quorum_lesson::controls::NodeControls;
use quorum_sim::{AnyWorld, ErasedValue, FinishedFlight, Flight, FlightName, History, LabeledAction, Run};

use crate::{Fate, FlightView, LinkView, NodeStatus, NodeView, TimerView};

/// How long a lost message stays in the scene, in microseconds of virtual time. The page hides it earlier.
const LOST_SHOWN_US: u64 = 100_000;

pub fn nodes(history: &History) -> Vec<NodeView> {
    history.run().world().members().iter().map(|id| view(history, id)).collect()
}

fn view(history: &History, id: NodeId) -> NodeView {
    let run = history.run();
    let (protocol, world) = (run.protocol(), run.world());
    let NodeControls { request, is_isolated, .. } = NodeControls::of(run, id);
    let face = world.face(id);
    let timers = run.timers(id);
    let mut timers: Vec<_> = timers
        .into_iter()
        .filter(|(timer, ..)| !(protocol.is_one_off)(timer))
        .map(|(timer, set_us, due_us)| {
            let fire = protocol.label(&LabeledAction::Fire { node: id, timer: timer.clone() });
            TimerView { name: timer.to_string(), set_us, due_us, fire }
        })
        .collect();
    timers.compact_sort_by_key(|timer| timer.due_us);
    NodeView {
        id,
        status: match world.status(id) {
            Status::Up => NodeStatus::Up,
            Status::Paused { .. } => NodeStatus::Paused,
            Status::Down => NodeStatus::Down,
        },
        icon: face.as_ref().map(|face| face.icon),
        tone: face.as_ref().map_or(Tone::Calm, |face| face.tone),
        caption: face.as_ref().map_or_else(|| world.keeps(id), |face| face.caption.clone()),
        badge: face.map_or_else(|| world.badge_down(id), |face| face.badge),
        timers,
        slots: slots(world, id),
        request: world.request_about(id).map(|(words, _)| words).zip(request),
        trace: None,
        asked: None,
        isolated: is_isolated,
    }
}

/// What a node has stored. Without clients, there's nothing worth showing.
pub fn slots(world: &dyn AnyWorld, id: NodeId) -> Vec<Slot> {
    if world.members().clients > 0 { world.slots(id) } else { Vec::new() }
}

/// Links between servers, and between clients and servers. Clients aren't linked with each other.
pub fn links(world: &dyn AnyWorld) -> Vec<LinkView> {
    let ids: Vec<NodeId> = world.members().iter().collect();
    let mut links = Vec::new();
    for (i, a) in ids.iter().enumerate() {
        for b in &ids[i + 1..] {
            if world.members().are_linked(*a, *b) && world.uses_link(*a, *b) {
                links.push(LinkView { a: *a, b: *b, cut_ab: world.is_cut(*a, *b), cut_ba: world.is_cut(*b, *a) });
            }
        }
    }
    links
}

pub fn flights(run: &Run) -> Vec<FlightView> {
    let now = run.now();
    let held = |flight: &Flight<ErasedValue>| {
        flight.due <= now && matches!(run.world().status(flight.name.to), Status::Paused { .. })
    };
    let flying = run.flights().map(|flight| {
        let fate = if held(flight) { Fate::Held } else { Fate::Flying };
        FlightView { expected_loss: expected_loss(run.world(), flight), ..message(run, flight, fate) }
    });
    // Lost heartbeats would pile up at a wall, so only the latest of each kind on a link is shown.
    let is_latest = |finished: &&FinishedFlight<ErasedValue>| {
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
        .map(|finished| message(run, &finished.flight, lost(finished)));
    let delivered = run.delivered().map(|finished| message(run, &finished.flight, Fate::Delivered));
    flying.chain(lost).chain(delivered).collect()
}

fn expected_loss(world: &dyn AnyWorld, flight: &Flight<ErasedValue>) -> Option<Text> {
    let (from, to) = (flight.name.from, flight.name.to);
    let why = if world.status(to) == Status::Down {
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

fn message(run: &Run, flight: &Flight<ErasedValue>, fate: Fate) -> FlightView {
    let protocol = run.protocol();
    let (name, look) = (flight.name, (protocol.look)(&flight.message));
    FlightView {
        id: protocol.message_label(name),
        from: name.from,
        to: name.to,
        kind: protocol.kind_name(name.kind),
        look,
        tag: run.tag(&flight.message),
        sent_us: flight.sent,
        due_us: flight.due,
        fate,
        expected_loss: None,
        fields: (protocol.fields)(&flight.message).into(),
    }
}
