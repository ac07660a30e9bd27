//! The goals and facts that a run offers.

use quorum_lesson::{
    author::{Argument, Goal, Predicate},
    views,
};
use quorum_sim::{History, Micros};
use serde_json::{Value, json};

use super::{Author, Choices, tape::Tape};
use crate::{any_protocol::AnyCondition, bound::BoundMove, facts, script::play};

/// The most conditions that are made from one predicate, and how many of those are offered.
const TRIED_MAX: usize = 400;
const OFFERED_MAX: usize = 3;
/// The most events that are offered for a turn, and how many are tried.
const TURNS_MAX: usize = 8;
const TURNS_TRIED_MAX: usize = 30;
/// A puzzle's goal must not come true by itself within this time.
const IDLE: Micros = 3_000_000;

/// Conditions with the required arguments, and then with one more.
fn conditions(predicate: &Predicate, values: &dyn Fn(&Argument) -> Vec<Value>) -> Vec<Value> {
    let with = |all: &[Value], (name, argument, _): &(String, Argument, bool)| {
        let add = |(mut one, value): (Value, Value)| {
            one[name] = value;
            one
        };
        let pairs = all.iter().flat_map(|one| values(argument).into_iter().map(|value| (one.clone(), value)));
        Vec::from_iter(pairs.map(add).take(TRIED_MAX))
    };
    let (required, optional): (Vec<_>, Vec<_>) = predicate.arguments.iter().partition(|argument| argument.2);
    let plain = match &predicate.takes {
        Some(argument) => values(argument),
        None => required.into_iter().fold(vec![json!({})], |all, argument| with(&all, argument)),
    };
    let all = plain.iter().cloned().chain(optional.into_iter().flat_map(|argument| with(&plain, argument)));
    all.take(TRIED_MAX).map(|content| json!({ &predicate.name: content })).collect()
}

impl Author<'_> {
    pub(super) fn choices(&self, tape: &Tape, kind: &str) -> Choices {
        let (world, actions) = (tape.history.run().world(), tape.actions());
        let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
        Choices {
            setup: actions.iter().filter(|action| action.index <= tape.start.0).count(),
            actions: actions.iter().map(|action| (action.label.to_string(), action.at)).collect(),
            goals: self.goals(tape, kind),
            facts: self.facts(tape),
            views: views::ids(self.protocol.info, world),
            kinds: owned(self.protocol.info.kinds),
            requests: owned(world.sample_requests()),
        }
    }

    /// The goals for a step of this kind, the best first.
    pub(super) fn goals(&self, tape: &Tape, kind: &str) -> Vec<Goal> {
        let broken = tape.broken().into_iter().map(|id| Goal::Break(id.to_owned()));
        let reached = |is_puzzle| self.reached(tape, is_puzzle).into_iter().map(Goal::Reach);
        match kind {
            "reach" | "break" => broken.chain(reached(true)).collect(),
            "watch" | "do" | "predict" => reached(false).collect(),
            "turn" => self.turns(tape),
            _ => Vec::new(),
        }
    }

    /// Conditions that are false at the start and true at the end.
    fn reached(&self, tape: &Tape, is_puzzle: bool) -> Vec<Value> {
        let (first, last, words) = (tape.history.run_at(tape.start.0), tape.history.run(), words(tape));
        let values = |argument: &Argument| match argument {
            Argument::Node => last.world().members().iter().map(|node| json!(node)).collect(),
            Argument::Number => (0..=6).rev().map(Value::from).collect(),
            Argument::Text => words.iter().map(|word| json!(word)).collect(),
            Argument::OneOf(values) => values.clone(),
        };
        let parse = |json: Value| Some((self.protocol.condition(&json).ok()?, json));
        let of = |predicate: &Predicate| {
            let all = conditions(predicate, &values).into_iter().filter_map(parse);
            Vec::from_iter(all.filter(|(it, _)| it.holds(last) && !it.holds(&first)).take(4 * OFFERED_MAX))
        };
        // A puzzle has a goal of its own for each broken property. Other steps are most likely about that too.
        let (broken, others): (Vec<_>, Vec<_>) = self.predicates.iter().partition(|it| it.name == "broken");
        let mut groups = Vec::from_iter(broken.into_iter().filter(|_| !is_puzzle).chain(others).map(of));
        if is_puzzle {
            self.leave_out_inevitable(tape, &mut groups);
        }
        groups.into_iter().flat_map(|group| group.into_iter().take(OFFERED_MAX)).map(|(_, json)| json).collect()
    }

    /// Removes the conditions that come true without a move.
    fn leave_out_inevitable(&self, tape: &Tape, groups: &mut [Vec<(AnyCondition, Value)>]) {
        let Ok(mut idle) = History::of(self.protocol.info, (**tape.history.run().scenario()).clone()) else { return };
        for action in tape.actions().into_iter().take_while(|action| action.index <= tape.start.0) {
            let _same_run = play(&[BoundMove::RunFor(action.at - idle.at()), BoundMove::Act(action.label)], &mut idle);
        }
        let _same_run = play(&[BoundMove::RunFor(tape.start.1.saturating_sub(idle.at()))], &mut idle);
        let start = idle.index();
        let _may_end_early = play(&[BoundMove::RunFor(IDLE)], &mut idle);
        idle.replay(start, idle.index(), &mut |_, run| {
            groups.iter_mut().for_each(|group| group.retain(|(condition, _)| !condition.holds(run)));
            true
        });
    }

    /// The events at which the learner has something to decide, one of each kind at each node.
    fn turns(&self, tape: &Tape) -> Vec<Goal> {
        let mut labels: Vec<String> = Vec::new();
        for (event, is_manual) in tape.events() {
            let label = event.label.as_str().split('#').next().unwrap_or_default().to_owned();
            if !is_manual && ["deliver", "fire"].contains(&event.label.verb()) && !labels.contains(&label) {
                labels.push(label);
            }
        }
        labels.sort_by_key(|label| label.starts_with("fire"));
        let works = |label: &String| self.turn(tape, label).is_ok();
        labels.into_iter().take(TURNS_TRIED_MAX).filter(works).take(TURNS_MAX).map(Goal::Turn).collect()
    }

    fn facts(&self, tape: &Tape) -> Vec<String> {
        let (runs, words) = ([&tape.history.run_at(tape.start.0), tape.history.run()], words(tape));
        let mut found = Vec::new();
        for (fact, _) in self.protocol.info.facts.iter().chain(&facts::OF_CLIENTS) {
            let (name, keys) =
                fact.strip_suffix(" KEY").map_or((*fact, vec![String::new()]), |name| (name, words.clone()));
            for (node, key) in runs[0].world().members().iter().flat_map(|node| keys.iter().map(move |key| (node, key)))
            {
                if runs.iter().any(|run| !facts::read(run, node, name, key).is_empty()) {
                    found.push(format!("{node} {name} {key}").trim_end().to_owned());
                }
            }
        }
        found
    }
}

/// The keys and values in the run's requests.
fn words(tape: &Tape) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for request in tape.actions().iter().filter(|action| action.label.verb() == "invoke") {
        for word in request.label.as_str().split(' ').skip(3) {
            if !words.iter().any(|known| known == word) {
                words.push(word.to_owned());
            }
        }
    }
    words
}
