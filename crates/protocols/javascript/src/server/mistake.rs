//! Mistakes in a learner's code, and how they're explained.

use quorum_kernel::{NodeId, Text, text};
use quorum_quickjs::{Cause, Failure};
use serde::Serialize;

/// What's wrong, and the line if it's known.
pub type Problem = (Text, Option<u32>);

/// The rules that `harness.js` enforces. Each has a text, `node-mistake-RULE`.
pub const RULES: [&str; 19] = [
    "no-class",
    "constructor",
    "no-handler",
    "receiver",
    "client",
    "kind",
    "reply",
    "reply-id",
    "timer-name",
    "timer-time",
    "not-data",
    "not-object",
    "too-large",
    "too-many",
    "too-much",
    "clock",
    "random",
    "unavailable",
    "async",
];

/// The most characters of an error message that are shown.
const MESSAGE_MAX: usize = 200;

/// Why a handler didn't finish.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Mistake {
    /// What's wrong, and how to fix it.
    pub problem: Text,
    /// The line, from 1, if it's known.
    pub line: Option<u32>,
    /// The handler with its arguments, as JavaScript.
    pub handler: String,
}

impl Mistake {
    /// Says that a server has stopped, and why.
    pub(crate) fn text(&self, server: NodeId) -> Text {
        match self.line {
            Some(line) => text!("node-stopped-at", server, line = line.to_string(), problem = self.problem),
            None => text!("node-stopped", server, problem = self.problem),
        }
    }
}

pub fn explain(Failure { cause, line }: Failure) -> Problem {
    let text = match cause {
        Cause::Time => text!("node-mistake-time"),
        Cause::Memory => text!("node-mistake-memory"),
        Cause::Recursion => text!("node-mistake-recursion"),
        Cause::Async => text!("node-mistake-async"),
        Cause::Exception(message) => exception(printable(&message)),
    };
    (text, line)
}

fn exception(error: String) -> Text {
    let rule = error.strip_prefix("Error: rule ").and_then(|rest| rest.split_once(':'));
    match rule {
        Some((rule, what)) if RULES.contains(&rule) => text!(format!("node-mistake-{rule}"), what),
        _ if error.ends_with("is not extensible") || error.ends_with("is read-only") => {
            text!("node-mistake-constant", error)
        }
        _ => text!("node-mistake-exception", error),
    }
}

/// Shortens text from JavaScript, and removes characters that could control a terminal.
pub fn printable(text: &str) -> String {
    text.chars().take(MESSAGE_MAX).map(|c| if c.is_control() { ' ' } else { c }).collect()
}
