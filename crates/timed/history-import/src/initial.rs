//! The value that a history's keys or counters have before its first operation.

use std::sync::Arc;

use quorum_kernel::{
    Text,
    operation::{CounterCall, KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning},
    text,
};
use serde_json::Value;

use super::{HistoryFile, Machine, as_text, events::literal, jepsen};

impl HistoryFile {
    /// Gives each key or counter this value at the start. It can be written as in the file, or without its quotes.
    ///
    /// # Errors
    /// If the history's machine can't have this value.
    pub fn start_with(&mut self, typed: &str) -> Result<(), Text> {
        let value = literal(typed).unwrap_or_else(|| typed.into());
        self.start = match self.machine {
            Machine::Lock => return Err(text!("history-initial-lock")),
            Machine::Counter => {
                let add = if value.is_null() { Some(0) } else { value.as_i64() };
                let add = add.ok_or_else(|| text!("history-not-whole", field = "--initial"))?;
                Some(Meaning::Counter(CounterCall { counter: "".into(), add }, None))
            }
            Machine::Register | Machine::Kv => {
                let write = |text| KeyValueCall { key: "".into(), verb: KeyValueVerb::Put(text) };
                self.spelling(typed, &value).map(|text| Meaning::KeyValue(write(text), None))
            }
        };
        self.lacks_start = false;
        Ok(())
    }

    /// Whether the keys or counters start with a value.
    pub fn has_start(&self) -> bool {
        self.start.is_some()
    }

    /// A shell removes quotes, so `1` can mean a number or a string, and `:a` a keyword or a string. The file's own values
    /// decide. If it has none of these, the choice changes no verdict.
    fn spelling(&self, typed: &str, value: &Value) -> Option<Arc<str>> {
        let requests = || {
            self.calls.iter().filter_map(|call| match &call.meaning {
                Meaning::KeyValue(request, answer) => Some((&request.verb, answer)),
                _ => None,
            })
        };
        let has_appends = requests().any(|(verb, _)| matches!(verb, KeyValueVerb::Append(_)));
        let is_used = |text: &Arc<str>| {
            requests().any(|request| match request {
                (KeyValueVerb::Put(used) | KeyValueVerb::Cas { old: used, .. }, _)
                | (_, Some(KeyValueAnswer::Value(Some(used)))) => {
                    used == text || has_appends && used.starts_with(&**text)
                }
                _ => false,
            })
        };
        let stored = |value: &Value| {
            if self.has_events {
                jepsen::stored(value, self.has_strings)
            } else {
                (!value.is_null()).then(|| as_text(value))
            }
        };
        let verbatim = (!typed.is_empty()).then(|| typed.into());
        [verbatim, stored(value), stored(&typed.into())].into_iter().flatten().find(is_used).or_else(|| stored(value))
    }
}
