//! Histories of client operations.

use core::cmp::Ordering;
use std::collections::BTreeMap;

use quorum_kernel::CompactSort;

/// One operation: a client's call, and the return if there was one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<C, R> {
    /// The client's name.
    pub client: String,
    /// The time of the call. Any unit works, because only the order counts.
    pub call: u64,
    /// What the client asked for.
    pub request: C,
    /// The time of the return, and the answer. `None` if it never returned: then it may have taken effect at any time
    /// since the call, or never.
    pub reply: Option<(u64, R)>,
}

/// A history that can be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History<C, R> {
    pub(super) operations: Vec<Operation<C, R>>,
    pub(super) start: Option<C>,
}

/// Why a history is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadHistory {
    /// The operation with this index returns before it's called.
    ReturnsBeforeCall(usize),
    /// The second of these operations is called before the first one of the same client has returned. Each thread needs
    /// its own client name.
    Overlaps(usize, usize),
}

impl<C, R> History<C, R> {
    /// Creates a history from operations in any order.
    ///
    /// # Errors
    /// If an operation returns before it's called, or if two operations of a client overlap.
    pub fn new(operations: Vec<Operation<C, R>>) -> Result<Self, BadHistory> {
        check_times(operations.len(), &|at| {
            let Operation { client, call, reply, .. } = &operations[at];
            (client, *call, reply.as_ref().map(|(returned, _)| *returned))
        })?;
        Ok(Self { operations, start: None })
    }

    /// The same history, on a machine whose every part has executed this request before the first operation.
    #[must_use]
    pub fn after(self, start: Option<C>) -> Self {
        Self { start, ..self }
    }
}

/// Fails like [`History::new`]. `times` returns an operation's client, its call and its return.
pub fn check_times<'a>(count: usize, times: &dyn Fn(usize) -> (&'a str, u64, Option<u64>)) -> Result<(), BadHistory> {
    let compare_return = |at: usize, other: usize| times(at).2.map(|returned| returned.cmp(&times(other).1));
    if let Some(at) = (0..count).find(|at| compare_return(*at, *at) == Some(Ordering::Less)) {
        return Err(BadHistory::ReturnsBeforeCall(at));
    }
    for own in grouped(count, &|at| Some(times(at).0)).values_mut() {
        own.compact_sort_by_key(|at| (times(*at).1, times(*at).2.is_none()));
        if let Some(pair) = own.windows(2).find(|pair| compare_return(pair[0], pair[1]) == Some(Ordering::Greater)) {
            return Err(BadHistory::Overlaps(pair[0], pair[1]));
        }
    }
    Ok(())
}

/// The indexes below `count` that have a name, by that name.
pub fn grouped<'a>(count: usize, name: &dyn Fn(usize) -> Option<&'a str>) -> BTreeMap<&'a str, Vec<usize>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for at in 0..count {
        name(at).into_iter().for_each(|name| groups.entry(name).or_default().push(at));
    }
    groups
}
