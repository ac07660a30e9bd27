//! Fills the rule sheet. It runs the last event's handler once more, this time with marks, so that runs and their
//! histories don't have to keep any.

use quorum_kernel::{Arg, Effect, Mark, NodeId, Rule, Text, joined_ids, text};
use quorum_sim::{Erased, History, LabeledAction, ProtocolInfo};

use crate::{EffectView, RuleSheet, RuleView, SourceLine, open_run::OpenRun};

pub fn sheet(OpenRun { history, player, .. }: &OpenRun) -> RuleSheet {
    let protocol = history.protocol();
    let is_told = player.as_ref().is_none_or(|player| player.marks()[player.step()].done || player.turn().is_some());
    let variant = history.run().scenario().mutant.as_deref().filter(|_| is_told);
    let view = |rule: &Rule| {
        let [title, about] = rule.texts(protocol.texts);
        let bug = joined_ids(variant).find(|id| rule.variants.contains(id));
        let bug = bug.map(|id| Text::new(format!("{}-mutant-{id}", protocol.id)));
        let variants = if player.is_none() { rule.variants } else { &[] };
        let variants = variants.iter().map(|id| (*id).to_owned()).collect();
        RuleView { id: rule.id.to_owned(), title, about, bug, fired: None, effects: Vec::new(), variants }
    };
    let mut rules: Vec<RuleView> = protocol.rules.iter().map(view).collect();
    let reaction = Reaction::last(history);
    reaction.iter().for_each(|reaction| reaction.fill(protocol, &mut rules));
    RuleSheet { state: Rule::state(protocol.texts), rules, node: reaction.map(|reaction| reaction.node) }
}

/// What a handler has done.
struct Reaction {
    node: NodeId,
    effects: Vec<Effect<Erased>>,
    marks: Vec<Mark>,
}

impl Reaction {
    /// `None` if the event at the cursor ran no handler.
    fn last(history: &History) -> Option<Self> {
        let event = history.event(history.branch(), history.index())?;
        let (step, performed) = match &event.action {
            LabeledAction::CrashDuring { step, after, .. } => (&**step, *after as usize),
            step => (step, usize::MAX),
        };
        let before = history.run_at(history.index() - 1);
        let (mut effects, mut marks) = (before.preview_effects(event.at, step)?, before.preview_marks(event.at, step)?);
        effects.truncate(performed);
        marks.retain(|mark| mark.effects_before <= performed);
        Some(Self { node: step.happens_to()?, effects, marks })
    }

    fn fill(&self, protocol: &ProtocolInfo, rules: &mut [RuleView]) {
        let begun: Vec<&Mark> = self.marks.iter().filter(|mark| mark.rule.is_some()).collect();
        for (number, mark) in begun.iter().enumerate() {
            let Some(rule) = rules.iter_mut().find(|rule| Some(rule.id.as_str()) == mark.rule) else { continue };
            rule.fired.get_or_insert_with(|| source(mark));
            let end = begun.get(number + 1).map_or(self.effects.len(), |next| next.effects_before);
            let indexes: Vec<usize> = (mark.effects_before..end).collect();
            let groups = indexes.chunk_by(|one, other| self.is_same_send(protocol, *one, *other));
            rule.effects.extend(groups.filter_map(|group| self.describe(protocol, group)));
        }
    }

    fn line_of(&self, effect: usize) -> Option<&Mark> {
        self.marks.iter().find(|mark| mark.effects_before == effect && mark.rule.is_none())
    }

    fn is_same_send(&self, protocol: &ProtocolInfo, one: usize, other: usize) -> bool {
        let send = |index: usize| match &self.effects[index] {
            Effect::Send { message, .. } => Some(((protocol.look)(message), self.line_of(index)?.location)),
            _ => None,
        };
        send(one).is_some() && send(one) == send(other)
    }

    /// Describes one effect, or the sends with these indexes. Timers are left out, because the stage shows them.
    fn describe(&self, protocol: &ProtocolInfo, group: &[usize]) -> Option<EffectView> {
        let (words, fields) = match &self.effects[group[0]] {
            Effect::Send { message, .. } => {
                let sends = group.iter().filter_map(|index| match &self.effects[*index] {
                    Effect::Send { to, message } => Some((*to, (protocol.fields)(message))),
                    _ => None,
                });
                let (receivers, mut contents): (Vec<_>, Vec<_>) = sends.unzip();
                contents.dedup();
                let name = protocol.kind_name((protocol.kind)(message));
                let words = text!("rules-sends", name, receivers = receivers.into_iter().collect::<Arg>());
                (words, if contents.len() == 1 { contents.remove(0) } else { Vec::new() })
            }
            Effect::Write { forced: true, .. } => (text!("rules-forces"), Vec::new()),
            Effect::Write { .. } => (text!("rules-writes"), Vec::new()),
            Effect::Note(note) => ((protocol.describe_note)(note), Vec::new()),
            _ => return None,
        };
        Some(EffectView { words: words.with("node", self.node), fields, source: self.line_of(group[0]).map(source) })
    }
}

fn source(Mark { location, .. }: &Mark) -> SourceLine {
    SourceLine { file: location.file().replace('\\', "/"), line: location.line() }
}
