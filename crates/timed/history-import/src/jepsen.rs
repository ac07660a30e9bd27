//! Finds out which machine Jepsen's operations are for, and what each one means.

use std::sync::Arc;

use quorum_checker::linear::MachineCall;
use quorum_kernel::{
    CompactSort, Text,
    operation::{CounterCall, KeyValueAnswer, KeyValueCall, KeyValueVerb, LockCall, LockVerb, Meaning},
    text,
};
use serde_json::Value;

use super::{
    HistoryFile, Machine, as_text, check_name,
    events::{Event, Events},
    pairs::{Operation, pair_up},
    unknown, workloads,
};

fn pair(value: &Value) -> Option<(&Value, &Value)> {
    if let [first, second] = &value.as_array()?[..] { Some((first, second)) } else { None }
}

/// Splits `[key value]`, as `jepsen.independent` writes it, or `[version value]`.
fn labeled<'a>(operation: &Operation, value: &'a Value) -> Option<(&'a Value, &'a Value)> {
    pair(value).filter(|(_, value)| operation.f() != "cas" || pair(value).is_some())
}

fn is_read(operation: &Operation) -> bool {
    ["read", "get"].contains(&operation.f())
}

pub fn read(mut events: Events<'_>) -> Result<HistoryFile, Text> {
    let mut operations = Vec::new();
    pair_up(&mut events, &mut |operation| check(&operation).map(|()| operations.push(operation)))?;
    operations.compact_sort_by_key(|operation| operation.call);
    if let Some(start) = first_without_value(&operations) {
        return Err(events.at(start, text!("history-no-value")));
    }
    let style = Style::of(&operations);
    let (mut calls, mut versions) = (Vec::new(), Vec::new());
    for operation in operations.iter().filter(|operation| !operation.has_failed) {
        let call = style.call(operation).map_err(|why| {
            let is_request_valid = style.request(operation, None).is_ok();
            events.at(if is_request_valid { operation.end } else { operation.start }, why)
        })?;
        // A read without an answer says nothing.
        if call.returned.is_some() || !is_read(operation) {
            let version = operation.ok.as_ref().and_then(|(_, result)| style.without_key(result)[0].as_u64());
            versions.extend(style.has_versions.then_some(version));
            calls.push(call);
        }
    }
    let lacks_start = operations.iter().all(is_read);
    let lacks_clients = operations.iter().any(|operation| operation.invoke.process.is_null());
    let failed = operations.iter().filter(|operation| operation.has_failed && !is_read(operation));
    let failed = failed.filter_map(|operation| style.call(operation).ok()).collect();
    Ok(HistoryFile {
        machine: style.machine,
        calls,
        has_events: true,
        versions,
        start: None,
        has_strings: style.has_strings,
        lacks_start,
        lacks_clients,
        failed,
    })
}

/// Where an event's value is missing, probably because it's in a field with another name. The check would take each write
/// for a delete, or each read for one of nothing.
fn first_without_value(operations: &[Operation]) -> Option<usize> {
    let writes = || operations.iter().filter(|operation| ["write", "put"].contains(&operation.f()));
    let reads = || operations.iter().filter(|operation| is_read(operation) && operation.ok.is_some());
    // A single `nil` is a delete, and some tools leave out the value of a read that has found nothing.
    let all_write_nil = writes().all(|write| write.invoke.value.is_null());
    let write = writes().find(|write| all_write_nil || !write.invoke.has_value);
    let read = reads().next().filter(|_| reads().all(|read| !read.has_result));
    write.map(|write| write.start).or(read.map(|read| read.end))
}

/// Fails unless linearizability is defined for the operation.
fn check(operation: &Operation) -> Result<(), Text> {
    match &operation.invoke.process {
        _ if operation.is_transaction() => workloads::check(operation).and(Err(text!("history-transactions"))),
        _ if operation.has_start => workloads::check(operation),
        Value::Null => Err(text!("history-no-process")),
        process => Err(text!("history-not-invoked", process = &*as_text(process))),
    }
}

/// How a history writes its operations.
struct Style {
    machine: Machine,
    is_independent: bool,
    /// With `get`, `put` and `append`, a missing key reads as an empty string.
    has_strings: bool,
    /// Values are `[version value]`, and an `invoke` doesn't know its version yet.
    has_versions: bool,
    /// There are writes, and none of them writes a collection.
    has_plain_writes: bool,
}

impl Style {
    fn of(operations: &[Operation]) -> Self {
        let has = |names: &[&str]| operations.iter().any(|operation| names.contains(&operation.f()));
        let has_keys = operations.iter().any(|operation| !operation.invoke.key.is_null());
        let is_independent = !has_keys
            && operations.iter().all(|operation| labeled(operation, &operation.invoke.value).is_some())
            && operations.iter().any(|operation| !operation.invoke.value[0].is_null());
        let machine = match () {
            () if has(&["acquire", "release"]) => Machine::Lock,
            () if has(&["add"]) => Machine::Counter,
            () if is_independent || has_keys || operations.is_empty() => Machine::Kv,
            () => Machine::Register,
        };
        let has_strings = has(&["get", "put", "append"]);
        let mut style = Self { machine, is_independent, has_strings, has_versions: false, has_plain_writes: false };
        style.has_versions = matches!(machine, Machine::Kv | Machine::Register)
            && operations.iter().all(|operation| {
                labeled(operation, style.without_key(&operation.invoke.value))
                    .is_some_and(|(version, _)| version.is_null())
            });
        let mut writes = operations.iter().filter(|operation| !is_read(operation)).peekable();
        style.has_plain_writes =
            writes.peek().is_some() && writes.all(|write| !style.bare(&write.invoke.value).is_array());
        style
    }

    fn without_key<'a>(&self, value: &'a Value) -> &'a Value {
        pair(value).filter(|_| self.is_independent).map_or(value, |(_, value)| value)
    }

    /// An event's value without its key and its version.
    fn bare<'a>(&self, value: &'a Value) -> &'a Value {
        let value = self.without_key(value);
        pair(value).filter(|_| self.has_versions).map_or(value, |(_, value)| value)
    }

    fn call(&self, operation: &Operation) -> Result<MachineCall, Text> {
        self.request(operation, operation.ok.as_ref())
    }

    /// An operation with this answer, or without one.
    fn request(&self, operation: &Operation, ok: Option<&(u64, Value)>) -> Result<MachineCall, Text> {
        let Event { process, key, value, .. } = &operation.invoke;
        let (returned, result) = ok.map(|(at, result)| (*at, result)).unzip();
        let key = if self.is_independent { &value[0] } else { key };
        if self.is_independent && result.and_then(pair).is_some_and(|(other, _)| other != key) {
            return Err(text!("history-other-key"));
        }
        let (value, result) = (self.bare(value), result.map(|result| self.bare(result)));
        if result.is_some_and(Value::is_array) {
            if is_read(operation) && self.has_plain_writes {
                return Err(workloads::refusal(if self.has_strings { "list" } else { "set" }));
            }
            if operation.f() == "write" && value.is_array() && result != Some(value) {
                return Err(text!("history-other-value"));
            }
        }
        // Without processes, each operation has a client of its own.
        let client = if process.is_null() { format!("#{}", operation.call) } else { as_text(process).to_string() };
        let key = if key.is_null() { "".into() } else { as_text(key) };
        check_name("process", &client)?;
        check_name("key", &key)?;
        let whole = |value: &Value| value.as_i64().ok_or_else(|| text!("history-not-whole", field = "value"));
        // Any process can release Knossos's mutex, because a client gets a new process after a timeout.
        let lock = |verb| Meaning::Lock(LockCall { lock: key.clone(), who: "".into(), verb }, result.map(|_| true));
        let count = |add, told| Meaning::Counter(CounterCall { counter: key.clone(), add }, told);
        let meaning = match (self.machine, operation.f()) {
            (Machine::Lock, "acquire") => lock(LockVerb::Acquire),
            (Machine::Lock, "release") => lock(LockVerb::Release),
            (Machine::Lock, f) => return Err(unknown("f", f, "acquire, release")),
            (Machine::Counter, "add") => count(whole(value)?, result.map(|_| None)),
            // A counter that nothing was added to may not exist yet.
            (Machine::Counter, "read") if result.is_some_and(Value::is_null) => count(0, Some(Some(0))),
            (Machine::Counter, "read") => count(0, result.map(whole).transpose()?.map(Some)),
            (Machine::Counter, f) => return Err(unknown("f", f, "read, add")),
            (Machine::Register | Machine::Kv, f) => {
                let (verb, answer) = self.verb(f, value, result)?;
                Meaning::KeyValue(KeyValueCall { key, verb }, result.map(|_| answer))
            }
        };
        Ok(MachineCall { client, call: operation.call, returned, meaning })
    }

    /// The request, and its answer in case it's `ok`.
    fn verb(&self, f: &str, value: &Value, result: Option<&Value>) -> Result<(KeyValueVerb, KeyValueAnswer), Text> {
        let done = |verb| (verb, KeyValueAnswer::Done);
        Ok(match f {
            "read" | "get" => (KeyValueVerb::Get, KeyValueAnswer::Value(result.and_then(|read| self.stored(read)))),
            "write" | "put" => done(self.stored(value).map_or(KeyValueVerb::Delete, KeyValueVerb::Put)),
            "append" => done(
                self.stored(value)
                    .map(KeyValueVerb::Append)
                    .ok_or_else(|| text!("history-missing", field = "value"))?,
            ),
            "delete" => done(KeyValueVerb::Delete),
            "cas" => {
                let (old, new) = pair(value).ok_or_else(|| text!("history-not-a-pair"))?;
                let [old, new] = [old, new].map(|value| self.stored(value).unwrap_or(KeyValueVerb::MISSING.into()));
                (KeyValueVerb::Cas { old, new }, KeyValueAnswer::Swapped(true))
            }
            "" => return Err(text!("history-missing", field = "f")),
            _ => return Err(unknown("f", f, "read, write, cas, get, put, append, delete, add, acquire, release")),
        })
    }

    fn stored(&self, value: &Value) -> Option<Arc<str>> {
        stored(value, self.has_strings)
    }
}

/// An event's value as the checker compares it, or `None` if it means that there's no value.
pub fn stored(value: &Value, has_strings: bool) -> Option<Arc<str>> {
    match value {
        Value::Null => None,
        Value::String(text) if has_strings => (!text.is_empty()).then(|| as_text(value)),
        // The string "1" isn't the number 1.
        Value::String(text) if text.parse::<Value>().is_ok() => Some(value.to_string().into()),
        _ => Some(as_text(value)),
    }
}
