//! Why a command failed, as text for people.

use quorum_kernel::Text;
use quorum_sim::{BadRecording, link::BadLink};
use serde::{Deserialize, Serialize};

/// Why a command failed. The run hasn't changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    /// What is wrong and how to fix it.
    pub text: Text,
}

impl Problem {
    /// A problem with a detail that isn't translated, such as an ID.
    pub fn detail(id: &str, detail: impl ToString) -> Self {
        Self { text: Text::new(id).with("detail", detail.to_string()) }
    }

    /// A problem with its reason, which is a sentence of its own.
    pub fn because(id: &str, why: Text) -> Self {
        Self { text: Text::new(id).with("why", why) }
    }
}

impl From<BadLink> for Problem {
    fn from(error: BadLink) -> Self {
        Self::because("problem-link", error.text())
    }
}

/// The problem that a broken recording causes.
pub fn bad_recording(error: &BadRecording) -> Problem {
    Problem::because("problem-recording", error.text())
}
