//! What a node saves and sends when it gets an input, in words that fit any protocol.

use quorum_kernel::{
    Arg, CompactSort, Effect, NodeId, Text, Trace,
    inspect::{Field, FieldValue, Look, Tone},
    text,
};
use quorum_lesson::TurnLine;
use quorum_sim::{ErasedValue, LabeledAction, Micros, Origin, ProtocolInfo, Run};

/// How much an answer shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// Which fields are saved, and which messages are sent.
    Names,
    /// Their values too.
    Values,
    /// And what changes in memory.
    Memory,
}

impl Detail {
    /// The least that shows every difference between these reactions.
    pub fn to_tell_apart<'a>(reactions: impl Iterator<Item = &'a Reaction> + Clone) -> Self {
        let differ = |detail| {
            let lines: Vec<_> = reactions.clone().map(|reaction| reaction.lines(detail)).collect();
            (0..lines.len()).filter(|index| !lines[..*index].contains(&lines[*index])).count()
        };
        [Self::Names, Self::Values].into_iter().find(|it| differ(*it) == differ(Self::Memory)).unwrap_or(Self::Memory)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Action {
    /// Writes in a row. If a step has several such rows, all but the last are only a part of the `changes`.
    Save {
        is_forced: bool,
        is_part: bool,
        changes: Vec<Field>,
    },
    /// Messages of one kind in a row, with the content of the first.
    Send {
        name: Text,
        to: Vec<NodeId>,
        content: Vec<Field>,
    },
    Close(NodeId),
}

#[derive(Clone, Debug)]
pub struct Reaction {
    pub node: NodeId,
    /// The sender of the input, if that's a message.
    from: Option<NodeId>,
    /// The name of the input's kind, or of its timer.
    pub kind: String,
    pub input: TurnLine,
    actions: Vec<Action>,
    /// The changes in memory.
    remembered: Vec<Field>,
}

impl Reaction {
    /// The reaction in the event that's due. `None` unless that gives a message or a timer to a node that's running.
    pub fn next(run: &Run) -> Option<Self> {
        let (at, action, _) = run.next_due()?;
        Self::to(run, at, &action)
    }

    pub fn to(run: &Run, at: Micros, action: &LabeledAction) -> Option<Self> {
        let (protocol, node, effects) = (run.protocol(), action.happens_to()?, run.preview_effects(at, action)?);
        let (from, kind, input) = match action {
            LabeledAction::Deliver(name) => {
                let message = &run.flights().find(|flight| flight.name == *name)?.message;
                let words = text!("turn-message", name = name_of(protocol, message), from = name.from);
                (Some(name.from), protocol.kind_name(name.kind), TurnLine { words, fields: (protocol.fields)(message) })
            }
            LabeledAction::Fire { timer, .. } => {
                let words = text!("turn-timer", timer = timer.to_string());
                (None, timer.to_string(), TurnLine { words, fields: Vec::new() })
            }
            _ => return None,
        };
        let mut after = run.clone();
        after.perform(at, action, Origin::Due, &mut Trace::default()).ok()?;
        let (before, after) = (run.world(), after.world());

        let (mut actions, saved) = (Vec::new(), changes(&before.durable(node), after.durable(node)));
        for effect in &effects {
            match effect {
                Effect::Write { forced, .. } if let Some(Action::Save { is_forced, .. }) = actions.last_mut() => {
                    *is_forced |= forced;
                }
                Effect::Write { forced, .. } if !saved.is_empty() => {
                    for action in &mut actions {
                        if let Action::Save { is_part, .. } = action {
                            *is_part = true;
                        }
                    }
                    actions.push(Action::Save { is_forced: *forced, is_part: false, changes: saved.clone() });
                }
                Effect::Send { to, message } => match (actions.last_mut(), name_of(protocol, message)) {
                    (Some(Action::Send { name, to: others, .. }), own) if *name == own => others.push(*to),
                    (_, name) => {
                        actions.push(Action::Send { name, to: vec![*to], content: (protocol.fields)(message) })
                    }
                },
                Effect::Close(peer) => actions.push(Action::Close(*peer)),
                _ => {}
            }
        }
        let remembered = changes(&before.memory(node)?, after.memory(node)?);
        Some(Self { node, from, kind, input, actions, remembered })
    }

    /// The same, but the node only saves after it has sent.
    pub fn sending_first(&self) -> Self {
        let (saves, sends): (Vec<_>, Vec<_>) =
            self.actions.iter().cloned().partition(|it| matches!(it, Action::Save { .. }));
        Self { actions: sends.into_iter().chain(saves.into_iter().next_back()).collect(), ..self.clone() }
    }

    pub fn without_effects(&self) -> Self {
        Self { actions: Vec::new(), remembered: Vec::new(), ..self.clone() }
    }

    /// Swaps the nodes, so that it answers the other one's sender, and doesn't send to the other one's node.
    pub fn in_place_of(mut self, other: &Self) -> Self {
        let swap = |id: NodeId, one: NodeId, other: NodeId| match id {
            _ if id == one => other,
            _ if id == other => one,
            _ => id,
        };
        let sender = self.from.map(|from| swap(from, self.node, other.node));
        for action in &mut self.actions {
            let Action::Send { to, .. } = action else { continue };
            for id in to.iter_mut() {
                *id = swap(*id, self.node, other.node);
                *id = sender.zip(other.from).map_or(*id, |(own, theirs)| swap(*id, own, theirs));
            }
        }
        self
    }

    pub fn lines(&self, detail: Detail) -> Vec<TurnLine> {
        let line = |words, fields: &[Field]| TurnLine {
            words,
            fields: if detail == Detail::Names { Vec::new() } else { fields.to_vec() },
        };
        let change = |id: &str, changes: &[Field]| {
            line(Text::new(id).with("names", changes.iter().map(|field| field.name.as_str()).collect::<Arg>()), changes)
        };
        let describe = |action: &Action| match action {
            Action::Save { is_part: true, .. } => line(Text::new("turn-part"), &[]),
            Action::Save { is_forced, changes, .. } => {
                change(if *is_forced { "turn-force" } else { "turn-write" }, changes)
            }
            Action::Close(peer) => line(text!("turn-close", peer), &[]),
            Action::Send { name, to, content } => {
                let mut to = to.clone();
                to.compact_sort();
                to.dedup();
                line(text!("turn-send", name, to = to.into_iter().collect::<Arg>()), content)
            }
        };
        let mut lines: Vec<_> = self.actions.iter().map(describe).collect();
        if detail == Detail::Memory && !self.remembered.is_empty() {
            lines.insert(0, change("turn-remember", &self.remembered));
        }
        lines
    }
}

/// A message's kind, or the legend's name if that says that it's a refusal.
fn name_of(protocol: &ProtocolInfo, message: &ErasedValue) -> Text {
    let own = (protocol.look)(message);
    let is_own = |(look, _): &(Look, Text)| *look == own && look.tone == Tone::Refuse;
    let kind = || text!("picture-value", value = protocol.kind_name((protocol.kind)(message)));
    (protocol.legend)().into_iter().find(is_own).map_or_else(kind, |(_, title)| title)
}

/// The fields that are new or different. Of a list that has grown, only the new items are kept.
fn changes(before: &[Field], after: Vec<Field>) -> Vec<Field> {
    let change = |Field { name, value }: Field| {
        let value = match (before.iter().find(|old| old.name == name).map(|old| &old.value), value) {
            (Some(old), value) if *old == value => return None,
            (Some(FieldValue::Fields(old)), FieldValue::Fields(new)) => FieldValue::Fields(changes(old, new)),
            (Some(FieldValue::Many(old)), FieldValue::Many(new)) if !old.is_empty() && new.starts_with(old) => {
                FieldValue::Many([&["…".to_owned()], &new[old.len()..]].concat())
            }
            (_, value) => value,
        };
        Some(Field { name, value })
    };
    after.into_iter().filter_map(change).collect()
}
