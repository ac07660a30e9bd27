//! The event list, the next scheduled events, and descriptions of the last event.

use quorum_kernel::{
    Arg, CompactSort, LossReason, NodeId, Text, TraceEvent,
    inspect::{Tally, TimerPurpose, Tone},
    text,
};
use quorum_sim::{AnyWorld, Event, FlightName, History, LabeledAction, LinkEnds, MessageStatus, Origin, ProtocolInfo};

use crate::{Caption, CausalRole, EventIcon, EventView, NextView};

/// How many events a scene lists before the cursor, and how many recorded ones after it.
const BEFORE: u32 = 120;
const AFTER: u32 = 12;
/// The maximum number of sentences about one event.
const SENTENCES: usize = 6;
/// The maximum number of sentences in a caption's first line.
const LEADS: usize = 2;
/// How long before a timer its beat can begin, in microseconds of virtual time.
const BEAT_US_MAX: u64 = 50_000;
/// How many events back a beat can begin.
const BEAT_EVENTS_MAX: usize = 64;

pub fn window(history: &History, causal_role: impl Fn(u32) -> Option<CausalRole>) -> Vec<EventView> {
    let cursor = history.index();
    let first = cursor.saturating_sub(BEFORE) + 1;
    let last = cursor.saturating_add(AFTER).min(history.len());
    (first..=last)
        .filter_map(|index| {
            let event = history.event(history.branch(), index)?;
            Some(EventView {
                index,
                time_us: event.at,
                label: history.protocol().label(&event.action),
                headline: headline(history.protocol(), event).into(),
                icon: icon(&event.action),
                look: event.look,
                is_manual: event.origin == Origin::Manual,
                fault: event.origin == Origin::Manual && is_fault(&event.action),
                causal_role: causal_role(index),
                at_cursor: index == cursor,
                ahead: index > cursor,
            })
        })
        .collect()
}

/// Whether an action is a fault. Normal events and repairs aren’t.
fn is_fault(action: &LabeledAction) -> bool {
    match action {
        LabeledAction::Drop(_)
        | LabeledAction::Duplicate(_)
        | LabeledAction::Delay(..)
        | LabeledAction::StepClock { .. } => true,
        LabeledAction::Crash { .. }
        | LabeledAction::CrashDuring { .. }
        | LabeledAction::Wipe(_)
        | LabeledAction::Pause(_) => true,
        LabeledAction::Cut(_) | LabeledAction::Isolate(_) => true,
        LabeledAction::Deliver(_)
        | LabeledAction::Lose(_)
        | LabeledAction::Disconnect { .. }
        | LabeledAction::Fire { .. }
        | LabeledAction::Invoke { .. } => false,
        LabeledAction::Restart(_) | LabeledAction::Resume(_) | LabeledAction::Heal(_) | LabeledAction::Rejoin(_) => {
            false
        }
    }
}

/// Lists what is due next, except events that this branch has already recorded: those are in the event list. Also
/// returns how many more there are.
pub fn next(history: &History, shown: usize) -> (Vec<NextView>, u32) {
    let run = history.run();
    let ahead = (1..=AFTER).filter_map(|after| history.event(history.branch(), history.index() + after));
    let ahead: Vec<&LabeledAction> = ahead.map(|event| &event.action).collect();
    let mut upcoming = run.upcoming().filter(|(_, action, _)| !ahead.contains(&action));
    let next = upcoming
        .by_ref()
        .take(shown)
        .map(|(time_us, action, _)| NextView {
            time_us,
            // A message that will be lost can still be delivered by hand, which loses it now.
            label: history.protocol().label(&action),
            icon: icon(&action),
            look: run.look_of(&action),
        })
        .collect();
    (next, u32::try_from(upcoming.count()).unwrap_or(u32::MAX))
}

pub fn icon(action: &LabeledAction) -> EventIcon {
    match action {
        LabeledAction::Deliver(_) => EventIcon::Deliver,
        LabeledAction::Lose(_) | LabeledAction::Drop(_) => EventIcon::Lost,
        LabeledAction::Duplicate(_) => EventIcon::Duplicate,
        LabeledAction::Delay(..) => EventIcon::Delay,
        LabeledAction::Fire { .. } => EventIcon::Timer,
        LabeledAction::Crash { .. } | LabeledAction::CrashDuring { .. } | LabeledAction::Wipe(_) => EventIcon::Crash,
        LabeledAction::Restart(_) => EventIcon::Restart,
        LabeledAction::Pause(_) => EventIcon::Pause,
        LabeledAction::Resume(_) => EventIcon::Resume,
        LabeledAction::Cut(_) | LabeledAction::Isolate(_) | LabeledAction::Disconnect { .. } => EventIcon::Cut,
        LabeledAction::Heal(_) | LabeledAction::Rejoin(_) => EventIcon::Heal,
        LabeledAction::Invoke { .. } => EventIcon::Request,
        LabeledAction::StepClock { .. } => EventIcon::Clock,
    }
}

/// Describes the event at the cursor in sentences.
pub fn happened(history: &History) -> Vec<Text> {
    let Some(event) = history.event(history.branch(), history.index()) else {
        return vec![Text::new("happened-start")];
    };
    let mut sentences = vec![sentence(history.protocol(), event)];
    for trace_event in &history.trace().happened {
        match trace_event {
            TraceEvent::Noted { node, note } => {
                sentences.push((history.protocol().describe_note)(note).with("node", *node))
            }
            TraceEvent::Crashed { node, lost_writes, .. } if *lost_writes > 0 => {
                sentences.push(Text::new("happened-lost-writes").with("node", *node).with("n", *lost_writes));
            }
            _ => {}
        }
    }
    sentences.truncate(SENTENCES);
    sentences
}

/// The caption for the event at the cursor. `sentences` is what [`happened`] returned, and `stores` says whether a node
/// has stored something. Play also rests if the protocol noted something, if a vote counts, if a message refuses
/// something, and after a manual action.
pub fn caption(
    history: &History,
    mut sentences: Vec<Text>,
    tallies: &[Tally],
    before: Option<&dyn AnyWorld>,
    stores: bool,
) -> Caption {
    let event = history.event(history.branch(), history.index());
    let first = sentences.remove(0);
    let links = partition(history).or_else(|| changed_links(history));
    let mut what = links
        .or_else(|| with_contents(history))
        .or_else(|| event.map(|event| short_sentence(history.protocol(), event)))
        .unwrap_or(first);
    let count = event.zip(before).and_then(|(event, before)| count(event, tallies, before));
    let node = event.and_then(|event| event.action.happens_to());
    let refuses = event.and_then(|event| event.look).is_some_and(|look| look.tone == Tone::Refuse);
    let is_manual = event.is_some_and(|event| event.origin == Origin::Manual);
    let notes = event.map_or(&[][..], |event| &event.notes[..]);
    let is_routine = !notes.is_empty() && notes.iter().all(|(_, note)| (history.protocol().is_routine)(note));
    let is_news = !is_routine && (!sentences.is_empty() || stores);
    let rests = is_news || count.is_some() || refuses || is_manual;
    // A partition is told once, after its last link.
    let next = history.event(history.branch(), history.index() + 1);
    let rests = rests && !event.zip(next).is_some_and(|(event, next)| change_links_together(event, next));
    let earlier = earlier_receivers(history).or_else(|| earlier_timers(history)).unwrap_or_default();
    let continues_beat = !earlier.is_empty();
    if sentences.is_empty() {
        return Caption { lead: vec![what], detail: count, node, rests, continues_beat };
    }
    if continues_beat {
        what = Text::new("caption-same").with("nodes", earlier.into_iter().collect::<Arg>());
    }
    sentences.truncate(LEADS);
    Caption { lead: sentences, detail: Some(count.unwrap_or(what)), node, rests, continues_beat }
}

/// What an event meant, in the protocol's own words if it has any.
pub fn headline(protocol: &ProtocolInfo, event: &Event) -> Vec<Text> {
    if event.notes.is_empty() {
        return vec![short_sentence(protocol, event)];
    }
    event.notes.iter().take(LEADS).map(|(node, note)| (protocol.describe_note)(note).with("node", *node)).collect()
}

/// If the event at the cursor delivered part of a broadcast: the nodes that got it earlier and reacted in the same way.
fn earlier_receivers(history: &History) -> Option<Vec<NodeId>> {
    let mut events = (1..=history.index()).rev().map_while(|index| history.event(history.branch(), index));
    let last = events.next()?;
    let LabeledAction::Deliver(name) = &last.action else { return None };
    let events = events.take(BEAT_EVENTS_MAX);
    let touches = |event: &Event, name: &FlightName| event.messages.iter().any(|change| change.name == *name);
    let broadcast = events.clone().filter(|event| touches(event, name)).last()?;
    let is_sibling = |other: &FlightName| {
        (other.from, other.kind) == (name.from, name.kind) && other.to != name.to && touches(broadcast, other)
    };
    // A node that has done more since then no longer looks the same.
    let is_latest = |event: &Event, node: NodeId| {
        let own = |other: &&Event| other.notes.iter().any(|(id, _)| *id == node);
        events.clone().find(own).is_none_or(|latest| core::ptr::eq(latest, event))
    };
    let receivers =
        events.clone().filter(|event| have_same_notes(event, last)).filter_map(|event| match &event.action {
            LabeledAction::Deliver(other) if is_sibling(other) && is_latest(event, other.to) => Some(other.to),
            _ => None,
        });
    Some(sorted_set(receivers.collect()))
}

/// If the event at the cursor is a timer that sent nothing: the other nodes whose timers just had the same result.
fn earlier_timers(history: &History) -> Option<Vec<NodeId>> {
    let mut events = (1..=history.index()).rev().map_while(|index| history.event(history.branch(), index));
    let last = events.next().filter(|last| last.messages.is_empty() && !last.notes.is_empty())?;
    let LabeledAction::Fire { node: own, timer: own_timer } = &last.action else { return None };
    let recent = events.take(BEAT_EVENTS_MAX).take_while(|event| last.at - event.at <= BEAT_US_MAX);
    let nodes = recent.filter(|event| have_same_notes(event, last)).filter_map(|event| match &event.action {
        LabeledAction::Fire { node, timer } if node != own && timer == own_timer => Some(*node),
        _ => None,
    });
    Some(sorted_set(nodes.collect()))
}

fn have_same_notes(one: &Event, other: &Event) -> bool {
    one.notes.iter().map(|(_, note)| note).eq(other.notes.iter().map(|(_, note)| note))
}

fn sorted_set(mut nodes: Vec<NodeId>) -> Vec<NodeId> {
    nodes.compact_sort();
    nodes.dedup();
    nodes
}

/// Whether two events both change links at the same moment.
fn change_links_together(one: &Event, other: &Event) -> bool {
    use LabeledAction::{Cut, Heal};
    one.at == other.at && matches!((&one.action, &other.action), (Cut(_) | Heal(_), Cut(_) | Heal(_)))
}

/// Names the two sides of the network, if the event at the cursor changed a link and the servers are now split in two.
fn partition(history: &History) -> Option<Text> {
    let last = history.event(history.branch(), history.index())?;
    let (LabeledAction::Cut(ends) | LabeledAction::Heal(ends)) = &last.action else { return None };
    let world = history.run().world();
    let servers: Vec<NodeId> = world.members().server_ids().collect();
    let [one, other] = two_sides(&servers, &|from, to| world.is_cut(from, to))?;
    (!ends.a.is_client() && !ends.b.is_client()).then(|| text!("caption-partition", one, other))
}

/// Splits the servers in two, if exactly the links between these two sides are cut.
fn two_sides(servers: &[NodeId], is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Option<[Arg; 2]> {
    let first = *servers.first()?;
    let is_far = |id: NodeId| is_cut(first, id);
    let is_clean = servers.iter().all(|a| servers.iter().all(|b| is_cut(*a, *b) == (is_far(*a) != is_far(*b))));
    let side = |far: bool| servers.iter().copied().filter(|id| is_far(*id) == far).collect();
    (is_clean && servers.iter().any(|id| is_far(*id))).then(|| [side(false), side(true)])
}

/// Describes several links that were cut or healed at the same moment.
fn changed_links(history: &History) -> Option<Text> {
    let last = history.event(history.branch(), history.index())?;
    let id = match last.action {
        LabeledAction::Cut(_) => "caption-cut",
        LabeledAction::Heal(_) => "caption-healed",
        _ => return None,
    };
    let events = (1..=history.index()).rev().map_while(|index| history.event(history.branch(), index));
    let links = events.take_while(|event| event.at == last.at && event.action.verb() == last.action.verb()).count();
    (links > 1).then(|| Text::new(id).with("links", links))
}

/// How many votes have been counted, if this event delivered one of them. `tallies` are the counts after the event, and
/// `before` is the world before it.
pub fn count(event: &Event, tallies: &[Tally], before: &dyn AnyWorld) -> Option<Text> {
    let LabeledAction::Deliver(name) = &event.action else { return None };
    if let Some(tally) = tallies.iter().find(|tally| tally.node == name.to) {
        return tally.given.contains(&name.from).then(|| count_text(tally, tally.given.len()));
    }
    // A node stops counting once it has enough votes, so the deciding vote is in no count. A client can have enough
    // answers and still give up, because they came too late.
    event.look.filter(|look| look.tone == Tone::Grant && !name.to.is_client())?;
    let tally = before.tallies().into_iter().find(|tally| tally.node == name.to)?;
    let given = tally.given.len() + 1;
    let decides = !tally.given.contains(&name.from) && given == tally.needed as usize;
    decides.then(|| count_text(&tally, given))
}

fn count_text(tally: &Tally, given: usize) -> Text {
    let (title, needed, all) = (&tally.title, tally.needed as usize, tally.voters as usize);
    if given < needed {
        text!("caption-count", title, given, needed)
    } else if needed == all / 2 + 1 && needed < all {
        text!("caption-majority", title, given, all)
    } else {
        text!("caption-enough", title, given, all)
    }
}

/// Says what an event did.
pub fn sentence(protocol: &ProtocolInfo, event: &Event) -> Text {
    describe(protocol, event, &|name| protocol.short_label(*name))
}

/// The same without the message's number. A refusal has its name from the legend, such as “Vote, refused”.
pub fn short_sentence(protocol: &ProtocolInfo, event: &Event) -> Text {
    // A learner's kinds share a few looks, so the legend's names would hide them.
    let refusal = event.look.filter(|look| look.tone == Tone::Refuse && !protocol.runs_programs);
    if let (Some(look), LabeledAction::Deliver(name)) = (refusal, &event.action)
        && let Some((_, title)) = (protocol.legend)().into_iter().find(|(listed, _)| *listed == look)
    {
        return Text::new("happened-refusal").with("message", title).with("from", name.from).with("to", name.to);
    }
    describe(protocol, event, &|name| protocol.kind_name(name.kind))
}

/// The same with the message's fields, if the event at the cursor delivered a message whose protocol wants them told.
fn with_contents(history: &History) -> Option<Text> {
    let TraceEvent::Delivered { message, .. } = history.trace().happened.first()? else { return None };
    let protocol = history.protocol();
    let (contents, event) = ((protocol.contents)(message)?, history.event(history.branch(), history.index())?);
    Some(describe(protocol, event, &|name| format!("{} {contents}", protocol.kind_name(name.kind))))
}

fn describe(protocol: &ProtocolInfo, event: &Event, message_name: &dyn Fn(&FlightName) -> String) -> Text {
    let node = |id: &str, node: NodeId| Text::new(id).with("node", node);
    let message = |id: &str, name: &FlightName| {
        Text::new(id).with("message", message_name(name)).with("from", name.from).with("to", name.to)
    };
    let link =
        |&LinkEnds { a, b, both }: &LinkEnds| if both { text!("link-between", a, b) } else { text!("link-from", a, b) };
    match &event.action {
        LabeledAction::Deliver(name) => message("happened-delivered", name),
        LabeledAction::Lose(name) => {
            let lost = event.messages.iter().find(|change| change.name == *name);
            match lost.map(|change| change.status) {
                Some(MessageStatus::Lost(LossReason::Down)) => message("happened-lost-down", name),
                Some(MessageStatus::Lost(LossReason::Cut)) => message("happened-lost-cut", name),
                _ => message("happened-lost", name),
            }
        }
        LabeledAction::Drop(name) => message("happened-dropped", name),
        LabeledAction::Duplicate(name) => message("happened-duplicated", name),
        LabeledAction::Delay(name, by) => message("happened-delayed", name).with("by", *by),
        LabeledAction::Disconnect { from, to } => {
            Text::new("happened-disconnected").with("from", *from).with("to", *to)
        }
        LabeledAction::Fire { node: id, timer } => match (protocol.describe_timer)(timer) {
            TimerPurpose::AwaitsNode(other) => node("happened-fired-for", *id).with("other", other),
            TimerPurpose::ExpiresKey => node("happened-key-expired", *id),
            TimerPurpose::Named(_) => node("happened-fired", *id).with("timer", timer.to_string()),
        },
        LabeledAction::Invoke { client, request } => {
            node("happened-invoked", *client).with("request", request.to_string())
        }
        LabeledAction::Crash { node: id, .. } => node("happened-crashed", *id),
        LabeledAction::CrashDuring { step, after, .. } => {
            let (kind, step) = match &**step {
                LabeledAction::Deliver(name) => ("message", message_name(name)),
                LabeledAction::Fire { timer, .. } => ("timer", timer.to_string()),
                LabeledAction::Invoke { request, .. } => ("other", request.to_string()),
                other => ("other", other.verb().to_owned()),
            };
            let crashed = event.action.happens_to().map_or_else(String::new, |node| node.to_string());
            Text::new("happened-crashed-during")
                .with("node", crashed)
                .with("kind", kind)
                .with("step", step)
                .with("after", *after)
        }
        LabeledAction::Wipe(id) => node("happened-wiped", *id),
        LabeledAction::Restart(id) => node("happened-restarted", *id),
        LabeledAction::Pause(id) => node("happened-paused", *id),
        LabeledAction::Resume(id) => node("happened-resumed", *id),
        LabeledAction::Cut(ends) => Text::new("happened-cut").with("link", link(ends)),
        LabeledAction::Heal(ends) => Text::new("happened-healed").with("link", link(ends)),
        LabeledAction::Isolate(id) => node("happened-isolated", *id),
        LabeledAction::Rejoin(id) => node("happened-rejoined", *id),
        LabeledAction::StepClock { node: id, by_ms } => node("happened-clock", *id).with("by", i64::from(*by_ms)),
    }
}
