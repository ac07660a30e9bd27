//! The patterns that say which event triggers a note, and the places on the stage where notes appear.

use quorum_kernel::{Arg, Members, NodeId, Text};
use quorum_lesson::quoted;
use quorum_sim::{Label, MESSAGE_VERBS, Micros, Midway, Run, VERBS};

use crate::any_protocol::AnyProtocol;

/// A pattern for event labels, such as `deliver n1>* RequestVote`. You can write `*` for a node, and leave out the end
/// of the label or a message's number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    verb: String,
    ends: Option<String>,
    rest: Option<String>,
}

impl Pattern {
    /// Parses a pattern.
    ///
    /// # Errors
    /// Returns the part that doesn't exist, such as an unknown verb or node, and lists what does.
    pub(crate) fn parse(text: &str, protocol: &AnyProtocol, members: Members) -> Result<Self, Text> {
        let mut words = text.splitn(3, ' ').map(str::to_owned);
        let verb = words.next().unwrap_or_default();
        let pattern = Self { verb, ends: words.next(), rest: words.next() };
        if pattern.verb != "lost" && !VERBS.contains(&pattern.verb.as_str()) {
            let events = VERBS.iter().copied().chain(["lost"]).collect::<Arg>();
            return Err(Text::new("json-no-event").with("text", quoted(text)).with("events", events));
        }
        if let Some(ends) = &pattern.ends {
            for name in ends.split(['>', '|']).filter(|name| *name != "*") {
                parse_node(name, members)?;
            }
        }
        match &pattern.rest {
            Some(rest) if pattern.has_message() => {
                let kind = rest.split_once('#').map_or(rest.as_str(), |(kind, _)| kind);
                if !protocol.info.kinds.contains(&kind) {
                    let kinds = protocol.info.kinds.iter().copied().collect::<Arg>();
                    return Err(Text::new("json-no-kind").with("kind", quoted(rest)).with("kinds", kinds));
                }
            }
            Some(rest) if pattern.verb == "fire" && protocol.info.parse_timer(rest).is_none() => {
                return Err(Text::new("json-no-timer").with("timer", quoted(rest)));
            }
            Some(rest) if pattern.verb == "invoke" && protocol.info.parse_request(rest).is_none() => {
                return Err(Text::new("json-no-request").with("request", quoted(rest)));
            }
            _ => {}
        }
        Ok(pattern)
    }

    /// Parses a pattern for the delivery of messages: `*`, `Vote`, `n1>*` or `n1>* Vote`.
    pub(crate) fn of_messages(text: &str, protocol: &AnyProtocol, members: Members) -> Result<Self, Text> {
        let ends = if text == "*" || text.contains('>') { "" } else { "* " };
        Self::parse(&format!("deliver {ends}{text}"), protocol, members)
    }

    /// The next message that matches and is in the middle of its way at `from` or later.
    pub(crate) fn next_midway(patterns: &[Self], run: &Run, from: Micros) -> Option<Midway> {
        Self::midways(patterns, run, from).min_by_key(|midway| midway.at)
    }

    /// All such messages, in no particular order.
    pub(crate) fn midways(patterns: &[Self], run: &Run, from: Micros) -> impl Iterator<Item = Midway> {
        let midways = if patterns.is_empty() { Vec::new() } else { run.midways() };
        midways
            .into_iter()
            .filter(move |midway| midway.at >= from && patterns.iter().any(|one| one.matches(&midway.delivery)))
    }

    /// Whether the pattern only matches events that have a message.
    pub(crate) fn has_message(&self) -> bool {
        MESSAGE_VERBS.contains(&self.verb.as_str())
    }

    /// Whether an event matches the pattern.
    pub fn matches(&self, action: &Label) -> bool {
        if action.verb() != self.verb {
            return false;
        }
        let mut words = action.as_str().splitn(3, ' ').skip(1);
        let (ends, rest) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
        self.ends.as_ref().is_none_or(|expected| nodes_match(expected, ends))
            && self.rest.as_ref().is_none_or(|expected| {
                let name = rest.split(' ').next().unwrap_or_default();
                expected == rest
                    || (self.has_message()
                        && (expected == name || name.split_once('#').is_some_and(|(kind, _)| expected == kind)))
            })
    }
}

/// Whether the nodes in a pattern match those in a label, such as `n1>*` and `n1>n3`. `>` and `|` have to match too.
fn nodes_match(expected: &str, ends: &str) -> bool {
    let sign = |text: &str| text.chars().find(|c| ['>', '|'].contains(c));
    let names = |text| str::split(text, ['>', '|']);
    expected == "*"
        || (sign(expected) == sign(ends)
            && names(expected).zip(names(ends)).all(|(one, other)| one == "*" || one == other))
}

pub(crate) fn parse_node(name: &str, members: Members) -> Result<NodeId, Text> {
    let id = name.parse().ok().filter(|id| members.index(*id).is_some());
    id.ok_or_else(|| Text::new("json-no-node").with("node", quoted(name)))
}
