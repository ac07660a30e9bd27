//! The messages between the page and an engine in a worker: commands as JSON, answers as bytes.
//!
//! Answers are large and frequent, and the page has to stay small. Postcard stores fields without their names, so it
//! takes less code to read than JSON. Both sides are built together, so nothing is
//! ever stored in this format.

use serde::{Deserialize, Serialize};

use crate::{Answer, Command};

/// What an engine in a worker sends: first that it's ready, then one answer per command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum WorkerMessage {
    /// The engine is ready for commands. Contains its protocols' English text in Fluent syntax.
    Ready(String),
    /// The answer to a command.
    Answer(Answer),
}

impl WorkerMessage {
    /// Encodes the message for [`WorkerMessage::from_bytes`].
    ///
    /// # Panics
    /// Never, because it's plain data.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_allocvec(self).expect("plain data")
    }

    /// Encodes [`WorkerMessage::Ready`], without the code that it takes to encode an answer.
    ///
    /// # Panics
    /// Never, because it's plain data.
    pub fn ready_bytes(english: &str) -> Vec<u8> {
        // Postcard starts a variant with its index.
        postcard::to_allocvec(&(0_u8, english)).expect("plain data")
    }

    /// Decodes a message from [`WorkerMessage::to_bytes`]. `None` if another version of the engine sent it.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (message, rest) = postcard::take_from_bytes(bytes).ok()?;
        rest.is_empty().then_some(message)
    }
}

impl Command {
    /// Encodes the command for [`Command::from_json`].
    ///
    /// # Panics
    /// Never, because it's plain data.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("plain data")
    }

    /// Decodes a command from [`Command::to_json`]. `None` if another version of the page sent it.
    pub fn from_json(json: &str) -> Option<Self> {
        serde_json::from_str(json).ok()
    }
}
