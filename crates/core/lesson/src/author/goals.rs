//! The goals and facts that a run offers. Goals are made from the predicates in `lesson.schema.json`.

use quorum_sim::{AnyHistory, History, Micros};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{Author, Choices, tape::Tape};
use crate::{any_protocol::AnyCondition, bound::BoundMove, facts, script::play, views};

/// The most conditions that are made from one predicate, and how many of those are offered.
const TRIED_MAX: usize = 400;
const OFFERED_MAX: usize = 3;
/// The most events that are offered for a turn, and how many are tried.
const TURNS_MAX: usize = 8;
const TURNS_TRIED_MAX: usize = 30;
/// A puzzle's goal must not come true by itself within this time.
const IDLE: Micros = 3_000_000;

/// What a step is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Goal {
    /// The safety property with this ID becomes false.
    Break(String),
    /// This condition becomes true.
    Reach(Value),
    /// The event with this label is the learner's turn.
    Turn(String),
}

/// A predicate, as the schema describes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Predicate {
    /// Its name in `lesson.json`.
    pub name: String,
    /// What it means, in English.
    pub about: String,
    /// Its value, if it has no named arguments.
    pub takes: Option<Argument>,
    /// Each argument's name and type, and whether it's required.
    pub arguments: Vec<(String, Argument, bool)>,
}

/// The type of a predicate's argument.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Argument {
    /// A node's ID.
    Node,
    /// A whole number.
    Number,
    /// Any text.
    Text,
    /// One of these values. There are none for a list or a nested condition.
    OneOf(Vec<Value>),
}

impl Predicate {
    /// The predicates of the protocol that has this index among all protocols.
    pub fn all(schema: &Value, protocol: usize) -> Vec<Self> {
        let kinds = follow(schema, &schema["definitions"]["Statement"]["anyOf"][protocol])["oneOf"].as_array();
        kinds.into_iter().flatten().filter_map(|kind| Self::read(schema, kind)).collect()
    }

    fn read(schema: &Value, kind: &Value) -> Option<Self> {
        let (name, content) = kind["properties"].as_object()?.iter().next()?;
        let content = follow(schema, content);
        let argument = |(name, of): (&String, &Value)| {
            let is_required = content["required"].as_array().is_some_and(|names| names.contains(&json!(name)));
            (name.clone(), Argument::read(schema, of), is_required)
        };
        Some(Self {
            name: name.clone(),
            about: kind["description"].as_str()?.replace('\n', " "),
            takes: (content["type"] != "object").then(|| Argument::read(schema, content)),
            arguments: content["properties"].as_object().into_iter().flatten().map(argument).collect(),
        })
    }

    /// Conditions with the required arguments, and then with one more.
    fn conditions(&self, values: &dyn Fn(&Argument) -> Vec<Value>) -> Vec<Value> {
        let with = |all: &[Value], (name, argument, _): &(String, Argument, bool)| {
            let add = |(mut one, value): (Value, Value)| {
                one[name] = value;
                one
            };
            let pairs = all.iter().flat_map(|one| values(argument).into_iter().map(|value| (one.clone(), value)));
            Vec::from_iter(pairs.map(add).take(TRIED_MAX))
        };
        let (required, optional): (Vec<_>, Vec<_>) = self.arguments.iter().partition(|argument| argument.2);
        let plain = match &self.takes {
            Some(argument) => values(argument),
            None => required.into_iter().fold(vec![json!({})], |all, argument| with(&all, argument)),
        };
        let all = plain.iter().cloned().chain(optional.into_iter().flat_map(|argument| with(&plain, argument)));
        all.take(TRIED_MAX).map(|content| json!({ &self.name: content })).collect()
    }
}

impl Argument {
    fn read(schema: &Value, of: &Value) -> Self {
        let of = follow(schema, of);
        let is = |kind: &str| of["type"] == kind || of["type"][0] == kind;
        let constants = of["oneOf"].as_array().into_iter().flatten().filter_map(|one| one.get("const"));
        let words = Vec::from_iter(of["enum"].as_array().into_iter().flatten().chain(constants).cloned());
        match () {
            () if of == &schema["definitions"]["NodeId"] => Self::Node,
            () if is("integer") => Self::Number,
            () if is("boolean") => Self::OneOf(vec![true.into(), false.into()]),
            () if is("string") && words.is_empty() => Self::Text,
            () => Self::OneOf(words),
        }
    }
}

/// The schema that a reference points to, or `of` itself if it isn't a reference.
fn follow<'a>(schema: &'a Value, of: &'a Value) -> &'a Value {
    let reference = [&of["$ref"], &of["allOf"][0]["$ref"], &of["anyOf"][0]["$ref"]].into_iter().find_map(Value::as_str);
    reference.and_then(|path| schema.pointer(path.strip_prefix('#')?)).unwrap_or(of)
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
            let all = predicate.conditions(&values).into_iter().filter_map(parse);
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
                if runs.iter().any(|run| !facts::read(*run, node, name, key).is_empty()) {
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
