//! What a condition says about a cluster, in a form that can be compared without running anything.

use core::{fmt::Display, hash::Hash, ops::RangeInclusive};

use crate::{NodeId, digest};

/// One thing that has a single value in each state, such as “n1's role”, and the values that a condition allows for it.
/// Anything that isn't a number is its digest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Constraint {
    /// The thing's name.
    pub subject: String,
    /// The allowed values.
    pub values: RangeInclusive<u64>,
}

/// What's true whenever a condition is true. A search refuses conditions whose constraints exclude each other.
///
/// A constraint has to follow from what the condition means, and not from a guarantee of the protocol. Otherwise, people
/// couldn't ask whether the guarantee holds. A subject's name only matters for comparing it with others.
#[derive(Clone, Debug, Default)]
pub struct Constraints {
    /// The constraints, which are all true.
    pub all: Vec<Constraint>,
    /// Whether they also make the condition true.
    pub is_exact: bool,
    /// See [`Constraints::advising`].
    pub advice: Option<&'static str>,
}

impl Constraints {
    /// Starts a list of constraints that follow from a condition.
    pub fn implied() -> Self {
        Self::default()
    }

    /// Starts a list of constraints that also make the condition true, if all of them are true.
    pub fn exact() -> Self {
        Self { is_exact: true, ..Self::default() }
    }

    /// Adds that a subject has this value.
    #[must_use]
    pub fn is(self, subject: impl Display, value: impl Hash) -> Self {
        let value = digest(&value);
        self.within(&subject, value..=value)
    }

    /// Like [`Constraints::is`], for an argument that can be left out.
    #[must_use]
    pub fn is_if_given(self, subject: impl Display, value: Option<impl Hash>) -> Self {
        match value {
            Some(value) => self.is(subject, value),
            None => self,
        }
    }

    /// Adds that a number is at least this large. Use 1 to say that something exists.
    #[must_use]
    pub fn at_least(self, subject: impl Display, minimum: u64) -> Self {
        self.within(&subject, minimum..=u64::MAX)
    }

    /// Adds that a number is at most this large.
    #[must_use]
    pub fn at_most(self, subject: impl Display, maximum: u64) -> Self {
        self.within(&subject, 0..=maximum)
    }

    /// Adds that a node is neither down nor paused, if the condition names one.
    #[must_use]
    pub fn running(self, node: impl Into<Option<NodeId>>) -> Self {
        node.into()
            .into_iter()
            .fold(self, |constraints, node| constraints.at_most(Self::down(node), 0).at_most(Self::paused(node), 0))
    }

    /// Names the message that explains why two conditions with this advice exclude each other.
    #[must_use]
    pub fn advising(self, message: &'static str) -> Self {
        Self { advice: Some(message), ..self }
    }

    /// The subject that's 1 if a node is down, and otherwise 0.
    pub fn down(node: NodeId) -> String {
        format!("{node} is down")
    }

    pub(crate) fn paused(node: NodeId) -> String {
        format!("{node} is paused")
    }

    fn within(mut self, subject: &dyn Display, values: RangeInclusive<u64>) -> Self {
        self.all.push(Constraint { subject: subject.to_string(), values });
        self
    }
}
