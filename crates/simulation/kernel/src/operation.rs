//! Clients' operations, in terms that the linearizability check understands.
//!
//! [`LabProtocol::meaning`](crate::LabProtocol::meaning) translates a protocol's requests and replies into these
//! operations. The check compares them with a machine that does one operation at a time, without knowing the protocol.

use std::{fmt, sync::Arc};

/// A client's operation, and its answer if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// An operation on a key-value store.
    KeyValue(KeyValueCall, Option<KeyValueAnswer>),
    /// An operation on a counter, and the counter's new value. The inner `None` means that the answer doesn't say the
    /// value.
    Counter(CounterCall, Option<Option<i64>>),
    /// An operation on a lock, and whether it succeeded.
    Lock(LockCall, Option<bool>),
}

impl Meaning {
    /// The key, counter or lock that the operation uses. Operations on different ones are independent.
    pub fn part(&self) -> &str {
        match self {
            Meaning::KeyValue(call, _) => &call.key,
            Meaning::Counter(call, _) => &call.counter,
            Meaning::Lock(call, _) => &call.lock,
        }
    }

    /// The value in the answer. `None` if there's no answer, or if it only says that the operation is done.
    pub fn answer_value(&self) -> Option<AnswerValue> {
        match self {
            Meaning::KeyValue(_, Some(KeyValueAnswer::Value(None))) => Some(AnswerValue::Nothing),
            Meaning::KeyValue(_, Some(KeyValueAnswer::Value(Some(value)))) => Some(AnswerValue::Value(value.clone())),
            Meaning::KeyValue(_, Some(KeyValueAnswer::Swapped(done))) | Meaning::Lock(_, Some(done)) => {
                Some(if *done { AnswerValue::Yes } else { AnswerValue::No })
            }
            Meaning::Counter(_, Some(Some(number))) => Some(AnswerValue::Value(number.to_string().into())),
            Meaning::KeyValue(_, None | Some(KeyValueAnswer::Done))
            | Meaning::Counter(_, None | Some(None))
            | Meaning::Lock(_, None) => None,
        }
    }
}

/// The value in an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerValue {
    /// The key has no value.
    Nothing,
    /// The value of the key or counter.
    Value(Arc<str>),
    /// The operation succeeded.
    Yes,
    /// The operation failed.
    No,
}

/// An operation on one key of a store. A register is a store with one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyValueCall {
    /// The key.
    pub key: Arc<str>,
    /// What to do with it.
    pub verb: KeyValueVerb,
}

/// What to do with a key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum KeyValueVerb {
    /// Reads it.
    Get,
    /// Sets it.
    Put(Arc<str>),
    /// Appends this to its value. A missing value counts as an empty one.
    Append(Arc<str>),
    /// Compare-and-swap: sets it to `new` if its value is `old`.
    Cas {
        /// The expected value.
        old: Arc<str>,
        /// Its new value.
        new: Arc<str>,
    },
    /// Removes it.
    Delete,
}

impl KeyValueVerb {
    /// In a compare-and-swap, this stands for a key without a value.
    pub const MISSING: &str = "\0";

    /// Does this with a key's value, and returns the answer.
    pub fn apply(&self, value: &mut Option<Arc<str>>) -> KeyValueAnswer {
        match self {
            KeyValueVerb::Get => return KeyValueAnswer::Value(value.clone()),
            KeyValueVerb::Put(new) => *value = Some(new.clone()),
            KeyValueVerb::Append(end) => *value = Some(format!("{}{end}", value.as_deref().unwrap_or("")).into()),
            KeyValueVerb::Cas { old, new } => {
                let swaps = value.as_deref().unwrap_or(Self::MISSING) == &**old;
                if swaps {
                    *value = (&**new != Self::MISSING).then(|| new.clone());
                }
                return KeyValueAnswer::Swapped(swaps);
            }
            KeyValueVerb::Delete => *value = None,
        }
        KeyValueAnswer::Done
    }
}

/// The answer of a key-value store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum KeyValueAnswer {
    /// The operation is done.
    Done,
    /// The key's value, if it has one.
    Value(Option<Arc<str>>),
    /// Whether a compare-and-swap changed the value.
    Swapped(bool),
}

impl fmt::Display for KeyValueAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            KeyValueAnswer::Done => "ok",
            KeyValueAnswer::Value(value) => value.as_deref().unwrap_or("nothing"),
            KeyValueAnswer::Swapped(true) => "swapped",
            KeyValueAnswer::Swapped(false) => "not swapped",
        })
    }
}

crate::serialize_as_text!(KeyValueAnswer, "answer");

/// An operation on one counter. Counters start at 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterCall {
    /// The counter.
    pub counter: Arc<str>,
    /// The number to add, wrapping around on overflow. 0 only reads the counter.
    pub add: i64,
}

/// An operation on one lock. Locks start free.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockCall {
    /// The lock.
    pub lock: Arc<str>,
    /// The caller's name.
    pub who: Arc<str>,
    /// What to do with the lock.
    pub verb: LockVerb,
}

/// What to do with a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockVerb {
    /// Takes it, if it's free.
    Acquire,
    /// Releases it, if the caller holds it.
    Release,
}
