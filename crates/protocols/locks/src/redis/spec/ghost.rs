//! Ghost state: what the properties remember about a run. Nodes can't see it.

use quorum_common::property;
use serde::Serialize;

use crate::redis::Token;

/// What a property remembers of a run.
pub type Ghost = property::Ghost<Facts>;

/// The facts that properties remember. Each property has its own copy, and uses some of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// How many writes the resource has accepted. A duplicate counts once.
    pub writes: u32,
    /// The attempt that made the last of them.
    pub writer: Option<Token>,
}
