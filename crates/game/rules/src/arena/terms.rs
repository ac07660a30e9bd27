//! A level's verbs and goal, parsed for its protocol.

use quorum_kernel::{Arg, Channel, Condition, Members, Mode, NodeId, Text, World, text};
use serde::Deserialize;
use serde_json::Value;

use super::Setup;
use crate::{
    Playable,
    format::{Fault, Milestone},
    frame::Verb,
};

/// A verb that a level allows.
#[derive(Clone)]
pub struct Permit<P: Playable> {
    pub verb: Verb,
    /// The only person or server that it applies to.
    pub seat: Option<NodeId>,
    /// What the person asks for, if the verb is `request`.
    pub request: Option<P::Request>,
    pub budget: Option<u8>,
    /// Whether it can fire a person's timer. That only repeats their request, so a level has to ask for it.
    pub times_out_people: bool,
}

/// One part of a goal.
pub struct Target<P: Playable> {
    /// The index of the property that has to be false.
    pub breaks: Option<usize>,
    pub when: Option<Condition<P>>,
    pub is_quiet: bool,
}

pub struct Terms<P: Playable> {
    pub permits: Vec<Permit<P>>,
    /// The kinds of letters that wait, although they could travel alone.
    pub waits: Vec<&'static str>,
    pub goal: Vec<Target<P>>,
    pub misses: Vec<(String, Condition<P>)>,
    /// The indexes of the properties that the goal can depend on. The others aren't checked, which keeps searches small.
    pub watched: Vec<usize>,
    /// The links that deliver in order, and can close.
    pub connections: Vec<(NodeId, NodeId)>,
    pub states_max: usize,
}

impl<P: Playable> Permit<P> {
    /// Reads the verb of a label such as `crash n3`, and the node and the request if it names them.
    pub fn of_label(label: &str, members: Members) -> Result<Self, Text> {
        let label = with_plain_spaces(label);
        let (word, rest) = label.split_once(' ').unwrap_or((&label, ""));
        let Some((verb, _)) = Verb::ALL.into_iter().find(|(_, known)| *known == word) else {
            let known: Arg = Verb::ALL.into_iter().map(|(_, word)| word).collect();
            return Err(text!("level-no-verb", verb = word, known));
        };
        let (target, rest) = rest.split_once(' ').unwrap_or((rest, ""));
        let mut nodes = Vec::new();
        for name in target.split(['>', '|']).filter(|name| !["", "all"].contains(name)) {
            nodes.push(member(name, members)?);
        }
        let seat = if let [seat] = nodes[..] { Some(seat) } else { None };
        let mut request = None;
        if verb == Verb::Request {
            let words = without_server(rest).unwrap_or(rest);
            request = words.parse().ok().filter(|_| seat.is_some_and(NodeId::is_client));
            if request.is_none() {
                return Err(text!(
                    "level-no-request",
                    sample = P::sample_requests().first().copied().unwrap_or_default()
                ));
            }
        }
        Ok(Self { verb, seat, request, budget: None, times_out_people: seat.is_some() })
    }
}

/// Whether a label cuts or heals a person's link, which no board can do.
pub fn cuts_a_person(label: &str) -> bool {
    let mut words = label.split_whitespace();
    let is_about_a_link = words.next().is_some_and(|verb| [Verb::Cut.word(), Verb::Heal.word()].contains(&verb));
    let mut ends = words.flat_map(|link| link.split('|'));
    is_about_a_link && ends.any(|end| end.parse().is_ok_and(NodeId::is_client))
}

/// A label that was copied from a document can have no-break spaces, or several in a row.
pub fn with_plain_spaces(label: &str) -> String {
    Vec::from_iter(label.split_whitespace()).join(" ")
}

fn member(name: &str, members: Members) -> Result<NodeId, Text> {
    let known: Arg = members.iter().collect();
    name.parse()
        .ok()
        .filter(|id| members.index(*id).is_some())
        .ok_or_else(|| text!("level-no-node", node = name, known))
}

impl<P: Playable> Terms<P> {
    pub fn new(setup: &Setup<'_>, world: &World<P>) -> Result<Self, Fault> {
        let (challenge, members) = (setup.challenge, world.members());
        let mut permits = Vec::new();
        for (label, budget) in &challenge.verbs {
            let fault = |problem| Fault::new("verbs", problem);
            let permit = Permit::of_label(label, members).map_err(fault)?;
            let words_max =
                if permit.verb == Verb::Request { usize::MAX } else { 1 + usize::from(permit.seat.is_some()) };
            if label.split_whitespace().count() > words_max {
                return Err(fault(text!("level-verb-is-move", verb = label.as_str())));
            }
            let times_out_people = permit.times_out_people || setup.times_out_people;
            permits.push(Permit { budget: *budget, times_out_people, ..permit });
        }

        let mut waits = if setup.holds_replies { P::LETTERS.to_vec() } else { Vec::new() };
        for word in &challenge.waits {
            let known: Arg = P::LETTERS.iter().copied().collect();
            let found = P::LETTERS.iter().find(|known| *known == word);
            waits.push(
                found.ok_or_else(|| Fault::new("waits", text!("level-no-letter", letter = word.as_str(), known)))?,
            );
        }

        let mut goal = Vec::new();
        for (index, milestone) in challenge.goal.iter().enumerate() {
            goal.push(target(milestone, members).map_err(|problem| Fault::new(format!("goal[{index}]"), problem))?);
        }
        let mut misses = Vec::new();
        for (index, miss) in setup.misses.iter().enumerate() {
            let when =
                condition(&miss.when, members).map_err(|why| Fault::new(format!("misses[{index}].when"), why))?;
            misses.push((miss.id.clone(), when));
        }

        let conditions =
            challenge.goal.iter().flat_map(|it| &it.when).chain(setup.misses.iter().map(|miss| &miss.when));
        let reads_all = conditions.into_iter().any(|json| !fields(json, &["broken"]).is_empty());
        let is_watched = |index: &usize| {
            reads_all
                || P::REMEMBERED.contains(&P::properties()[*index].id)
                || goal.iter().any(|target| target.breaks == Some(*index))
        };
        let watched = (0..P::properties().len()).filter(is_watched).collect();
        let connections = members.pairs().into_iter().filter(|(a, b)| world.channel(*a, *b) == Channel::Fifo).collect();
        Ok(Self { permits, waits, goal, misses, watched, connections, states_max: setup.states_max })
    }

    pub fn allows(&self, verb: Verb) -> bool {
        self.permits.iter().any(|permit| permit.verb == verb)
    }

    /// Whether a letter can simply be left waiting forever. Then getting rid of one is never a useful move. On a
    /// connection, it would hold up others.
    pub fn ignores_leftovers(&self) -> bool {
        P::IGNORES_WAITING_LETTERS
            && self.connections.is_empty()
            && !self.allows(Verb::LetGo)
            && self.goal.iter().all(|target| !target.is_quiet)
    }
}

fn target<P: Playable>(milestone: &Milestone, members: Members) -> Result<Target<P>, Text> {
    let mut breaks = None;
    if let Some(id) = &milestone.breaks {
        let safety = || P::properties().iter().enumerate().filter(|(_, property)| property.mode == Mode::Always);
        let known: Arg = safety().map(|(_, property)| property.id).collect();
        let found = safety().find(|(_, property)| property.id == id);
        breaks = Some(found.ok_or_else(|| text!("json-property", id = id.as_str(), known))?.0);
    }
    let when = milestone.when.as_ref().map(|json| condition(json, members)).transpose()?;
    Ok(Target { breaks, when, is_quiet: milestone.quiet })
}

/// A request's label without an ending such as ` at n2`.
pub fn without_server(label: &str) -> Option<&str> {
    label.rsplit_once(' ')?.0.strip_suffix(" at")
}

fn condition<P: Playable>(json: &Value, members: Members) -> Result<Condition<P>, Text> {
    // A condition about a missing node would just be false, and the level would seem impossible.
    for name in fields(json, &["node", "client"]).into_iter().filter_map(Value::as_str) {
        member(name, members)?;
    }
    Condition::deserialize(json).map_err(|error| text!("json-words", why = error.to_string()))
}

/// The values of all fields with one of these names, at any depth.
fn fields<'a>(json: &'a Value, names: &[&str]) -> Vec<&'a Value> {
    match json {
        Value::Array(items) => items.iter().flat_map(|item| fields(item, names)).collect(),
        Value::Object(all) => {
            let own = all.iter().filter(|(name, _)| names.contains(&name.as_str())).map(|(_, value)| value);
            own.chain(all.values().flat_map(|value| fields(value, names))).collect()
        }
        _ => Vec::new(),
    }
}
