//! Mistakes in a learner's code, and how they're explained.

use quorum_kernel::{Arg, NodeId, Text, text};
use quorum_quickjs::{Cause, Failure};
use serde::Serialize;

use super::tokens::Tokens;

/// What's wrong, and the line if it's known.
pub type Problem = (Text, Option<u32>);

/// The rules that the harness enforces. Each has a text, `node-mistake-RULE`.
pub const RULES: [&str; 24] = [
    "variable",
    "closure",
    "private",
    "read-only",
    "lost-class",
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

/// How QuickJS's errors end when code changes a frozen object.
const FROZEN: [&str; 4] = ["is not extensible", "is read-only", "could not delete property", "is not configurable"];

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
    /// The rule that was broken, such as `too-large`. In other languages, the problem is inside of a text with its place.
    pub(crate) fn rule(&self) -> &str {
        let problem = match self.problem.args.last() {
            Some((_, Arg::Text(inner))) => inner,
            _ => &self.problem,
        };
        problem.id.trim_start_matches("node-mistake-").trim_start_matches("node-program-")
    }

    /// Says that a server has stopped, and why.
    pub(crate) fn text(&self, server: NodeId) -> Text {
        match self.line {
            Some(line) => text!("node-stopped-at", server, line = line.to_string(), problem = self.problem),
            None => text!("node-stopped", server, problem = self.problem),
        }
    }
}

pub fn explain(Failure { cause, line }: Failure, code: &str) -> Problem {
    let (text, declared) = match cause {
        Cause::Time => return (text!("node-mistake-time"), line.map(|line| loop_at(code, line))),
        Cause::Memory => (text!("node-mistake-memory"), None),
        Cause::Recursion => (text!("node-mistake-recursion"), None),
        Cause::Async => (text!("node-mistake-async"), line_of(code, "await").or_else(|| line_of(code, "async"))),
        Cause::Exception(message) => exception(printable(&message), code),
    };
    (text, line.or(declared))
}

/// If QuickJS stops just after a jump to a loop's start, it names the line before the loop.
fn loop_at(code: &str, line: u32) -> u32 {
    let (tokens, loops) = (Tokens::new(code), "for while do");
    let next = tokens.all.iter().find(|token| token.line > line || token.line == line && token.is(loops));
    next.filter(|token| token.is(loops)).map_or(line, |token| token.line)
}

/// The first line with this keyword.
fn line_of(code: &str, keyword: &str) -> Option<u32> {
    Tokens::new(code).all.iter().find(|token| token.is(keyword)).map(|token| token.line)
}

fn exception(error: String, code: &str) -> Problem {
    let rule = error.strip_prefix("Error: rule ").map(|rest| rest.splitn(3, ':').collect::<Vec<_>>());
    match rule.as_deref() {
        Some(&[rule, line, what]) if RULES.contains(&rule) => {
            let line = match rule {
                "async" => line_of(code, "async"),
                "no-class" => line_of(code, "export").or_else(|| line_of(code, "class")),
                _ => line.parse().ok(),
            };
            (text!(format!("node-mistake-{rule}"), what), line)
        }
        _ if FROZEN.iter().any(|ending| error.ends_with(ending)) => (text!("node-mistake-constant", error), None),
        _ => (text!("node-mistake-exception", error), None),
    }
}

/// Shortens text from JavaScript, and removes characters that could control a terminal.
pub fn printable(text: &str) -> String {
    text.chars().take(MESSAGE_MAX).map(|c| if c.is_control() { ' ' } else { c }).collect()
}
