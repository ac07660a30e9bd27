//! The history file that `quorum linearizable` and `quorum consistency` read.

use std::path::PathBuf;

use anyhow::{Context, Result, anyhow};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorum_checker::linear::Part;
use quorum_history_import::{BYTES_MAX, HistoryFile, Machine};
use quorum_kernel::Text;
use quorum_text::say;
use serde_json::Value;

use crate::{Outcome, progress::during, sources};

/// The format, for `--help`.
pub const FORMAT: &str = r#"A history is Jepsen's list of events, in EDN or JSON, as one list or one event per line:

  {:process 0, :type :invoke, :f :cas, :value [1 2]}
  {:process 0, :type :ok, :f :cas, :value [1 2]}

Jepsen's history.txt and .gz files work too. Or it's a JSON object with a list of operations:

  { "model": "kv", "operations": [
      { "client": "a", "call": 0, "return": 4, "op": "put", "key": "x", "value": "1" },
      { "client": "b", "call": 3, "return": 6, "op": "get", "key": "x", "result": "1" },
      { "client": "a", "call": 5, "op": "cas", "key": "x", "old": "1", "value": "2" } ] }

"call" and "return" are times in any unit, as whole numbers. An operation without
"return" is pending: it may have taken effect at any time since the call, or never. A client does one
thing at a time, so give each thread its own name. If a call and a return have the
same time, the call counts as earlier. "about" is an optional description.

  model     op        needs           result, if it returned
  register  read                      the value, or null if there is none
            write     value
            cas       old, value      true if it swapped, else false
  kv        get       key             the value, or null if there is none
            put       key, value
            append    key, value
            cas       key, old, value true if it swapped, else false
            delete    key
  counter   read                      the number (it starts at 0)
            add       value, a number the number after it, or left out
  lock      acquire                   true if the client got the lock, else false
            release                   true if the client released it, else false

A cas with "old": null expects that there is no value.
A history can have several counters or locks, each with its own "key"."#;

const MACHINES: [Machine; 4] = [Machine::Register, Machine::Kv, Machine::Counter, Machine::Lock];

#[derive(clap::Args)]
pub struct HistoryArgs {
    /// The history: a file in one of the formats described below.
    pub file: PathBuf,
    /// The kind of machine, if the file doesn't say.
    #[arg(long, value_parser = machine_parser())]
    model: Option<Machine>,
    /// The value that each register, key or counter has at the start [default: none, or 0 for a counter].
    #[arg(long, allow_negative_numbers = true)]
    initial: Option<String>,
}

fn machine_parser() -> impl TypedValueParser<Value = Machine> {
    PossibleValuesParser::new(MACHINES.map(Machine::word))
        .map(|word| MACHINES.into_iter().find(|machine| machine.word() == word).expect("it's one of them"))
}

impl HistoryArgs {
    /// Reads the history, and checks whether each of its parts is linearizable.
    pub fn check(&self, steps: u64) -> Result<(HistoryFile, Vec<Part>)> {
        let bytes = sources::bytes(&self.file, BYTES_MAX)?;
        let checked =
            during("Reading the history", move || HistoryFile::read(&{ bytes }, self.model)).and_then(|mut file| {
                self.initial.iter().try_for_each(|value| file.start_with(value))?;
                let parts = during(&format!("Ordering {} operations", file.calls.len()), || file.check(steps))?;
                Ok((file, parts))
            });
        checked.map_err(|why| anyhow!(say(&why))).with_context(|| self.file.display().to_string())
    }
}

/// Says why a history gets no verdict. With `json`, that's the output.
pub fn nothing_to_check(why: &str, json: Option<Value>) -> Outcome {
    let line = format!("undecided: {}", say(&Text::new(why)));
    match json {
        Some(json) => {
            eprintln!("{line}");
            println!("{json:#}");
        }
        None => println!("{line}"),
    }
    Outcome::Stopped
}
