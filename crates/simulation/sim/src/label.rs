//! Actions as text, for code that doesn't know the protocol.

use quorum_kernel::Display;

/// The verbs of actions that are about a message.
pub const MESSAGE_VERBS: [&str; 5] = ["deliver", "lost", "drop", "duplicate", "delay"];

/// The label of a valid action, in its standard spelling: `deliver n1>n3 RequestVote#2`.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{_0}")]
pub struct Label(pub(crate) String);

impl Label {
    /// The label as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The first word. See [`LabeledAction::verb`](crate::LabeledAction::verb).
    pub fn verb(&self) -> &str {
        self.0.split(' ').next().unwrap_or_default()
    }

    /// If this is a crash in the middle of a step, that step.
    pub fn interrupted_step(&self) -> Option<Self> {
        let (_, step) = self.0.strip_prefix("crash after ")?.split_once(" of ")?;
        Some(Self(step.to_owned()))
    }

    /// The message that the action is about, if any: `n5>n3 Vote#18`.
    pub fn message(&self) -> Option<String> {
        if !MESSAGE_VERBS.contains(&self.verb()) {
            return self.interrupted_step()?.message();
        }
        let mut words = self.0.split(' ').skip(1);
        Some(format!("{} {}", words.next()?, words.next()?))
    }
}
