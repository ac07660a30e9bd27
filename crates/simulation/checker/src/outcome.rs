//! The limits and the outcome of a search.

use quorum_kernel::{Action, Property, Spec};
use serde::{Deserialize, Serialize};

/// Where a search stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Limits {
    /// The maximum number of actions in a run.
    pub depth: u32,
    /// The maximum number of states.
    pub states: u32,
    /// The maximum memory for states, in bytes, as far as the search can measure it.
    pub bytes: u64,
}

impl Default for Limits {
    /// No limit on actions, as many states as can be numbered, and four gigabytes.
    fn default() -> Self {
        Self { depth: u32::MAX, states: u32::MAX - 1, bytes: 4 << 30 }
    }
}

/// Which limit stopped a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Limit {
    /// [`Limits::depth`], or the limit of the search method.
    Depth,
    /// [`Limits::states`].
    States,
    /// [`Limits::bytes`].
    Bytes,
    /// All requested random walks have ended.
    Walks,
}

/// How a search ended.
#[derive(Debug)]
pub enum Outcome<P: Spec> {
    /// Every state was searched, and every property holds in all of them.
    Complete,
    /// A limit stopped the search. No violation had been found by then.
    Limit(Limit),
    /// A property is violated.
    Broken(Violation<P>),
}

/// A run that violates a property. A breadth-first search finds a shortest one. From other runs, no single action can
/// be removed.
#[derive(Clone, Debug)]
pub struct Violation<P: Spec> {
    /// The violated property.
    pub property: &'static Property<P>,
    /// The actions from the start of the space. After the last one, the property is false, or it's an `Eventually`
    /// property that doesn't become true from there.
    pub run: Vec<Action<P>>,
    /// For an `Eventually` property, the actions after `run` that show that it doesn't become true: all faults are
    /// healed, and every node gets its turn. [`Space::within`](crate::Space::within) limits their number. Empty for
    /// other properties.
    pub fair: Vec<Action<P>>,
}
