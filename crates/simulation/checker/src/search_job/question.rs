//! Finds what's wrong with a goal that no search has to answer: it names a missing node, or contradicts itself.

use core::ops::RangeInclusive;

use quorum_kernel::{Condition, Constraint, Constraints, LabProtocol, Members, NodeId, Text, shorten, text};
use serde::Deserialize;
use serde_json::Value;

/// After this many steps, a goal counts as possible. Each `any` multiplies the cases.
const STEPS_MAX: u32 = 2_000;

/// [`read_constraints`] for one protocol.
pub type ReadConstraints = fn(&Value) -> Option<Constraints>;

/// The constraints of a condition. `None` if the protocol `P` can't read it.
pub fn read_constraints<P: LabProtocol>(condition: &Value) -> Option<Constraints> {
    Some(Condition::<P>::deserialize(condition).ok()?.constraints())
}

/// What has to be true earlier, if anything, and what has to be true at the end.
pub fn stages(goal: &Value) -> (Option<&Value>, &Value) {
    match (goal.get("first"), goal.get("later"), goal.as_object().map(serde_json::Map::len)) {
        (first @ Some(_), Some(later), Some(2)) => (first, later),
        _ => (None, goal),
    }
}

/// Why a goal makes no sense in a cluster, if it doesn't.
pub fn objection(goal: &Value, members: Members, read: ReadConstraints) -> Option<Text> {
    let of_stage = |condition: &Value| {
        read(condition)?;
        let mut cases = Cases { members, read, steps: 0 };
        cases.wrong_node(condition).or_else(|| cases.contradiction(vec![(condition, true)], &[]))
    };
    let (first, last) = stages(goal);
    first.and_then(of_stage).or_else(|| of_stage(last))
}

/// Why a goal can't be reached with this many crashes, in a cluster whose nodes are all running.
pub fn too_few_crashes(goal: &Value, allowed: u64) -> Option<Text> {
    let (first, last) = stages(goal);
    let needed = first.map_or(0, nodes_down).max(nodes_down(last));
    (needed > allowed).then(|| text!("question-few-crashes", needed, allowed))
}

/// How many nodes have to be down for a condition to be true.
fn nodes_down(condition: &Value) -> u64 {
    match split(condition) {
        Some(("down", _)) => 1,
        Some(("down-at-least", count)) => count.as_u64().unwrap_or(0),
        Some(("any", Value::Array(parts))) => parts.iter().map(nodes_down).min().unwrap_or(0),
        Some(("all", Value::Array(parts))) => {
            let names_another = |at: &usize| parts[*at].get("down").is_some() && !parts[..*at].contains(&parts[*at]);
            parts.iter().map(nodes_down).fold((0..parts.len()).filter(names_another).count() as u64, u64::max)
        }
        _ => 0,
    }
}

/// A condition without `all`, `any` or `not`, and whether it has to be true or false.
#[derive(Clone)]
struct Literal<'a> {
    condition: &'a Value,
    is_true: bool,
    constraints: Constraints,
}

struct Cases {
    members: Members,
    read: ReadConstraints,
    steps: u32,
}

/// A condition's name, and its arguments.
fn split(condition: &Value) -> Option<(&str, &Value)> {
    condition.as_object()?.iter().next().map(|(name, arguments)| (name.as_str(), arguments))
}

impl Cases {
    fn wrong_node(&self, condition: &Value) -> Option<Text> {
        match split(condition)? {
            ("not", inner) => self.wrong_node(inner),
            ("all" | "any", parts) => parts.as_array()?.iter().find_map(|part| self.wrong_node(part)),
            (_, arguments) => {
                let json = condition.to_string();
                // A ballot has a node in it too: `2.n1`.
                let words = json.split(|letter: char| !letter.is_ascii_alphanumeric());
                let mut nodes = words.filter_map(|word| word.parse::<NodeId>().ok());
                // A key or a value can look like a node. Unlike a node, it could be any other word.
                let names = |node: NodeId| {
                    let other = json.replace(&format!("{node}\""), "?\"").parse();
                    other.is_ok_and(|other| (self.read)(&other).is_none())
                };
                let missing = nodes.find(|node| self.members.index(*node).is_none() && names(*node));
                let missing = missing.map(|node| {
                    let known: quorum_kernel::Arg = self.members.iter().collect();
                    text!("question-missing-node", node, known)
                });
                let client = arguments["client"].as_str().and_then(|client| client.parse::<NodeId>().ok());
                missing
                    .or_else(|| client.filter(|node| !node.is_client()).map(|node| text!("question-no-client", node)))
            }
        }
    }

    /// Tries every way to make the `open` conditions true or false, as each says. If none works, returns why the first
    /// one doesn't.
    fn contradiction<'a>(&mut self, mut open: Vec<(&'a Value, bool)>, chosen: &[Literal<'a>]) -> Option<Text> {
        let mut chosen = chosen.to_vec();
        while let Some((condition, is_true)) = open.pop() {
            self.steps += 1;
            if self.steps > STEPS_MAX {
                return None;
            }
            match (split(condition)?, is_true) {
                (("not", inner), _) => open.push((inner, !is_true)),
                (("all", parts), true) | (("any", parts), false) => {
                    open.extend(parts.as_array()?.iter().rev().map(|part| (part, is_true)));
                }
                (("all" | "any", parts), _) => {
                    let mut first = None;
                    for part in parts.as_array()? {
                        let why = self.contradiction([&open[..], &[(part, is_true)]].concat(), &chosen)?;
                        first.get_or_insert(why);
                    }
                    return Some(first.unwrap_or_else(|| text!("question-empty")));
                }
                _ => chosen.push(Literal { condition, is_true, constraints: (self.read)(condition)? }),
            }
        }
        explain(chosen)
    }
}

/// Says which of these conditions exclude each other, if any do.
fn explain(mut literals: Vec<Literal<'_>>) -> Option<Text> {
    if is_possible(&literals) {
        return None;
    }
    // Only those that the contradiction needs are named.
    for index in (0..literals.len()).rev() {
        let literal = literals.remove(index);
        if is_possible(&literals) {
            literals.insert(index, literal);
        }
    }
    let conditions: quorum_kernel::Arg = literals.iter().map(Literal::words).collect();
    let contradiction = text!("question-contradiction", conditions, n = literals.len());
    let shares = |advice: &&str| literals.iter().all(|it| it.is_true && it.constraints.advice == Some(advice));
    Some(match literals.get(1).and_then(|second| second.constraints.advice).filter(shares) {
        Some(advice) => text!("question-advised", contradiction, advice = Text::new(advice)),
        None => contradiction,
    })
}

/// Whether nothing is known that keeps these from being true together.
fn is_possible(literals: &[Literal<'_>]) -> bool {
    let known: Vec<Constraint> = literals.iter().flat_map(Literal::consequences).collect();
    let allowed = |subject: &str| {
        let ranges =
            known.iter().filter(|constraint| constraint.subject == subject).map(|constraint| &constraint.values);
        ranges.fold(0..=u64::MAX, |both, one| *both.start().max(one.start())..=*both.end().min(one.end()))
    };
    let follows = |constraint: &Constraint| {
        let values: RangeInclusive<u64> = allowed(&constraint.subject);
        constraint.values.contains(values.start()) && constraint.values.contains(values.end())
    };
    let is_forced = |denied: &Literal<'_>| {
        denied.constraints.is_exact && denied.constraints.all.iter().all(follows)
            || literals.iter().any(|other| other.is_true && other.condition == denied.condition)
    };
    known.iter().all(|constraint| !allowed(&constraint.subject).is_empty())
        && !literals.iter().any(|literal| !literal.is_true && is_forced(literal))
}

impl Literal<'_> {
    /// The constraints that follow from it. A false condition only has one if it's nothing but a bound.
    fn consequences(&self) -> Vec<Constraint> {
        if self.is_true {
            return self.constraints.all.clone();
        }
        let ([Constraint { subject, values }], true) = (&self.constraints.all[..], self.constraints.is_exact) else {
            return Vec::new();
        };
        let values = match (*values.start(), *values.end()) {
            (start @ 1.., u64::MAX) => 0..=start - 1,
            (0, end) if end < u64::MAX => end + 1..=u64::MAX,
            _ => return Vec::new(),
        };
        vec![Constraint { subject: subject.clone(), values }]
    }

    /// For example, “leader (term 2)”.
    fn words(&self) -> Text {
        let plain = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let (name, arguments) = split(self.condition).unwrap_or(("", &Value::Null));
        let words = match arguments.as_object() {
            Some(named) if named.is_empty() => name.to_owned(),
            Some(named) => {
                let named = Vec::from_iter(named.iter().map(|(name, value)| format!("{name} {}", plain(value))));
                format!("{name} ({})", named.join(", "))
            }
            None => format!("{name} {}", plain(arguments)),
        };
        Text::new(if self.is_true { "question-true" } else { "question-false" }).with("condition", shorten(words))
    }
}
