//! The messages between the page and an engine in a worker.
//!
//! Both programs have to stay small. Postcard stores fields without their names, so it takes less code to read than JSON.
//! Both sides are built together, so nothing is ever stored in this format.

use quorum_lesson::Lesson;
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use crate::{Answer, Command, Problem, lesson_files::checked_lesson};

/// A command, and the lesson that it opens. The page can already read and check a lesson, so no engine has to contain that code.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct EngineRequest {
    /// What to do.
    pub command: Command,
    /// The lesson that the command opens.
    pub lesson: Option<Box<Lesson>>,
}

impl EngineRequest {
    /// Reads the lesson that the command opens, if there is one.
    ///
    /// # Errors
    /// If the lesson has a fault that can be found without its protocol.
    pub fn new(command: Command) -> Result<Self, Problem> {
        let lesson = match &command {
            Command::OpenLesson(source) | Command::OpenRecording { lesson: Some(source), .. } => {
                Some(Box::new(checked_lesson(source)?))
            }
            _ => None,
        };
        Ok(Self { command, lesson })
    }

    /// Encodes the request for [`EngineRequest::from_bytes`].
    ///
    /// # Panics
    /// Never, because it's plain data.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("plain data")
    }

    /// Decodes a request from [`EngineRequest::to_bytes`]. `None` if another version of the page sent it.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        decode(bytes)
    }
}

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
        postcard::to_vec(self).expect("plain data")
    }

    /// Encodes [`WorkerMessage::Ready`], without the code that it takes to encode an answer.
    ///
    /// # Panics
    /// Never, because it's plain data.
    pub fn ready_bytes(english: &str) -> Vec<u8> {
        // Postcard starts a variant with its index.
        postcard::to_vec(&(0_u8, english)).expect("plain data")
    }

    /// Decodes a message from [`WorkerMessage::to_bytes`]. `None` if another version of the engine sent it.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        decode(bytes)
    }
}

fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    let (message, rest) = postcard::take_from_bytes(bytes).ok()?;
    rest.is_empty().then_some(message)
}
