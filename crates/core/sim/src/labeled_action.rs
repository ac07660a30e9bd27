//! Actions in a run, with labels that people can read and type.
//!
//! A label names a message by its sender, receiver, kind and number, never by its position in a list.
//! `deliver n1>n3 RequestVote#2` is about the second RequestVote that n1 sent to n3.

use core::fmt;

use quorum_kernel::{Kind, NodeId, Protocol, Text};

use crate::Micros;

/// The name of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FlightName {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's kind.
    pub kind: Kind,
    /// 0 for the original message, 1 for its first copy, and so on.
    pub copy: u8,
    /// The message's number among those of this kind from `from` to `to`, starting at 1.
    pub ordinal: u32,
}

/// An action in a run. Its label looks like `deliver n1>n3 RequestVote#2`.
///
/// Recordings' checksums depend on the variants' numbers, so a new variant gets the next one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(isize)]
pub enum LabeledAction<P: Protocol> {
    /// A message is delivered.
    Deliver(FlightName) = 0,
    /// The network loses a message, by chance or because it can't be delivered when it's due.
    Lose(FlightName) = 1,
    /// A message is dropped on purpose.
    Drop(FlightName) = 2,
    /// A message is duplicated.
    Duplicate(FlightName) = 3,
    /// A message is delayed by this many microseconds.
    Delay(FlightName, Micros) = 4,
    /// A node learns that a FIFO connection has closed.
    Disconnect {
        /// The other end of the connection.
        from: NodeId,
        /// The node that learns about it.
        to: NodeId,
    } = 5,
    /// A timer fires.
    Fire {
        /// The node that set the timer.
        node: NodeId,
        /// The timer that fires.
        timer: P::Timer,
    } = 6,
    /// A client gets a request.
    Invoke {
        /// The client that gets the request.
        client: NodeId,
        /// What the client is asked to do.
        request: P::Request,
    } = 7,
    /// A node crashes and loses its unforced writes, except for the first `keep`.
    Crash {
        /// The node that crashes.
        node: NodeId,
        /// How many unforced writes survive.
        keep: u32,
    } = 8,
    /// A node crashes in the middle of a step, after some of its effects.
    CrashDuring {
        /// The step: `Deliver`, `Disconnect`, `Fire`, `Invoke` or `Restart`.
        step: Box<LabeledAction<P>>,
        /// How many effects happen before the crash.
        after: u32,
        /// How many unforced writes survive.
        keep: u32,
    } = 9,
    /// A node crashes and loses its disk.
    Wipe(NodeId) = 10,
    /// A node starts from its disk.
    Restart(NodeId) = 11,
    /// A node's process pauses.
    Pause(NodeId) = 12,
    /// A paused node continues.
    Resume(NodeId) = 13,
    /// A link stops delivering messages, in one or both directions.
    Cut(LinkEnds) = 14,
    /// A link delivers messages again, in one or both directions.
    Heal(LinkEnds) = 15,
    /// All links of a node are cut.
    Isolate(NodeId) = 16,
    /// All links of a node heal.
    Rejoin(NodeId) = 17,
    /// A node's clock jumps.
    StepClock {
        /// The node whose clock jumps.
        node: NodeId,
        /// How far the clock jumps ahead, in milliseconds. If negative, it jumps back.
        by_ms: i32,
    } = 18,
}

/// A link between two nodes, in one or both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LinkEnds {
    /// The sender, or one of the nodes if `both` is set.
    pub a: NodeId,
    /// The receiver, or the other node if `both` is set.
    pub b: NodeId,
    /// Whether this means both directions.
    pub both: bool,
}

impl FlightName {
    /// Returns the name as it's written in a label: `n5>n3 Vote#18`.
    pub fn label<P: Protocol>(self) -> String {
        FlightLabel::<P>(self, core::marker::PhantomData).to_string()
    }

    /// Returns the part of the label after the nodes: `Vote#18`, or `Vote#18.1` for a copy.
    pub fn short<P: Protocol>(self) -> String {
        let kind = P::kind_name(self.kind);
        if self.copy == 0 {
            format!("{kind}#{}", self.ordinal)
        } else {
            format!("{kind}#{}.{}", self.ordinal, self.copy)
        }
    }

    /// Parses the two parts of a name, such as `n5>n3` and `Vote#18`.
    pub fn parse<P: Protocol>(ends: &str, short: &str) -> Option<Self> {
        let (from, to) = ends.split_once('>')?;
        let (kind, number) = short.split_once('#')?;
        let (ordinal, copy) = number.split_once('.').unwrap_or((number, "0"));
        let name = Self {
            from: from.parse().ok()?,
            to: to.parse().ok()?,
            kind: P::kind_named(kind)?,
            ordinal: ordinal.parse().ok()?,
            copy: copy.parse().ok()?,
        };
        // Each name has only one spelling, so this rejects `#02` and `#2.0`.
        (name.short::<P>() == short).then_some(name)
    }
}

/// Prints a message's name as in a label. The protocol knows what the message's kind is called.
struct FlightLabel<P>(FlightName, core::marker::PhantomData<P>);

impl<P: Protocol> fmt::Display for FlightLabel<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}>{} {}", self.0.from, self.0.to, self.0.short::<P>())
    }
}

impl fmt::Display for LinkEnds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.a, if self.both { '|' } else { '>' }, self.b)
    }
}

impl LinkEnds {
    fn parse(text: &str) -> Option<Self> {
        let both = text.contains('|');
        let (a, b) = text.split_once(if both { '|' } else { '>' })?;
        Some(Self { a: a.parse().ok()?, b: b.parse().ok()?, both })
    }
}

impl<P: Protocol> fmt::Display for LabeledAction<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flight = |name: &FlightName| FlightLabel::<P>(*name, core::marker::PhantomData);
        match self {
            LabeledAction::Deliver(name) => write!(f, "deliver {}", flight(name)),
            LabeledAction::Lose(name) => write!(f, "lost {}", flight(name)),
            LabeledAction::Drop(name) => write!(f, "drop {}", flight(name)),
            LabeledAction::Duplicate(name) => write!(f, "duplicate {}", flight(name)),
            LabeledAction::Delay(name, by) => write!(f, "delay {} {by}us", flight(name)),
            LabeledAction::Disconnect { from, to } => write!(f, "disconnect {from}>{to}"),
            LabeledAction::Fire { node, timer } => write!(f, "fire {node} {timer}"),
            LabeledAction::Invoke { client, request } => write!(f, "invoke {client} {request}"),
            LabeledAction::Crash { node, keep: 0 } => write!(f, "crash {node}"),
            LabeledAction::Crash { node, keep } => write!(f, "crash {node} keep {keep}"),
            LabeledAction::CrashDuring { step, after, keep: 0 } => write!(f, "crash after {after} of {step}"),
            LabeledAction::CrashDuring { step, after, keep } => write!(f, "crash after {after} keep {keep} of {step}"),
            LabeledAction::Wipe(node) => write!(f, "wipe {node}"),
            LabeledAction::Restart(node) => write!(f, "restart {node}"),
            LabeledAction::Pause(node) => write!(f, "pause {node}"),
            LabeledAction::Resume(node) => write!(f, "resume {node}"),
            LabeledAction::Cut(ends) => write!(f, "cut {ends}"),
            LabeledAction::Heal(ends) => write!(f, "heal {ends}"),
            LabeledAction::Isolate(node) => write!(f, "isolate {node}"),
            LabeledAction::Rejoin(node) => write!(f, "rejoin {node}"),
            LabeledAction::StepClock { node, by_ms } => write!(f, "clock {node} {by_ms:+}ms"),
        }
    }
}

/// The error for a text that isn't a label. Contains the start of the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotALabel(pub String);

impl NotALabel {
    /// The error message for people.
    pub fn text(&self) -> Text {
        Text::new("label-none").with("label", self.0.as_str())
    }
}

impl fmt::Display for NotALabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.text())
    }
}

impl core::error::Error for NotALabel {}

/// The longest label that can be parsed, in bytes.
pub const LABEL_MAX: usize = 400;

impl<P: Protocol> core::str::FromStr for LabeledAction<P> {
    type Err = NotALabel;

    fn from_str(text: &str) -> Result<Self, NotALabel> {
        let wrong = || NotALabel(text.chars().take(80).collect());
        if text.len() > LABEL_MAX {
            return Err(wrong());
        }
        parse(&text.replace('\u{a0}', " "), true).ok_or_else(wrong)
    }
}

fn parse<P: Protocol>(text: &str, outermost: bool) -> Option<LabeledAction<P>> {
    let (verb, rest) = text.split_once(' ')?;
    let node = || rest.parse().ok();
    let flight = || rest.split_once(' ').and_then(|(ends, short)| FlightName::parse::<P>(ends, short));
    Some(match verb {
        "deliver" => LabeledAction::Deliver(flight()?),
        "lost" => LabeledAction::Lose(flight()?),
        "drop" => LabeledAction::Drop(flight()?),
        "duplicate" => LabeledAction::Duplicate(flight()?),
        "delay" => {
            let (message, by) = rest.rsplit_once(' ')?;
            let (ends, short) = message.split_once(' ')?;
            LabeledAction::Delay(FlightName::parse::<P>(ends, short)?, parse_span(by)?)
        }
        "disconnect" => {
            let ends = LinkEnds::parse(rest).filter(|ends| !ends.both)?;
            LabeledAction::Disconnect { from: ends.a, to: ends.b }
        }
        "fire" => {
            let (node, timer) = rest.split_once(' ')?;
            LabeledAction::Fire { node: node.parse().ok()?, timer: timer.parse().ok()? }
        }
        "invoke" => {
            let (client, request) = rest.split_once(' ')?;
            LabeledAction::Invoke { client: client.parse().ok()?, request: request.parse().ok()? }
        }
        "crash" => match rest.split_once(' ') {
            None => LabeledAction::Crash { node: rest.parse().ok()?, keep: 0 },
            Some(("after", rest)) if outermost => {
                let (place, step) = rest.split_once(" of ")?;
                let step = parse(step, false).filter(LabeledAction::is_step)?;
                let (after, keep) = place.split_once(" keep ").unwrap_or((place, "0"));
                LabeledAction::CrashDuring {
                    step: Box::new(step),
                    after: after.parse().ok()?,
                    keep: keep.parse().ok()?,
                }
            }
            Some((node, keep)) => {
                LabeledAction::Crash { node: node.parse().ok()?, keep: keep.strip_prefix("keep ")?.parse().ok()? }
            }
        },
        "wipe" => LabeledAction::Wipe(node()?),
        "restart" => LabeledAction::Restart(node()?),
        "pause" => LabeledAction::Pause(node()?),
        "resume" => LabeledAction::Resume(node()?),
        "cut" => LabeledAction::Cut(LinkEnds::parse(rest)?),
        "heal" => LabeledAction::Heal(LinkEnds::parse(rest)?),
        "isolate" => LabeledAction::Isolate(node()?),
        "rejoin" => LabeledAction::Rejoin(node()?),
        "clock" => {
            let (node, by) = rest.split_once(' ')?;
            LabeledAction::StepClock { node: node.parse().ok()?, by_ms: by.strip_suffix("ms")?.parse().ok()? }
        }
        _ => return None,
    })
}

/// Parses a duration such as `50ms`, `2s` or `700us`.
pub fn parse_span(text: &str) -> Option<Micros> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit: Micros = match &text[digits.len()..] {
        "us" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        _ => return None,
    };
    digits.parse::<Micros>().ok()?.checked_mul(unit)
}

/// The first words of the labels that people can use.
pub const VERBS: &[&str] = &[
    "deliver",
    "drop",
    "duplicate",
    "delay",
    "disconnect",
    "fire",
    "invoke",
    "crash",
    "wipe",
    "restart",
    "pause",
    "resume",
    "cut",
    "heal",
    "isolate",
    "rejoin",
    "clock",
];

impl<P: Protocol> LabeledAction<P> {
    /// The node where it happens. `None` for a link.
    pub fn happens_to(&self) -> Option<NodeId> {
        match self {
            LabeledAction::Disconnect { to, .. } => Some(*to),
            LabeledAction::Fire { node, .. }
            | LabeledAction::Crash { node, .. }
            | LabeledAction::StepClock { node, .. } => Some(*node),
            LabeledAction::Invoke { client, .. } => Some(*client),
            LabeledAction::CrashDuring { step, .. } => step.happens_to(),
            LabeledAction::Wipe(node)
            | LabeledAction::Restart(node)
            | LabeledAction::Pause(node)
            | LabeledAction::Resume(node) => Some(*node),
            LabeledAction::Isolate(node) | LabeledAction::Rejoin(node) => Some(*node),
            LabeledAction::Cut(_) | LabeledAction::Heal(_) => None,
            action => action.flight().map(|name| name.to),
        }
    }

    /// The first word of its label: one of [`VERBS`], or `lost`, which only the network does.
    pub fn verb(&self) -> &'static str {
        match self {
            LabeledAction::Deliver(_) => "deliver",
            LabeledAction::Lose(_) => "lost",
            LabeledAction::Drop(_) => "drop",
            LabeledAction::Duplicate(_) => "duplicate",
            LabeledAction::Delay(..) => "delay",
            LabeledAction::Disconnect { .. } => "disconnect",
            LabeledAction::Fire { .. } => "fire",
            LabeledAction::Invoke { .. } => "invoke",
            LabeledAction::Crash { .. } | LabeledAction::CrashDuring { .. } => "crash",
            LabeledAction::Wipe(_) => "wipe",
            LabeledAction::Restart(_) => "restart",
            LabeledAction::Pause(_) => "pause",
            LabeledAction::Resume(_) => "resume",
            LabeledAction::Cut(_) => "cut",
            LabeledAction::Heal(_) => "heal",
            LabeledAction::Isolate(_) => "isolate",
            LabeledAction::Rejoin(_) => "rejoin",
            LabeledAction::StepClock { .. } => "clock",
        }
    }

    /// Whether this action runs a node's handler. The node can then crash in the middle of it.
    pub fn is_step(&self) -> bool {
        matches!(
            self,
            LabeledAction::Deliver(_)
                | LabeledAction::Disconnect { .. }
                | LabeledAction::Fire { .. }
                | LabeledAction::Invoke { .. }
                | LabeledAction::Restart(_)
        )
    }

    /// The message that this action is about, if any.
    pub fn flight(&self) -> Option<FlightName> {
        match self {
            LabeledAction::Deliver(name)
            | LabeledAction::Lose(name)
            | LabeledAction::Drop(name)
            | LabeledAction::Duplicate(name)
            | LabeledAction::Delay(name, _) => Some(*name),
            LabeledAction::CrashDuring { step, .. } => step.flight(),
            _ => None,
        }
    }
}
