//! Prints and parses the labels of actions.

use core::fmt;

use quorum_kernel::{Display, Kind, Protocol, Text, Vocabulary};

use crate::{FlightName, LabeledAction, LinkEnds, Micros};

/// Returns the name of a kind of message.
pub(crate) type KindName = fn(Kind) -> String;

/// How a protocol spells its kinds of message, timers and requests.
pub(crate) struct Spelling<P: Vocabulary> {
    pub kind_name: KindName,
    pub kind_named: fn(&str) -> Option<Kind>,
    pub timer: fn(&str) -> Option<P::Timer>,
    pub request: fn(&str) -> Option<P::Request>,
}

impl FlightName {
    /// Returns the name as it's written in a label: `n5>n3 Vote#18`.
    pub fn label<P: Protocol>(self) -> String {
        self.spelled(P::kind_name)
    }

    /// Returns the part of the label after the nodes: `Vote#18`, or `Vote#18.1` for a copy.
    pub fn short<P: Protocol>(self) -> String {
        self.spelled_short(P::kind_name)
    }

    /// Parses the two parts of a name, such as `n5>n3` and `Vote#18`.
    pub fn parse<P: Protocol>(ends: &str, short: &str) -> Option<Self> {
        Spelling::<P>::typed().flight(ends, short)
    }

    pub(crate) fn spelled(self, kind_name: KindName) -> String {
        format!("{}>{} {}", self.from, self.to, self.spelled_short(kind_name))
    }

    pub(crate) fn spelled_short(self, kind_name: KindName) -> String {
        let kind = kind_name(self.kind);
        if self.copy == 0 {
            format!("{kind}#{}", self.ordinal)
        } else {
            format!("{kind}#{}.{}", self.ordinal, self.copy)
        }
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
        f.write_str(&self.spelled(P::kind_name))
    }
}

impl<P: Vocabulary> LabeledAction<P> {
    pub(crate) fn spelled(&self, kind_name: KindName) -> String {
        match self {
            LabeledAction::Deliver(name) => format!("deliver {}", name.spelled(kind_name)),
            LabeledAction::Lose(name) => format!("lost {}", name.spelled(kind_name)),
            LabeledAction::Drop(name) => format!("drop {}", name.spelled(kind_name)),
            LabeledAction::Duplicate(name) => format!("duplicate {}", name.spelled(kind_name)),
            LabeledAction::Delay(name, by) => format!("delay {} {by}us", name.spelled(kind_name)),
            LabeledAction::Disconnect { from, to } => format!("disconnect {from}>{to}"),
            LabeledAction::Fire { node, timer } => format!("fire {node} {timer}"),
            LabeledAction::Invoke { client, request } => format!("invoke {client} {request}"),
            LabeledAction::Crash { node, keep: 0 } => format!("crash {node}"),
            LabeledAction::Crash { node, keep } => format!("crash {node} keep {keep}"),
            LabeledAction::CrashDuring { step, after, keep: 0 } => {
                format!("crash after {after} of {}", step.spelled(kind_name))
            }
            LabeledAction::CrashDuring { step, after, keep } => {
                format!("crash after {after} keep {keep} of {}", step.spelled(kind_name))
            }
            LabeledAction::Wipe(node) => format!("wipe {node}"),
            LabeledAction::Restart(node) => format!("restart {node}"),
            LabeledAction::Pause(node) => format!("pause {node}"),
            LabeledAction::Resume(node) => format!("resume {node}"),
            LabeledAction::Cut(ends) => format!("cut {ends}"),
            LabeledAction::Heal(ends) => format!("heal {ends}"),
            LabeledAction::Isolate(node) => format!("isolate {node}"),
            LabeledAction::Rejoin(node) => format!("rejoin {node}"),
            LabeledAction::StepClock { node, by_ms } => format!("clock {node} {by_ms:+}ms"),
        }
    }
}

/// The error for a text that isn't a label. Contains the start of the text.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", self.text())]
pub struct NotALabel(pub String);

impl NotALabel {
    /// The error message for people.
    pub fn text(&self) -> Text {
        Text::new("label-none").with("label", self.0.as_str())
    }
}

impl core::error::Error for NotALabel {}

/// The longest label that can be parsed, in bytes.
pub const LABEL_MAX: usize = 400;

impl<P: Protocol> core::str::FromStr for LabeledAction<P> {
    type Err = NotALabel;

    fn from_str(text: &str) -> Result<Self, NotALabel> {
        Spelling::<P>::typed().parse(text)
    }
}

impl<P: Protocol> Spelling<P> {
    fn typed() -> Self {
        Self {
            kind_name: P::kind_name,
            kind_named: P::kind_named,
            timer: |text| text.parse().ok(),
            request: |text| text.parse().ok(),
        }
    }
}

impl<P: Vocabulary> Spelling<P> {
    pub fn parse(&self, text: &str) -> Result<LabeledAction<P>, NotALabel> {
        let wrong = || NotALabel(text.chars().take(80).collect());
        if text.len() > LABEL_MAX {
            return Err(wrong());
        }
        self.action(&text.replace('\u{a0}', " "), true).ok_or_else(wrong)
    }

    fn flight(&self, ends: &str, short: &str) -> Option<FlightName> {
        let (from, to) = ends.split_once('>')?;
        let (kind, number) = short.split_once('#')?;
        let (ordinal, copy) = number.split_once('.').unwrap_or((number, "0"));
        let name = FlightName {
            from: from.parse().ok()?,
            to: to.parse().ok()?,
            kind: (self.kind_named)(kind)?,
            ordinal: ordinal.parse().ok()?,
            copy: copy.parse().ok()?,
        };
        // Each name has only one spelling, so this rejects `#02` and `#2.0`.
        (name.spelled_short(self.kind_name) == short).then_some(name)
    }

    fn action(&self, text: &str, outermost: bool) -> Option<LabeledAction<P>> {
        let (verb, rest) = text.split_once(' ')?;
        let node = || rest.parse().ok();
        let flight = || rest.split_once(' ').and_then(|(ends, short)| self.flight(ends, short));
        Some(match verb {
            "deliver" => LabeledAction::Deliver(flight()?),
            "lost" => LabeledAction::Lose(flight()?),
            "drop" => LabeledAction::Drop(flight()?),
            "duplicate" => LabeledAction::Duplicate(flight()?),
            "delay" => {
                let (message, by) = rest.rsplit_once(' ')?;
                let (ends, short) = message.split_once(' ')?;
                LabeledAction::Delay(self.flight(ends, short)?, parse_span(by)?)
            }
            "disconnect" => {
                let ends = LinkEnds::parse(rest).filter(|ends| !ends.both)?;
                LabeledAction::Disconnect { from: ends.a, to: ends.b }
            }
            "fire" => {
                let (node, timer) = rest.split_once(' ')?;
                LabeledAction::Fire { node: node.parse().ok()?, timer: (self.timer)(timer)? }
            }
            "invoke" => {
                let (client, request) = rest.split_once(' ')?;
                LabeledAction::Invoke { client: client.parse().ok()?, request: (self.request)(request)? }
            }
            "crash" => match rest.split_once(' ') {
                None => LabeledAction::Crash { node: rest.parse().ok()?, keep: 0 },
                Some(("after", rest)) if outermost => {
                    let (place, step) = rest.split_once(" of ")?;
                    let step = self.action(step, false).filter(LabeledAction::is_step)?;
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
