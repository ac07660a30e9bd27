//! Mistakes that make a program untestable, as opposed to those that fail in one run.

use quorum_kernel::{Text, text};
use serde::Serialize;

/// Why a program can't be tested.
#[derive(Clone, Debug, Serialize)]
pub struct Fault {
    /// What's wrong, and how to fix it.
    pub why: Text,
    /// Lines of evidence, such as a compiler's errors. They come from the program.
    pub details: Vec<String>,
}

/// The most characters in a line of evidence.
const LINE_MAX: usize = 400;

impl Fault {
    /// Adds a line of evidence.
    pub(crate) fn with(mut self, label: &str, line: &str) -> Self {
        let line = label.chars().chain(line.chars()).take(LINE_MAX);
        self.details.push(line.map(|c| if c.is_control() { ' ' } else { c }).collect());
        self
    }

    /// The fault and its evidence in one sentence.
    pub(crate) fn into_text(self) -> Text {
        let Self { why, details } = self;
        if details.is_empty() { why } else { text!("node-program-details", why, details = details.join(" | ")) }
    }

    /// Adds a call, from its handler on.
    pub(crate) fn with_call(self, call: &str) -> Self {
        self.with("call     {", call.find("\"handler\"").map_or(call, |start| &call[start..]))
    }
}

impl From<Text> for Fault {
    fn from(why: Text) -> Self {
        Self { why, details: Vec::new() }
    }
}
