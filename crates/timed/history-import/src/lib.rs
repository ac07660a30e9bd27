//! Histories of client operations: our own list of operations, or Jepsen's events in EDN, JSON or columns.

mod events;
mod initial;
mod jepsen;
mod lanes;
mod nesting;
mod operations;
mod pairs;
mod transactions;
mod transactions_view;
mod versioned;
mod view;
mod workloads;

use std::{borrow::Cow, io::Read};

use flate2::read::MultiGzDecoder;
use quorum_checker::{
    consistency::{Judgment, Model, judge_after},
    linear::{BadHistory, MachineCall, Part, PartVerdict, check_calls_after, grouped},
};
use quorum_kernel::{
    Arg, Text,
    operation::{KeyValueAnswer, KeyValueVerb, LockVerb, Meaning},
    shorten, text,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use transactions::{has_commits, judge_transactions, read_transactions};
pub use view::{view, view_of};

/// The largest file, in bytes.
pub const BYTES_MAX: usize = 1 << 30;
/// The most bytes in a `.gz` file, after unpacking. The page has to fit them into its memory twice.
const UNPACKED_MAX: usize = 256 << 20;
/// After a key has failed, the others are checked until this many of them have used up their steps.
const HARD_KEYS_MAX: usize = 3;
/// The most operations in a file.
const OPERATIONS_MAX: usize = 5_000_000;
/// The longest name of a client or a key, in bytes.
const NAME_MAX: usize = 200;

/// The machines that histories are compared with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Machine {
    /// One value that is read and written.
    Register,
    /// A store of values by key.
    Kv,
    /// A number that goes up and down.
    Counter,
    /// A lock that one client holds at a time.
    Lock,
}

impl Machine {
    /// Its name in a file.
    pub fn word(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::Kv => "kv",
            Self::Counter => "counter",
            Self::Lock => "lock",
        }
    }
}

/// The content of a history file.
#[derive(Debug, PartialEq, Eq)]
pub struct HistoryFile {
    /// What the clients have used.
    pub machine: Machine,
    /// The operations that may have had an effect, or that got an answer.
    pub calls: Vec<MachineCall>,
    /// Whether the file lists events. Then a call's times are the positions of its events, from 0.
    pub has_events: bool,
    /// For registers with versions, the version in each call's answer. Otherwise, it's empty.
    pub versions: Vec<Option<u64>>,
    /// The write that has given each key or counter its first value, if [`HistoryFile::start_with`] has named one.
    start: Option<Meaning>,
    /// Whether a missing key reads as an empty string.
    has_strings: bool,
    /// Whether the events only read, so that nothing says which value the keys had at the start.
    pub lacks_start: bool,
    /// Whether an operation doesn't say whose it is.
    pub lacks_clients: bool,
    /// The writes that are marked `fail`, which no check looks at.
    pub failed: Vec<MachineCall>,
}

impl HistoryFile {
    /// Reads a history in any of the formats. `wanted` is the machine that the user has named, if any.
    ///
    /// # Errors
    /// Says what's wrong, where, and how to fix it.
    pub fn read(bytes: &[u8], wanted: Option<Machine>) -> Result<Self, Text> {
        let text = decode(bytes)?;
        let file = match events::Events::of(&text) {
            Some(events) => jepsen::read(events),
            None => operations::read(&text, wanted),
        }?;
        match wanted {
            // Independent registers are a key-value store.
            Some(Machine::Register | Machine::Kv) if file.has_events && file.is_store() => Ok(file),
            Some(wanted) if wanted != file.machine => Err(other_machine(file.machine, wanted)),
            _ => Ok(file),
        }
    }

    /// Checks whether each key is linearizable, with at most this many steps each.
    ///
    /// # Errors
    /// If the times contradict each other, or if the verdict only depends on the value at the start.
    pub fn check(&self, steps: u64) -> Result<Vec<Part>, Text> {
        let mut reads = self.calls.iter().map(|call| match &call.meaning {
            Meaning::KeyValue(_, Some(KeyValueAnswer::Value(read))) => read.as_deref(),
            _ => None,
        });
        // Reads of a collection that changes are part of another workload, such as a bank's balances.
        if self.lacks_start
            && let Some(value) = reads.next().flatten()
            && (value.starts_with(['[', '{']) || reads.all(|read| read == Some(value)))
        {
            return Err(text!("history-unknown-start", value = value.replace(char::is_control, " ")).shortened());
        }
        self.check_calls(&self.calls, &self.versions, steps).map_err(|why| self.explain(&why))
    }

    /// One failed key ends [`HistoryFile::check`]. This goes on with the keys that were left undecided.
    pub fn check_remaining(&self, parts: &mut [Part], steps: u64) {
        let places = grouped(self.calls.len(), &|at| Some(self.calls[at].meaning.part()));
        let mut hard = 0;
        for part in parts.iter_mut().filter(|part| part.found == PartVerdict::Undecided) {
            let places = &places[&*part.name];
            let calls: Vec<_> = places.iter().map(|place| self.calls[*place].clone()).collect();
            let versions: Vec<_> = places.iter().filter_map(|place| self.versions.get(*place).copied()).collect();
            let Some(alone) = self.check_calls(&calls, &versions, steps).ok().and_then(|mut parts| parts.pop()) else {
                continue;
            };
            part.found = alone.found;
            part.found.renumber(places);
            hard += usize::from(part.found == PartVerdict::Undecided);
            if hard == HARD_KEYS_MAX {
                return;
            }
        }
    }

    fn check_calls(
        &self,
        calls: &[MachineCall],
        versions: &[Option<u64>],
        steps: u64,
    ) -> Result<Vec<Part>, BadHistory> {
        let start = self.start.as_ref();
        if versions.is_empty() {
            check_calls_after(start, calls, steps)
        } else {
            versioned::check(start, calls, versions, steps)
        }
    }

    /// Judges the history by the models that are weaker than linearizability. `None` unless it's a store's.
    ///
    /// They're all about each client's own order. Without clients, they can forbid a history, but not allow it.
    pub fn judge_weaker(&self, steps: u64) -> Option<Vec<(Model, Judgment)>> {
        let doubt = |(model, judgment)| match judgment {
            Judgment::Allowed(_) if self.lacks_clients => (model, Judgment::Undecided),
            _ => (model, judgment),
        };
        Some(judge_after(self.start.as_ref(), &self.calls, steps)?.into_iter().map(doubt).collect())
    }

    /// If the call with this index has read a value that only a failed write had: a sentence that names that write.
    pub fn failed_write_behind(&self, index: usize) -> Option<Text> {
        let Meaning::KeyValue(read, Some(KeyValueAnswer::Value(Some(value)))) = &self.calls[index].meaning else {
            return None;
        };
        if matches!(&self.start, Some(Meaning::KeyValue(start, _)) if start.verb == KeyValueVerb::Put(value.clone())) {
            return None;
        }
        let writes_it = |call: &&MachineCall| {
            let Meaning::KeyValue(write, _) = &call.meaning else { return false };
            write.key == read.key
                && matches!(&write.verb, KeyValueVerb::Put(new) | KeyValueVerb::Cas { new, .. } if new == value)
        };
        let failed = self.failed.iter().find(writes_it).filter(|_| self.calls.iter().find(writes_it).is_none())?;
        Some(text!("history-failed-write", place = format!("events[{}]", failed.call)))
    }

    /// Whether any operation succeeded. If none did, every model allows the history.
    pub fn has_answers(&self) -> bool {
        self.calls.iter().any(|call| call.returned.is_some())
    }

    /// The version in the answer to the call with this index.
    pub fn version(&self, index: usize) -> Option<u64> {
        *self.versions.get(index)?
    }

    fn is_store(&self) -> bool {
        matches!(self.machine, Machine::Register | Machine::Kv)
    }

    /// The position in the file of the call with this index.
    pub fn position(&self, index: usize) -> usize {
        if self.has_events { self.calls[index].call as usize } else { index }
    }

    /// The same as people read it: `operations[3]`.
    pub fn place(&self, index: usize) -> String {
        format!("{}[{}]", if self.has_events { "events" } else { "operations" }, self.position(index))
    }

    /// Says why the checker has refused the history.
    pub fn explain(&self, why: &BadHistory) -> Text {
        match *why {
            BadHistory::ReturnsBeforeCall(at) => fault(self.place(at), text!("history-backwards")),
            BadHistory::Overlaps(first, second) => {
                fault(self.place(second), text!("history-overlaps", first = self.place(first)))
            }
        }
    }
}

/// What a client asked for, in the words of the file format. `show` writes a value.
pub fn request(meaning: &Meaning, show: fn(&str) -> String) -> String {
    let show = |value: &str| if value == KeyValueVerb::MISSING { "null".to_owned() } else { show(value) };
    match meaning {
        Meaning::KeyValue(call, _) => match &call.verb {
            KeyValueVerb::Get => "read".to_owned(),
            KeyValueVerb::Put(value) => format!("write {}", show(value)),
            KeyValueVerb::Append(value) => format!("append {}", show(value)),
            KeyValueVerb::Cas { old, new } => format!("cas {} {}", show(old), show(new)),
            KeyValueVerb::Delete => "delete".to_owned(),
        },
        Meaning::Counter(call, _) if call.add == 0 => "read".to_owned(),
        Meaning::Counter(call, _) => format!("add {}", call.add),
        Meaning::Lock(call, _) => if call.verb == LockVerb::Acquire { "acquire" } else { "release" }.to_owned(),
    }
}

fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, Text> {
    let text = if bytes.starts_with(b"\x1f\x8b") {
        quorum_encoding::decode(&unpack(bytes)?)?.into_owned().into()
    } else {
        quorum_encoding::decode(bytes)?
    };
    if text.trim().is_empty() { Err(text!("history-empty-file")) } else { Ok(text) }
}

fn unpack(gzip: &[u8]) -> Result<Vec<u8>, Text> {
    let mut bytes = Vec::new();
    match MultiGzDecoder::new(gzip).take(UNPACKED_MAX as u64 + 1).read_to_end(&mut bytes) {
        Ok(length) if length <= UNPACKED_MAX => Ok(bytes),
        _ => Err(text!("history-bad-gzip", mb = UNPACKED_MAX >> 20)),
    }
}

/// Whether an error with a line number is about the message with this ID.
fn has_cause(error: &Text, id: &str) -> bool {
    error.args.iter().any(|(_, arg)| matches!(arg, Arg::Text(cause) if cause.id == id))
}

fn fault(place: String, why: Text) -> Text {
    text!("history-fault", place, why)
}

fn other_machine(named: Machine, wanted: Machine) -> Text {
    text!("history-other-model", named = named.word(), wanted = wanted.word())
}

/// Any JSON value as the text that the checker compares.
fn as_text(value: &Value) -> std::sync::Arc<str> {
    match value {
        Value::String(text) => text.as_str().into(),
        Value::Null => KeyValueVerb::MISSING.into(),
        other => other.to_string().into(),
    }
}

fn check_name(field: &str, name: &str) -> Result<(), Text> {
    if name.len() <= NAME_MAX {
        Ok(())
    } else {
        Err(text!("history-long-name", field, bytes = name.len(), max = NAME_MAX))
    }
}

fn unknown(field: &str, op: &str, known: &str) -> Text {
    text!("history-unknown-op", field, op = shorten(op.to_owned()), known)
}
