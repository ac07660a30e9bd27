//! Explains the causes of an event: what each earlier event did that matters.

use quorum_kernel::{
    Arg, CompactSort, NodeId, Text, Trace,
    inspect::{Field, FieldValue},
};

use crate::{AnyWorld, History, LabeledAction, ProtocolInfo, Run, Runnable};

use super::{CausalPast, Causes, Reason, ledger::actor};

/// The most changes to a node that are listed for one event.
const CHANGES_MAX: usize = 4;
/// The most characters that are shown of one change.
const CHANGE_LENGTH_MAX: usize = 60;
/// The most effects that are listed for one event.
const EFFECTS_MAX: usize = 4;

/// An event in a causal past, and why it matters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExplainedCause {
    /// The number of the event on its branch.
    pub event: u32,
    /// Whether the explained event depends on it directly.
    pub direct: bool,
    /// The reasons why it matters, for people.
    pub because: Vec<Text>,
    /// The first four events that depend on it directly. Only counts events that are explained too, and the effect
    /// itself.
    pub leads_to: Vec<u32>,
}

impl<P: Runnable> Causes<P> {
    /// Explains `most` events of a causal past, newest first: the direct causes, and the latest of the others.
    pub fn explain(&mut self, history: &History<P>, past: &CausalPast, most: usize) -> Vec<ExplainedCause> {
        let indirect = past.events.iter().filter(|event| !past.direct.contains(event));
        let mut rows: Vec<u32> = indirect.chain(&past.direct).rev().take(most).copied().collect();
        rows.compact_sort();
        let computed = self.compute(history, past.effect);
        let mut links: Vec<(u32, Reason, u32)> = Vec::new();
        for effect in rows.iter().chain([&past.effect]) {
            links.extend(computed.causes_of(*effect).iter().map(|cause| (cause.event, cause.why, *effect)));
        }
        links.compact_sort();
        let mut replayer = Replayer { history, last: None };
        let mut explained: Vec<ExplainedCause> = rows
            .iter()
            .map(|event| {
                let begin = links.partition_point(|(other, ..)| other < event);
                let end = links.partition_point(|(other, ..)| other <= event);
                let direct = past.direct.contains(event);
                explain_event(*event, direct, &links[begin..end], &mut replayer)
            })
            .collect();
        explained.reverse();
        explained
    }
}

/// Explains one event. `links` has its links to later events: its own number, the reason, and the later event.
fn explain_event<P: Runnable>(
    event: u32,
    direct: bool,
    links: &[(u32, Reason, u32)],
    replayer: &mut Replayer<'_, P>,
) -> ExplainedCause {
    let history = replayer.history;
    let mut because = Vec::new();
    for (_, why, effect) in links {
        let effect = &history.event(history.branch(), *effect).expect("within the branch").action;
        let text = match why {
            Reason::Remembered | Reason::Wrote => {
                subject(effect).map(|node| change_text(*why, node, replayer.around(event)))
            }
            why => reason_text(history.protocol(), *why, effect),
        };
        because.extend(text.filter(|text| !because.contains(text)));
    }
    let mut leads_to: Vec<u32> = links.iter().map(|(.., effect)| *effect).collect();
    leads_to.compact_sort();
    leads_to.dedup();
    leads_to.truncate(EFFECTS_MAX);
    ExplainedCause { event, direct, because, leads_to }
}

fn reason_text<P: Runnable>(protocol: &ProtocolInfo<P>, why: Reason, effect: &LabeledAction<P>) -> Option<Text> {
    let message = |id: &str| {
        let name = effect.flight()?;
        Some(Text::new(id).with("message", protocol.short_label(name)).with("from", name.from).with("to", name.to))
    };
    let node = |id: &str| Some(Text::new(id).with("node", subject(effect)?));
    let link = |id: &str| Some(Text::new(id).with("link", link(effect)?));
    match why {
        Reason::Sent => message("cause-sent"),
        Reason::Copied => message("cause-copied"),
        Reason::Delayed => message("cause-delayed"),
        Reason::ClearedChannel => message("cause-made-way"),
        Reason::Armed => Some(Text::new("cause-armed").with("node", subject(effect)?).with("timer", timer(effect)?)),
        Reason::MovedClock => node("cause-moved-clock"),
        Reason::Started => node("cause-started"),
        Reason::Crashed => node("cause-crashed"),
        Reason::Paused => node("cause-paused"),
        Reason::Resumed => node("cause-resumed"),
        Reason::Cut => link("cause-cut"),
        Reason::Healed => link("cause-healed"),
        Reason::Closed => link("cause-closed"),
        Reason::Remembered | Reason::Wrote => unreachable!("told by what changed"),
    }
}

/// The node that an action is about.
fn subject<P: Runnable>(action: &LabeledAction<P>) -> Option<NodeId> {
    match action {
        LabeledAction::Lose(name)
        | LabeledAction::Drop(name)
        | LabeledAction::Duplicate(name)
        | LabeledAction::Delay(name, _) => Some(name.to),
        LabeledAction::Crash { node, .. } | LabeledAction::StepClock { node, .. } => Some(*node),
        LabeledAction::Wipe(node) | LabeledAction::Pause(node) | LabeledAction::Resume(node) => Some(*node),
        action => actor(action),
    }
}

fn timer<P: Runnable>(action: &LabeledAction<P>) -> Option<String> {
    match action {
        LabeledAction::Fire { timer, .. } => Some(timer.to_string()),
        LabeledAction::CrashDuring { step, .. } => timer(step),
        _ => None,
    }
}

fn link<P: Runnable>(action: &LabeledAction<P>) -> Option<String> {
    match action {
        LabeledAction::Cut(ends) | LabeledAction::Heal(ends) => Some(ends.to_string()),
        LabeledAction::Isolate(node) | LabeledAction::Rejoin(node) => Some(node.to_string()),
        LabeledAction::Disconnect { from, to } => Some(format!("{from}>{to}")),
        LabeledAction::CrashDuring { step, .. } => link(step),
        action => action.flight().map(|name| format!("{}>{}", name.from, name.to)),
    }
}

/// Describes what an event changed in a node's memory or on its disk.
fn change_text<P: Runnable>(why: Reason, id: NodeId, (before, after): (&Run<P>, &Run<P>)) -> Text {
    let fields = |run: &Run<P>| match why {
        Reason::Wrote => run.world().durable(id),
        _ => run.world().memory(id).unwrap_or_default(),
    };
    let mut changes = Vec::new();
    list_changes("", &fields(before), &fields(after), &mut changes);
    if changes.len() > CHANGES_MAX {
        changes.truncate(CHANGES_MAX - 1);
        changes.push("…".to_owned());
    }
    let what: Arg = changes.iter().map(String::as_str).collect();
    match (why, changes.is_empty()) {
        (Reason::Wrote, false) => Text::new("cause-wrote").with("node", id).with("what", what),
        (Reason::Wrote, true) => Text::new("cause-wrote-unseen").with("node", id),
        (_, false) => Text::new("cause-remembered").with("node", id).with("what", what),
        (_, true) => Text::new("cause-remembered-unseen").with("node", id),
    }
}

/// Lists the fields that differ, as `name: old → new`. For a list, it shows which items were added and removed.
fn list_changes(path: &str, before: &[Field], after: &[Field], changes: &mut Vec<String>) {
    for field in after {
        let name = format!("{path}{}", field.name);
        let old = before.iter().find(|other| other.name == field.name).map(|other| &other.value);
        match (old, &field.value) {
            (Some(old), new) if old == new => {}
            (Some(FieldValue::Fields(old)), FieldValue::Fields(new)) => {
                list_changes(&format!("{name}."), old, new, changes)
            }
            (None, FieldValue::Fields(new)) => list_changes(&format!("{name}."), &[], new, changes),
            (Some(FieldValue::Many(old)), FieldValue::Many(new)) => {
                let removed = old.iter().filter(|item| !new.contains(item)).map(|item| format!("−{item}"));
                let added = new.iter().filter(|item| !old.contains(item)).map(|item| format!("+{item}"));
                let items: Vec<String> = removed.chain(added).collect();
                changes.push(shortened(format!("{name}: {}", items.join(" "))));
            }
            (Some(FieldValue::One(old)), FieldValue::One(new)) => {
                changes.push(shortened(format!("{name}: {old} → {new}")))
            }
            (_, FieldValue::One(new)) => changes.push(shortened(format!("{name}: {new}"))),
            (_, FieldValue::Many(new)) => changes.push(shortened(format!("{name}: {}", new.join(" ")))),
            (Some(_), FieldValue::Fields(_)) => changes.push(name),
        }
    }
}

/// Shortens a change so that it fits in one row. A log can be long.
fn shortened(change: String) -> String {
    let kept: String = change.chars().take(CHANGE_LENGTH_MAX).collect();
    if kept.len() == change.len() { change } else { kept + "…" }
}

/// Replays a branch to get the run before and after events. Ask for the events in ascending order.
struct Replayer<'a, P: Runnable> {
    history: &'a History<P>,
    /// The last event that was asked for, with the run before and after it.
    last: Option<(u32, Run<P>, Run<P>)>,
}

impl<P: Runnable> Replayer<'_, P> {
    fn around(&mut self, event: u32) -> (&Run<P>, &Run<P>) {
        let history = self.history;
        if self.last.as_ref().is_none_or(|(at, ..)| *at != event) {
            // Start from a keyframe, or from the last event if that's closer.
            let near = self.last.take().filter(|(at, ..)| event - at < 1_024);
            let (mut at, mut run) =
                near.map_or_else(|| (event - 1, history.run_at(event - 1)), |(at, _, run)| (at, run));
            let mut trace = Trace::default();
            let mut perform = |at: u32, run: &mut Run<P>| {
                let event = history.event(history.branch(), at).expect("within the branch");
                run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
            };
            while at + 1 < event {
                at += 1;
                perform(at, &mut run);
            }
            let before = run.clone();
            perform(event, &mut run);
            self.last = Some((event, before, run));
        }
        let (_, before, after) = self.last.as_ref().expect("just put there");
        (before, after)
    }
}
