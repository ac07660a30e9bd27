//! Pairs Jepsen's events into operations.
//!
//! As in Knossos (`knossos.history`), only the order of the events counts. After `fail`, an operation had no effect. After
//! `info`, it can take effect at any later time.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

use quorum_kernel::{Text, text};
use serde_json::Value;

use super::{
    OPERATIONS_MAX, as_text,
    events::{Event, Events},
};

pub struct Operation {
    /// The byte at which its first event starts.
    pub start: usize,
    /// The same for its last event.
    pub end: usize,
    /// The position of its first event.
    pub call: u64,
    /// Its first event.
    pub invoke: Event,
    /// False if it has no `invoke`, or if several could be its own.
    pub has_start: bool,
    /// The position and the value of its `ok`.
    pub ok: Option<(u64, Value)>,
    /// Whether its `ok` has a field for the value.
    pub has_result: bool,
    pub has_failed: bool,
}

impl Operation {
    pub fn f(&self) -> &str {
        f(&self.invoke)
    }

    pub fn is_transaction(&self) -> bool {
        self.f() == "txn"
            || has_steps(&self.invoke.value)
            || self.ok.as_ref().is_some_and(|(_, value)| has_steps(value))
    }
}

fn f(event: &Event) -> &str {
    match word(&event.f) {
        "r" => "read",
        "w" => "write",
        "compare-and-set" | "compare-and-swap" => "cas",
        other => other,
    }
}

fn word(value: &Value) -> &str {
    value.as_str().unwrap_or_default().trim_start_matches(':')
}

/// The verb (`r`, `w` or `append`), the key and the value of a transaction's step.
pub fn step(step: &Value) -> Option<(&'static str, &Value, &Value)> {
    let [verb, key, value] = &step.as_array()?[..] else { return None };
    match word(verb) {
        "r" | "read" => Some(("r", key, value)),
        "w" | "write" => Some(("w", key, value)),
        "append" => Some(("append", key, value)),
        _ => None,
    }
}

fn has_steps(value: &Value) -> bool {
    step(&value[0]).is_some()
}

/// What an operation's two events have in common: the process, or else the request.
fn identity(event: &Event) -> Arc<str> {
    match event.value.as_array() {
        _ if !event.process.is_null() => as_text(&event.process),
        Some(steps) if has_steps(&event.value) => {
            let asked = steps.iter().filter_map(step).map(|(verb, key, value)| (key, (verb != "r").then_some(value)));
            Vec::from_iter(asked.map(|(key, value)| format!("{key} {}", value.unwrap_or(&Value::Null))))
                .join(" ")
                .into()
        }
        _ if ["read", "get"].contains(&f(event)) => format!("read {}", event.key).into(),
        _ => format!("{} {} {}", f(event), event.key, event.value).into(),
    }
}

/// Passes on each operation when it ends, and then those that never do. An error gets the operation's line.
pub fn pair_up(events: &mut Events<'_>, take: &mut dyn FnMut(Operation) -> Result<(), Text>) -> Result<(), Text> {
    // Such a history is refused before its operations take up memory.
    if let Some(start) = events.invoke_beyond(OPERATIONS_MAX) {
        return Err(events.at(start, text!("history-too-many", max = OPERATIONS_MAX)));
    }
    let (mut running, mut count) = (BTreeMap::<_, VecDeque<Operation>>::new(), 0);
    let mut finish = |events: &Events<'_>, operation: Operation| {
        let start = operation.start;
        take(operation).map_err(|why| events.at(start, why.shortened()))
    };
    for position in 0.. {
        let Some((start, mut event)) = events.next()? else { break };
        if word(&event.process) == "nemesis" {
            continue;
        }
        if event.kind.is_null() {
            return Err(events.at(start, text!("history-no-type")));
        }
        let (kind, id) = (event.kind.take(), identity(&event));
        let (kind, mut waiting) = (word(&kind), running.remove(&id).unwrap_or_default());
        count += usize::from(kind == "invoke" || waiting.is_empty());
        let fail = |why: Text| Err(events.at(start, why.shortened()));
        let new = |invoke, has_start| Operation {
            start,
            end: start,
            call: position,
            invoke,
            has_start,
            ok: None,
            has_result: false,
            has_failed: false,
        };
        match kind {
            _ if count > OPERATIONS_MAX => return fail(text!("history-too-many", max = OPERATIONS_MAX)),
            "invoke" if !waiting.is_empty() && !event.process.is_null() => {
                return fail(text!("history-still-running", process = &*id));
            }
            "invoke" => {
                waiting.back_mut().into_iter().for_each(|same| same.has_start = false);
                waiting.push_back(new(event, waiting.is_empty()));
            }
            "info" if waiting.is_empty() && !has_steps(&event.value) => {}
            "ok" | "fail" | "info" => {
                let ok = (kind == "ok").then(|| (position, event.value.take()));
                let has_result = event.has_value;
                let operation = waiting.pop_front().unwrap_or_else(|| new(event, false));
                finish(events, Operation { end: start, ok, has_result, has_failed: kind == "fail", ..operation })?;
            }
            _ => return fail(text!("history-not-an-event")),
        }
        running.extend((!waiting.is_empty()).then_some((id, waiting)));
    }
    running.into_values().flatten().try_for_each(|operation| finish(events, operation))
}
