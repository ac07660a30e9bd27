//! Jepsen's transactions, on registers (`r`, `w`) or on lists (`r`, `append`).

use std::{collections::BTreeSet, sync::Arc};

use quorum_isolation::{Ending, History, Key, RepeatedWrite, Step, Transaction, Verdict, default_steps, judge};
use quorum_kernel::{CompactSort, Text, text};
use serde_json::Value;

use super::{
    as_text, check_name, decode,
    events::Events,
    fault, has_cause, jepsen,
    pairs::{self, Operation, pair_up},
    workloads,
};

/// Reads a history of transactions.
///
/// # Errors
/// Says what's wrong, where, and how to fix it.
pub fn read_transactions(bytes: &[u8]) -> Result<History, Text> {
    let text = decode(bytes)?;
    let other = || {
        if text.contains("\"operations\"") {
            text!("history-single-operations")
        } else {
            text!("history-unknown-format")
        }
    };
    let events = || Events::of(&text).ok_or_else(other);
    let mut reader = Reader::default();
    match pair_up(&mut events()?, &mut |operation| reader.add(&operation)) {
        Ok(()) if reader.history.transactions.is_empty() => Err(text!("history-empty")),
        Ok(()) => Ok(reader.finish()),
        Err(why) if reader.history.transactions.is_empty() => Err(match jepsen::read(events()?) {
            Ok(_) => text!("history-single-operations"),
            Err(workload) if has_cause(&workload, "history-other-workload") => workload,
            Err(_) => why,
        }),
        Err(why) => Err(why),
    }
}

/// Whether a transaction that reads or writes has committed. If none has, every level allows the history.
pub fn has_commits(history: &History) -> bool {
    history.transactions.iter().any(|it| matches!(it.ending, Ending::Committed(_)) && !it.steps.is_empty())
}

/// The verdicts for [`quorum_isolation::Level::ALL`]. By default, the limit on steps grows with the history.
///
/// # Errors
/// If a value is written to a key twice.
pub fn judge_transactions(history: &History, steps: Option<u64>) -> Result<[Verdict; 4], Text> {
    let place = |at: usize| history.transactions[at].place();
    judge(history, steps.unwrap_or(default_steps(history))).map_err(|RepeatedWrite(first, second)| {
        fault(place(second), text!("history-repeated-write", first = place(first)))
    })
}

#[derive(Default)]
struct Reader {
    history: History,
    /// The keys that `w` has written.
    registers: BTreeSet<Key>,
    /// The transactions and steps that have read a list from a key without appends so far.
    doubtful: Vec<(usize, usize)>,
}

impl Reader {
    fn add(&mut self, operation: &Operation) -> Result<(), Text> {
        let process = &operation.invoke.process;
        let client = if process.is_null() { "".into() } else { as_text(process) };
        check_name("process", &client)?;
        let wrong = || workloads::check(operation).err().unwrap_or_else(|| text!("history-not-a-transaction"));
        // Only the `ok` has the values that it has read.
        let value = operation.ok.as_ref().map_or(&operation.invoke.value, |(_, value)| value);
        let mut steps = Vec::new();
        for step in value.as_array().ok_or_else(wrong)? {
            let (verb, key, value) =
                pairs::step(step).filter(|step| step.0 == "r" || !step.2.is_null()).ok_or_else(wrong)?;
            let key = as_text(key);
            check_name("key", &key)?;
            let key = self.history.key(key);
            if verb != "r" {
                steps.push(self.write(verb, key, value)?);
            } else if operation.ok.is_some() {
                if value.is_array() && !self.history.is_list(key) {
                    self.doubtful.push((self.history.transactions.len(), steps.len()));
                }
                let values = match value {
                    Value::Null => &[],
                    Value::Array(items) => &items[..],
                    single => std::slice::from_ref(single),
                };
                steps.push(Step::Read(key, values.iter().map(|value| self.history.value(key, name(value))).collect()));
            }
        }
        let unanswered = if operation.has_failed { Ending::Aborted } else { Ending::Unknown };
        let ending = operation.ok.as_ref().map_or(unanswered, |(at, _)| Ending::Committed(*at));
        let call = operation.has_start.then_some(operation.call);
        self.history.transactions.push(Transaction { position: operation.call, client, call, ending, steps });
        Ok(())
    }

    fn write(&mut self, verb: &str, key: Key, value: &Value) -> Result<Step, Text> {
        if verb == "append" {
            self.history.make_list(key);
        } else {
            self.registers.insert(key);
        }
        if self.history.is_list(key) && self.registers.contains(&key) {
            return Err(text!("history-mixed-key", key = &**self.history.key_name(key)));
        }
        Ok(Step::Write(key, self.history.value(key, name(value))))
    }

    fn finish(self) -> History {
        let mut history = self.history;
        for (at, index) in self.doubtful {
            let Step::Read(key, items) = history.transactions[at].steps[index].clone() else { continue };
            if self.registers.contains(&key) {
                // A register can hold a list as its one value.
                let whole = history.value(key, list_name(items.iter().map(|item| history.value_name(*item).clone())));
                history.transactions[at].steps[index] = Step::Read(key, [whole].into());
            } else {
                history.make_list(key);
            }
        }
        history.transactions.compact_sort_by_key(|transaction| transaction.position);
        history
    }
}

fn name(value: &Value) -> Arc<str> {
    match value {
        Value::Null => "nil".into(),
        Value::Array(items) => list_name(items.iter().map(name)),
        _ => as_text(value),
    }
}

fn list_name(items: impl Iterator<Item = Arc<str>>) -> Arc<str> {
    format!("[{}]", Vec::from_iter(items).join(" ")).into()
}
