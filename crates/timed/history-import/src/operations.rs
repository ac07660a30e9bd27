//! Our own format: a JSON object with a list of operations. `docs/command-line.md` describes it.

use std::sync::Arc;

use quorum_checker::linear::MachineCall;
use quorum_kernel::{
    Text,
    operation::{CounterCall, KeyValueAnswer, KeyValueCall, KeyValueVerb, LockCall, LockVerb, Meaning},
    shorten, text,
};
use quorum_sim::{json_words, saved::strict_json};
use serde::{Deserialize, Deserializer, de::IgnoredAny};
use serde_json::Value;

use super::{HistoryFile, Machine, OPERATIONS_MAX, as_text, check_name, fault, other_machine, unknown};

type Result<T, E = Text> = core::result::Result<T, E>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    model: Option<Machine>,
    #[serde(rename = "about")]
    _about: Option<String>,
    operations: Vec<Line>,
}

#[derive(Deserialize)]
struct Length {
    operations: Vec<IgnoredAny>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Line {
    client: Value,
    call: u64,
    #[serde(rename = "return")]
    returned: Option<u64>,
    op: String,
    key: Option<Value>,
    /// `None` if the field is missing. If it's `null`, this is `Some(Value::Null)`.
    #[serde(default, deserialize_with = "some_value")]
    old: Option<Value>,
    value: Option<Value>,
    #[serde(default, deserialize_with = "some_value")]
    result: Option<Value>,
}

fn some_value<'de, D: Deserializer<'de>>(reader: D) -> Result<Option<Value>, D::Error> {
    Value::deserialize(reader).map(Some)
}

pub fn read(json: &str, wanted: Option<Machine>) -> Result<HistoryFile> {
    let wrong = |error: serde_json::Error| {
        let why = text!("json-words", why = shorten(json_words(&error)));
        text!("history-syntax", line = error.line(), column = error.column(), why)
    };
    let json = strict_json(json);
    if !json.trim_start().starts_with('{') {
        return Err(text!("history-unknown-format"));
    }
    // A file with too many operations is refused before they take up memory.
    if json.len() > OPERATIONS_MAX
        && serde_json::from_str(&json).is_ok_and(|it: Length| it.operations.len() > OPERATIONS_MAX)
    {
        return Err(text!("history-too-many", max = OPERATIONS_MAX));
    }
    let file: File = serde_json::from_str(&json).map_err(wrong)?;
    let machine = match (file.model, wanted) {
        (Some(named), Some(wanted)) if named != wanted => return Err(other_machine(named, wanted)),
        (named, wanted) => named.or(wanted).ok_or_else(|| text!("history-no-model"))?,
    };
    let call = |(at, line)| machine_call(machine, &line).map_err(|why| fault(format!("operations[{at}]"), why));
    let lacks_clients = file.operations.iter().any(|line| line.client.is_null());
    let calls = file.operations.into_iter().enumerate().map(call).collect::<Result<_>>()?;
    Ok(HistoryFile {
        machine,
        calls,
        has_events: false,
        versions: Vec::new(),
        start: None,
        has_strings: false,
        lacks_start: false,
        lacks_clients,
        failed: Vec::new(),
    })
}

fn machine_call(machine: Machine, line: &Line) -> Result<MachineCall> {
    let client = as_text(&line.client).to_string();
    check_name("client", &client)?;
    check_name("key", &line.key())?;
    if line.returned.is_none() && line.result.is_some() {
        return Err(text!("history-no-return"));
    }
    line.unwanted("old", line.op != "cas" && line.old.as_ref().is_some_and(|old| !old.is_null()))?;
    let meaning = match machine {
        Machine::Register => register(line)?,
        Machine::Kv => key_value(line)?,
        Machine::Counter => counter(line)?,
        Machine::Lock => lock(line)?,
    };
    Ok(MachineCall { client, call: line.call, returned: line.returned, meaning })
}

fn register(line: &Line) -> Result<Meaning> {
    line.unwanted("key", line.key.is_some())?;
    line.store(match line.op.as_str() {
        "read" => KeyValueVerb::Get,
        "write" => KeyValueVerb::Put(needed("value", &line.value)?),
        "cas" => line.swap()?,
        op => return Err(unknown("op", op, "read, write, cas")),
    })
}

fn key_value(line: &Line) -> Result<Meaning> {
    let verb = match line.op.as_str() {
        "get" => KeyValueVerb::Get,
        "put" => KeyValueVerb::Put(needed("value", &line.value)?),
        "append" => KeyValueVerb::Append(needed("value", &line.value)?),
        "cas" => line.swap()?,
        "delete" => KeyValueVerb::Delete,
        op => return Err(unknown("op", op, "get, put, append, cas, delete")),
    };
    needed("key", &line.key)?;
    line.store(verb)
}

fn counter(line: &Line) -> Result<Meaning> {
    let number = |value: &Value, field: &str| value.as_i64().ok_or_else(|| text!("history-not-whole", field));
    let add = match (line.op.as_str(), &line.value) {
        ("read", value) => line.unwanted("value", value.is_some()).map(|()| 0)?,
        ("add", Some(value)) => number(value, "value")?,
        ("add", None) => return Err(text!("history-missing", field = "value")),
        (op, _) => return Err(unknown("op", op, "read, add")),
    };
    let told = match &line.result {
        // A counter that nothing was added to may not exist yet.
        Some(Value::Null) => (line.op == "read").then_some(0),
        result => result.as_ref().map(|result| number(result, "result")).transpose()?,
    };
    if line.op == "read" && line.returned.is_some() && told.is_none() {
        return Err(text!("history-missing", field = "result"));
    }
    Ok(Meaning::Counter(CounterCall { counter: line.key(), add }, line.returned.map(|_| told)))
}

fn lock(line: &Line) -> Result<Meaning> {
    line.unwanted("value", line.value.is_some())?;
    let verb = match line.op.as_str() {
        "acquire" => LockVerb::Acquire,
        "release" => LockVerb::Release,
        op => return Err(unknown("op", op, "acquire, release")),
    };
    Ok(Meaning::Lock(LockCall { lock: line.key(), who: as_text(&line.client), verb }, line.done()?))
}

fn needed(field: &str, value: &Option<Value>) -> Result<Arc<str>> {
    value.as_ref().map(as_text).ok_or_else(|| text!("history-missing", field))
}

impl Line {
    fn key(&self) -> Arc<str> {
        self.key.as_ref().map(as_text).unwrap_or_default()
    }

    fn unwanted(&self, field: &str, is_there: bool) -> Result<()> {
        if is_there { Err(text!("history-unwanted", field, op = shorten(self.op.clone()))) } else { Ok(()) }
    }

    fn swap(&self) -> Result<KeyValueVerb> {
        Ok(KeyValueVerb::Cas { old: needed("old", &self.old)?, new: needed("value", &self.value)? })
    }

    /// A call on a key-value store, with its answer.
    fn store(&self, verb: KeyValueVerb) -> Result<Meaning> {
        self.unwanted("value", self.value.is_some() && matches!(verb, KeyValueVerb::Get | KeyValueVerb::Delete))?;
        let answer = match (&verb, &self.result) {
            _ if self.returned.is_none() => None,
            (KeyValueVerb::Get, Some(read)) => Some(KeyValueAnswer::Value((!read.is_null()).then(|| as_text(read)))),
            (KeyValueVerb::Get, None) => return Err(text!("history-no-value-read")),
            (KeyValueVerb::Cas { .. }, _) => self.done()?.map(KeyValueAnswer::Swapped),
            (_, result) => {
                self.unwanted("result", result.as_ref().is_some_and(|result| !result.is_null()))?;
                Some(KeyValueAnswer::Done)
            }
        };
        Ok(Meaning::KeyValue(KeyValueCall { key: self.key(), verb }, answer))
    }

    /// The result of an operation that either succeeds or fails, if it returned.
    fn done(&self) -> Result<Option<bool>> {
        match (self.returned, &self.result) {
            (None, _) => Ok(None),
            (Some(_), Some(Value::Bool(done))) => Ok(Some(*done)),
            (Some(_), _) => Err(text!("history-no-outcome")),
        }
    }
}
