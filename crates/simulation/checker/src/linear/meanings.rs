//! Checks histories with calls on several machines, each against the model of its machine.

use quorum_kernel::operation::Meaning;

use super::{BadHistory, Counter, KeyValue, Lock, Model, Part, history::check_times, search::check_parts};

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

/// Does the same as [`check`](super::check), for calls on any machines. Operations are given by their index in `calls`.
///
/// # Errors
/// If an operation returns before it's called, or if two operations of a client overlap.
pub fn check_calls(calls: &[MachineCall], steps_max: u64) -> Result<Vec<Part>, BadHistory> {
    check_calls_after(None, calls, steps_max)
}

/// Like [`check_calls`], if each key or counter has executed `start` before the first call, whichever one `start` names.
///
/// # Errors
/// The same as [`check_calls`].
pub fn check_calls_after(
    start: Option<&Meaning>,
    calls: &[MachineCall],
    steps_max: u64,
) -> Result<Vec<Part>, BadHistory> {
    check_times(calls.len(), &|at| (&calls[at].client, calls[at].call, calls[at].returned))?;
    let mut parts = check_machine::<KeyValue>(start, calls, steps_max, |meaning| {
        if let Meaning::KeyValue(call, answer) = meaning { Some((call, answer)) } else { None }
    });
    parts.extend(check_machine::<Counter>(start, calls, steps_max, |meaning| {
        if let Meaning::Counter(call, answer) = meaning { Some((call, answer)) } else { None }
    }));
    parts.extend(check_machine::<Lock>(start, calls, steps_max, |meaning| {
        if let Meaning::Lock(call, answer) = meaning { Some((call, answer)) } else { None }
    }));
    Ok(parts)
}

/// Checks the calls on the machine of a model. `read` returns such a call with its answer.
fn check_machine<M: Model>(
    start: Option<&Meaning>,
    calls: &[MachineCall],
    steps_max: u64,
    read: impl Fn(&Meaning) -> Option<(&M::Call, &Option<M::Answer>)>,
) -> Vec<Part> {
    let start = start.and_then(&read).map(|(request, _)| request);
    check_parts::<M>(start, calls.len(), steps_max, &|at| {
        let (request, answer) = read(&calls[at].meaning)?;
        Some((calls[at].call, request, calls[at].returned.zip(answer.as_ref())))
    })
}
