//! A protocol's rules, and the marks that say which rule and which line of code caused an effect.

use core::panic::Location;

use crate::Text;

/// One of about a dozen rules that describe a protocol. Handlers name it with [`Effects::rule`](crate::Effects::rule).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// Its ID, such as `vote`.
    pub id: &'static str,
    /// The IDs of the buggy variants that change it.
    pub variants: &'static [&'static str],
}

impl Rule {
    /// A rule, with the variants that change it.
    pub const fn new(id: &'static str, variants: &'static [&'static str]) -> Self {
        Self { id, variants }
    }

    /// Its title and its sentence, which are `raft-rule-vote` and `raft-rule-vote-about` for the prefix `raft`.
    pub fn texts(&self, prefix: &str) -> [Text; 2] {
        ["", "-about"].map(|end| Text::new(format!("{prefix}-rule-{}{end}", self.id)))
    }

    /// What the rules' nodes keep on disk and in memory: `raft-rules-state`.
    pub fn state(prefix: &str) -> Text {
        Text::new(format!("{prefix}-rules-state"))
    }
}

/// A rule's ID, and the line that has named it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
pub struct NamedRule {
    pub(crate) id: &'static str,
    #[serde(skip)]
    pub(crate) location: &'static Location<'static>,
}

impl NamedRule {
    /// Names a rule at the caller's line. Pass it to [`Effects::named_rule`](crate::Effects::named_rule).
    #[track_caller]
    pub fn here(id: &'static str) -> Self {
        Self { id, location: Location::caller() }
    }
}

/// A line of a handler that has named a rule, or has requested a send or a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// How many effects the step had before it.
    pub effects_before: usize,
    /// The rule that begins here. `None` if the line has requested the next effect.
    pub rule: Option<&'static str>,
    /// The file and the line.
    pub location: &'static Location<'static>,
}
