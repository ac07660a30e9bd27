//! Models of machines that do one thing at a time.

use std::{collections::BTreeMap, sync::Arc};

use quorum_kernel::operation::{CounterCall, KeyValueAnswer, KeyValueCall, KeyValueVerb, LockCall, LockVerb};

use super::texts::{NOTHING, Texts};

/// A machine that histories are compared with. Its states are numbers, so that a search is fast. It starts in state 0.
pub trait Model: Default {
    /// What clients ask for.
    type Call;
    /// What the machine answers.
    type Answer;
    /// A call and its answer, prepared for the search.
    type Step;

    /// The part of the machine that a call uses, such as a key. Calls on other parts don't affect it.
    fn part(call: &Self::Call) -> &str;

    /// Prepares a call for the search. If there's no answer, every answer is possible.
    fn read(&mut self, call: &Self::Call, answer: Option<&Self::Answer>) -> Self::Step;

    /// Whether a call with this answer never changes the state. Reads are an example.
    fn is_quiet(step: &Self::Step) -> bool;

    /// Returns the state after a call, or `None` if the machine would answer differently in this state.
    fn step(&mut self, state: u32, step: &Self::Step) -> Option<u32>;
}

/// One key of a key-value store. Its state is the number of its value.
#[derive(Debug, Default)]
pub struct KeyValue {
    texts: Texts,
}

/// A call on a [`KeyValue`] store with its answer. Values are the numbers of texts.
#[derive(Clone, Copy, Debug)]
pub enum KeyValueStep {
    /// Reads this value, or any value if it's `None`.
    Get(Option<u32>),
    /// Writes this value.
    Put(u32),
    /// Appends this text to the value.
    Append(u32),
    /// Replaces the value if it's the expected one.
    Cas {
        /// The expected value.
        old: u32,
        /// The new value.
        new: u32,
        /// Whether the value was replaced, or `None` if the client got no answer.
        swapped: Option<bool>,
    },
    /// Removes the value.
    Delete,
    /// An answer that no store gives to this call.
    Never,
}

impl Model for KeyValue {
    type Call = KeyValueCall;
    type Answer = KeyValueAnswer;
    type Step = KeyValueStep;

    fn part(call: &KeyValueCall) -> &str {
        &call.key
    }

    fn read(&mut self, call: &KeyValueCall, answer: Option<&KeyValueAnswer>) -> KeyValueStep {
        let mut number =
            |text: &Arc<str>| if &**text == KeyValueVerb::MISSING { NOTHING } else { self.texts.number(text) };
        match (&call.verb, answer) {
            (KeyValueVerb::Get, None) => KeyValueStep::Get(None),
            (KeyValueVerb::Get, Some(KeyValueAnswer::Value(value))) => {
                KeyValueStep::Get(Some(value.as_ref().map_or(NOTHING, number)))
            }
            (KeyValueVerb::Put(value), None | Some(KeyValueAnswer::Done)) => KeyValueStep::Put(number(value)),
            (KeyValueVerb::Append(value), None | Some(KeyValueAnswer::Done)) => KeyValueStep::Append(number(value)),
            (KeyValueVerb::Cas { old, new }, None) => {
                KeyValueStep::Cas { old: number(old), new: number(new), swapped: None }
            }
            (KeyValueVerb::Cas { old, new }, Some(KeyValueAnswer::Swapped(swapped))) => {
                KeyValueStep::Cas { old: number(old), new: number(new), swapped: Some(*swapped) }
            }
            (KeyValueVerb::Delete, None | Some(KeyValueAnswer::Done)) => KeyValueStep::Delete,
            _ => KeyValueStep::Never,
        }
    }

    fn is_quiet(step: &KeyValueStep) -> bool {
        match step {
            KeyValueStep::Get(_) | KeyValueStep::Never => true,
            KeyValueStep::Cas { swapped, .. } => *swapped == Some(false),
            KeyValueStep::Put(_) | KeyValueStep::Append(_) | KeyValueStep::Delete => false,
        }
    }

    fn step(&mut self, state: u32, step: &KeyValueStep) -> Option<u32> {
        match *step {
            KeyValueStep::Get(read) => read.is_none_or(|read| read == state).then_some(state),
            KeyValueStep::Put(value) => Some(value),
            KeyValueStep::Append(end) => Some(self.texts.append(state, end)),
            KeyValueStep::Cas { old, new, swapped } => {
                let swaps = state == old;
                swapped.is_none_or(|answer| answer == swaps).then_some(if swaps { new } else { state })
            }
            KeyValueStep::Delete => Some(NOTHING),
            KeyValueStep::Never => None,
        }
    }
}

/// A number that clients add to. Its states are numbered in the order in which they first appear.
#[derive(Debug)]
pub struct Counter {
    values: Vec<i64>,
    numbers: BTreeMap<i64, u32>,
}

impl Default for Counter {
    fn default() -> Self {
        Self { values: vec![0], numbers: BTreeMap::from([(0, 0)]) }
    }
}

impl Model for Counter {
    type Call = CounterCall;
    /// The number after the call, or `None` if the answer didn't contain it.
    type Answer = Option<i64>;
    /// What is added, and the number after that, if known.
    type Step = (i64, Option<i64>);

    fn part(call: &CounterCall) -> &str {
        &call.counter
    }

    fn read(&mut self, call: &CounterCall, answer: Option<&Option<i64>>) -> (i64, Option<i64>) {
        (call.add, answer.copied().flatten())
    }

    fn is_quiet((add, _): &(i64, Option<i64>)) -> bool {
        *add == 0
    }

    fn step(&mut self, state: u32, (add, answer): &(i64, Option<i64>)) -> Option<u32> {
        let next = self.values[state as usize].wrapping_add(*add);
        if answer.is_some_and(|answer| answer != next) {
            return None;
        }
        let new = u32::try_from(self.values.len()).expect("fewer values than steps, which are fewer");
        let number = *self.numbers.entry(next).or_insert(new);
        if number == new {
            self.values.push(next);
        }
        Some(number)
    }
}

/// A lock that one client holds at a time. State 0 means that it's free. Any other state is the number of the client
/// that holds it.
#[derive(Debug, Default)]
pub struct Lock {
    clients: BTreeMap<Arc<str>, u32>,
}

impl Model for Lock {
    type Call = LockCall;
    /// Whether the client got or released the lock.
    type Answer = bool;
    /// The number of the client, what it asks for, and whether that was done, if known.
    type Step = (u32, LockVerb, Option<bool>);

    fn part(call: &LockCall) -> &str {
        &call.lock
    }

    fn read(&mut self, call: &LockCall, answer: Option<&bool>) -> Self::Step {
        let next = u32::try_from(self.clients.len() + 1).expect("fewer clients than calls, which are counted");
        (*self.clients.entry(call.who.clone()).or_insert(next), call.verb, answer.copied())
    }

    fn is_quiet((_, _, answer): &Self::Step) -> bool {
        *answer == Some(false)
    }

    fn step(&mut self, state: u32, (who, verb, answer): &Self::Step) -> Option<u32> {
        let (done, next) = match verb {
            LockVerb::Acquire => (state == 0, if state == 0 { *who } else { state }),
            LockVerb::Release => (state == *who, if state == *who { 0 } else { state }),
        };
        answer.is_none_or(|answer| answer == done).then_some(next)
    }
}
