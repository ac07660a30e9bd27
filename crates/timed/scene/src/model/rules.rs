//! A protocol's rule sheet, with what the event at the cursor has done under each rule.

use quorum_kernel::{NodeId, Text, inspect::Field};
use serde::{Deserialize, Serialize};

/// The rules of the correct protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleSheet {
    /// What its nodes keep.
    pub state: Text,
    /// The rules, in the order in which they're read.
    pub rules: Vec<RuleView>,
    /// The node whose handler has run in the event at the cursor. If no rule has fired, it has ignored its input.
    pub node: Option<NodeId>,
}

/// One rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleView {
    /// Its ID.
    pub id: String,
    /// A word or two.
    pub title: Text,
    /// What it says.
    pub about: Text,
    /// How the run's buggy variant changes it. A lesson only tells once the step is done.
    pub bug: Option<Text>,
    /// The line at which it has fired in the event at the cursor, if it has.
    pub fired: Option<SourceLine>,
    /// What the node has done under it, in order.
    pub effects: Vec<EffectView>,
    /// The IDs of the buggy variants that change it. A lesson doesn't tell them.
    pub variants: Vec<String>,
}

/// A send, a write or a note.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EffectView {
    /// What it is. One line's messages of the same kind are one effect.
    pub words: Text,
    /// A message's content. Empty if several messages differ.
    pub fields: Vec<Field>,
    /// The line of a send or a write.
    pub source: Option<SourceLine>,
}

/// A line of a handler, as the compiler has reported it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceLine {
    /// The path in the repository, with `/` between its parts.
    pub file: String,
    /// The line's number, from 1.
    pub line: u32,
}
