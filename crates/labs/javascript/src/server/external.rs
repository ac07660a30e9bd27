//! Servers in other languages. A scenario can't hold such a program, so its `code` is an [`External`] in JSON.
//!
//! Nothing here starts a process. The command line decides what runs, and passes it to [`attach`].

use std::{cell::RefCell, collections::BTreeMap};

use quorum_kernel::{Text, digest, hex, text};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{call::Call, wire};

/// How the code begins. JavaScript can't begin like this.
const START: &str = r#"{"program":"#;

/// A program that runs outside of the lab.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct External {
    /// Its source files, by their paths.
    pub files: BTreeMap<String, String>,
    /// Tells this build from others. Without it, only the recorded answers are known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub build: Option<String>,
    /// What the page says about the recorded run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub report: Option<Value>,
    /// The answers in the recorded run, by the digests of their calls.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    answers: BTreeMap<String, Result<Vec<Change>, Text>>,
}

/// Something that gets answers from a running program.
pub trait Runner {
    /// Sends a line to this build of the program, and returns the line that it answers with.
    ///
    /// # Errors
    /// Says why there's no answer. The server stops with that message.
    fn ask(&mut self, build: &str, call: &str) -> Result<String, Text>;

    /// Whether the program can go away during a run. Its answers are then kept, so that going back still works.
    fn can_go_away(&self) -> bool;
}

thread_local! {
    static RUNNER: RefCell<Option<Box<dyn Runner>>> = const { RefCell::new(None) };
}

/// Lets this thread's runs use a program, or none.
pub fn attach(runner: Option<Box<dyn Runner>>) {
    RUNNER.set(runner);
}

impl External {
    /// A program without recorded answers.
    pub fn new(files: BTreeMap<String, String>, build: Option<String>) -> Self {
        Self { files, build, ..Self::default() }
    }

    /// `None` if the code is JavaScript. A damaged program has no files and no answers.
    pub fn parse(code: &str) -> Option<Self> {
        let json = code.strip_prefix(START)?.trim_end();
        Some(serde_json::from_str(json.strip_suffix('}').unwrap_or(json)).unwrap_or_default())
    }

    /// The `code` of a scenario or a hand-in.
    pub fn code(&self) -> String {
        format!("{START}{}}}", serde_json::to_string(self).expect("plain data"))
    }

    /// A handler's output, in the form that [`super::call::read`] takes.
    pub(super) fn output(&mut self, call: &Call, lines: bool) -> Result<Vec<String>, Text> {
        if !self.answers.is_empty()
            && let Some(answer) = self.answers.get(&key(call))
        {
            return unpack(call, answer.as_ref().map_err(Text::clone)?).ok_or_else(|| text!("node-mistake-output"));
        }
        if RUNNER.with_borrow(|runner| runner.as_ref().is_some_and(|runner| runner.can_go_away())) {
            return self.record(call);
        }
        self.ask(call, lines)
    }

    /// Asks the program, and keeps its answer.
    pub(crate) fn record(&mut self, call: &Call) -> Result<Vec<String>, Text> {
        let output = self.ask(call, false);
        self.answers.insert(key(call), output.as_ref().map(|output| pack(call, output)).map_err(Text::clone));
        output
    }

    fn ask(&self, call: &Call, lines: bool) -> Result<Vec<String>, Text> {
        RUNNER.with_borrow_mut(|runner| {
            let (runner, build) =
                runner.as_mut().zip(self.build.as_ref()).ok_or_else(|| text!("node-program-not-recorded"))?;
            let mut ask = |lines| runner.ask(build, &wire::write(call, lines));
            // The second answer says which line has broken a rule.
            wire::read(call, &ask(lines)?).or_else(|_| wire::read(call, &ask(true)?))
        })
    }
}

fn key(call: &Call) -> String {
    hex(digest(&wire::write(call, false)))
}

/// One string of an output. A long run writes a long log again and again, so only its changed part is kept.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
enum Change {
    Whole(String),
    /// How many bytes stay at the start, the new middle, and how many bytes stay at the end.
    Part(usize, String, usize),
}

/// What the string after `earlier` replaces, in an output of this length: the memory, a field of the disk, or nothing.
fn replaced<'a>(call: &'a Call, earlier: &[String], length: usize) -> &'a str {
    match earlier.as_chunks::<4>().1 {
        _ if earlier.len() + 1 == length => &call.memory.0,
        [what, field] if what == "write" => call.disk.get(&**field).map_or("", |json| &json.0),
        _ => "",
    }
}

fn pack(call: &Call, output: &[String]) -> Vec<Change> {
    let same = |(old, new): (char, char)| (old == new).then_some(old.len_utf8());
    let change = |(index, new): (usize, &String)| {
        let old = replaced(call, &output[..index], output.len());
        let start: usize = old.chars().zip(new.chars()).map_while(same).sum();
        let end: usize = old[start..].chars().rev().zip(new[start..].chars().rev()).map_while(same).sum();
        if start + end == 0 {
            Change::Whole(new.clone())
        } else {
            Change::Part(start, new[start..new.len() - end].to_owned(), end)
        }
    };
    output.iter().enumerate().map(change).collect()
}

/// `None` if the changes don't fit the call, or are more than a program can answer. They can come from a stranger's file.
fn unpack(call: &Call, changes: &[Change]) -> Option<Vec<String>> {
    let (mut output, mut bytes) = (Vec::new(), 0);
    for change in changes {
        let old = replaced(call, &output, changes.len());
        let new = match change {
            Change::Whole(new) => new.clone(),
            Change::Part(start, middle, end) => {
                [old.get(..*start)?, middle, old.get(old.len().checked_sub(*end)?..)?].concat()
            }
        };
        bytes += new.len();
        if !wire::is_within_limits(output.len() / 4, bytes) {
            return None;
        }
        output.push(new);
    }
    Some(output)
}
