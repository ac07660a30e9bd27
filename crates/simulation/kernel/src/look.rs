//! The shapes and colors of messages. They're public in [`crate::inspect`].

use serde::{Deserialize, Serialize};

/// The color of something on the stage. The style sheet defines a light and a dark version of each.
///
/// A role has the same tone as the messages that it sends, so that each color has one meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Tone {
    /// Gray: passive or waiting.
    Calm,
    /// Amber: asks for something (a candidate, a RequestVote, a prepare).
    Ask,
    /// Green: agrees (a vote, a promise, a yes).
    Grant,
    /// Red: refuses.
    Refuse,
    /// Plum: leads (a leader, an AppendEntries, an accept).
    Lead,
    /// Steel: reports back (an AppendResponse, an acknowledgement).
    Report,
    /// Ink: a client and its messages.
    Client,
}

/// The shape of a message on the stage. Each kind of message has its own shape and label, so that nobody has to rely on
/// color.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Glyph {
    /// Diamond with a ring in it: an empty ballot.
    DiamondRing,
    /// Filled disc with a check.
    DiscCheck,
    /// Hollow disc with a bar.
    DiscBar,
    /// Filled square with lines: entries.
    SquareLines,
    /// Filled square without lines: a heartbeat, which has no entries.
    SquareEmpty,
    /// Hollow square with a check.
    SquareCheck,
    /// Hollow square with a bar.
    SquareBar,
    /// Pill with an arrow: a client's request.
    PillRequest,
    /// Hollow pill with an arrow: the answer to a client.
    PillReply,
}

/// The shape and color of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Look {
    /// Its shape.
    pub glyph: Glyph,
    /// Its color.
    pub tone: Tone,
}

impl Look {
    /// The look of a message that has none of its own.
    pub const PLAIN: Self = Self { glyph: Glyph::SquareLines, tone: Tone::Calm };
}
