//! Searches for one order of all calls that keeps each client's order and explains every answer.

use std::{collections::BTreeSet, sync::Arc};

use quorum_kernel::{CompactSort, operation::KeyValueVerb};

use super::{OutOfSteps, Steps, calls::Calls};

/// How far an order has come. What can follow only depends on this, so no state is tried twice.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    /// The calls that can come next, sorted.
    ready: Vec<usize>,
    values: Vec<Option<Arc<str>>>,
}

/// Returns such an order, or `None` if there's none. Calls that never returned are only included if they help.
pub fn order(calls: &Calls<'_>, steps: &mut Steps) -> Result<Option<Vec<usize>>, OutOfSteps> {
    let mut followers = vec![Vec::new(); calls.len()];
    let mut start = State { ready: Vec::new(), values: vec![calls.initial.clone(); calls.keys] };
    // A read that never returned makes no difference.
    for (at, call) in calls.iter().enumerate().filter(|(_, call)| call.returned.is_some() || !is_get(call.verb)) {
        call.previous.map_or(&mut start.ready, |previous| &mut followers[previous]).push(at);
    }
    let fits = |state: &State, at: usize| {
        let answer = calls[at].verb.apply(&mut state.values[calls[at].key].clone());
        calls[at].answer.is_none_or(|given| *given == answer)
    };
    let (mut tried, mut order) = (BTreeSet::new(), Vec::new());
    // Each entry has a state, the call that led to it, and the length of the order before that call.
    let mut stack = vec![(start, None, 0)];
    while let Some((state, last, length)) = stack.pop() {
        order.truncate(length);
        order.extend(last);
        if state.ready.iter().all(|at| calls[*at].returned.is_none()) {
            return Ok(Some(order));
        }
        let mut choices: Vec<usize> = state.ready.iter().copied().filter(|at| fits(&state, *at)).collect();
        // A read changes nothing, so it never hurts to place it as soon as it fits.
        if let Some(read) = choices.iter().find(|at| is_get(calls[**at].verb)) {
            choices = vec![*read];
        }
        // The order in which calls really returned is the most likely one, so that call ends up on top of the stack.
        choices.compact_sort_by_key(|at| calls[*at].returned.unwrap_or(u64::MAX));
        for at in choices.into_iter().rev() {
            let mut next = state.clone();
            calls[at].verb.apply(&mut next.values[calls[at].key]);
            next.ready.retain(|other| *other != at);
            for follower in &followers[at] {
                next.ready.insert(next.ready.partition_point(|other| other < follower), *follower);
            }
            let appended = next.values[calls[at].key].as_ref().map_or(0, |value| value.len() / BYTES_PER_STEP);
            steps.spend(next.ready.len() + next.values.len() + appended + STEPS_PER_STATE)?;
            if tried.insert(next.clone()) {
                stack.push((next, Some(at), order.len()));
            }
        }
    }
    Ok(None)
}

/// The limit on steps also limits memory, because states and long values cost steps.
const STEPS_PER_STATE: usize = 8;
const BYTES_PER_STEP: usize = 16;

fn is_get(verb: &KeyValueVerb) -> bool {
    *verb == KeyValueVerb::Get
}
