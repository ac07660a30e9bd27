//! Checks histories with calls on several machines, each against the model of its machine.

use quorum_kernel::operation::{CounterCall, KeyValueAnswer, KeyValueCall, LockCall, Meaning};

use super::{BadHistory, Counter, History, KeyValue, Lock, Model, Operation, Part, check};

/// A client's call to a key-value store, a counter or a lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MachineCall {
    /// The client's name.
    pub client: String,
    /// The time of the call. Any unit works, because only the order counts.
    pub call: u64,
    /// The time of the return, or `None` if it never returned. In that case, an answer in `meaning` is ignored.
    pub returned: Option<u64>,
    /// The request and its answer.
    pub meaning: Meaning,
}

/// Does the same as [`check`], for calls on any machines. Operations are given by their index in `calls`.
///
/// # Errors
/// If an operation returns before it's called, or if two operations of a client overlap.
pub fn check_calls(calls: &[MachineCall], steps_max: u64) -> Result<Vec<Part>, BadHistory> {
    // Check the whole history first, so that an error has the right indexes.
    History::new(calls.iter().map(|called| operation(called, (), Some(()))).collect())?;
    let mut parts = check_machine::<KeyValue>(calls, key_value, steps_max)?;
    parts.extend(check_machine::<Counter>(calls, counter, steps_max)?);
    parts.extend(check_machine::<Lock>(calls, lock, steps_max)?);
    Ok(parts)
}

fn key_value(meaning: &Meaning) -> Option<(KeyValueCall, Option<KeyValueAnswer>)> {
    if let Meaning::KeyValue(call, answer) = meaning { Some((call.clone(), answer.clone())) } else { None }
}

fn counter(meaning: &Meaning) -> Option<(CounterCall, Option<Option<i64>>)> {
    if let Meaning::Counter(call, answer) = meaning { Some((call.clone(), *answer)) } else { None }
}

fn lock(meaning: &Meaning) -> Option<(LockCall, Option<bool>)> {
    if let Meaning::Lock(call, answer) = meaning { Some((call.clone(), *answer)) } else { None }
}

/// A call on the machine of a model, and its answer.
type CallAndAnswer<M> = (<M as Model>::Call, Option<<M as Model>::Answer>);

fn check_machine<M: Model>(
    calls: &[MachineCall],
    read: impl Fn(&Meaning) -> Option<CallAndAnswer<M>>,
    steps_max: u64,
) -> Result<Vec<Part>, BadHistory> {
    let (mut places, mut operations) = (Vec::new(), Vec::new());
    for (place, called) in calls.iter().enumerate() {
        if let Some((request, answer)) = read(&called.meaning) {
            places.push(place);
            operations.push(operation(called, request, answer));
        }
    }
    let mut parts = check::<M>(&History::new(operations)?, steps_max);
    parts.iter_mut().for_each(|part| part.found.renumber(&places));
    Ok(parts)
}

fn operation<C, R>(called: &MachineCall, request: C, answer: Option<R>) -> Operation<C, R> {
    Operation { client: called.client.clone(), call: called.call, request, reply: called.returned.zip(answer) }
}
