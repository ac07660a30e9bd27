//! Judges a small history by trying every schedule on a store. It knows nothing about dependencies.

use std::collections::BTreeMap;

use quorum_isolation::{Ending, History, Key, Level, Step, Transaction, Value};

type Store = BTreeMap<Key, Vec<Value>>;

/// Whether some order of commits explains the history.
pub fn allows(history: &History, level: Level) -> bool {
    let left = history.transactions.iter().filter(|transaction| transaction.ending != Ending::Aborted);
    extend(history, level, &mut vec![Store::new()], &Vec::from_iter(left))
}

/// Whether this order of commits does.
pub fn explains(history: &History, level: Level, order: &[usize]) -> bool {
    let order = Vec::from_iter(order.iter().map(|at| &history.transactions[*at]));
    let mut states = vec![Store::new()];
    order.iter().filter(|transaction| transaction.end().is_some()).count() == history.committed()
        && (0..order.len()).all(|at| commit(history, level, &mut states, order[at], &order[at..]))
}

fn extend(history: &History, level: Level, states: &mut Vec<Store>, left: &[&Transaction]) -> bool {
    let count = states.len();
    left.iter().all(|transaction| transaction.end().is_none())
        || (0..left.len()).any(|at| {
            states.truncate(count);
            commit(history, level, states, left[at], left)
                && extend(history, level, states, &[&left[..at], &left[at + 1..]].concat())
        })
}

/// Adds the state after a transaction, if it can commit next.
fn commit(history: &History, level: Level, states: &mut Vec<Store>, next: &Transaction, left: &[&Transaction]) -> bool {
    let now = states.last().expect("there's a first state");
    let (mut after, mut own_states) = (now.clone(), Vec::new());
    let mut reads_committed = true;
    for step in &next.steps {
        if !apply(history, &mut after, step) && level == Level::ReadCommitted {
            reads_committed &=
                states.iter().chain(&own_states).rev().any(|state| apply(history, &mut state.clone(), step));
        }
        own_states.push(after.clone());
    }
    let reads_from = |snapshot: &Store| {
        let mut store = snapshot.clone();
        next.steps.iter().all(|step| apply(history, &mut store, step))
    };
    let has_no_rival = |snapshot: &&Store| {
        next.steps.iter().all(|step| !matches!(step, Step::Write(key, _) if snapshot.get(key) != now.get(key)))
    };
    let fits = match level {
        Level::Strict => reads_from(now) && left.iter().all(|other| other.end().is_none() || other.end() > next.call),
        Level::Serializable => reads_from(now),
        Level::Snapshot => states.iter().rev().filter(has_no_rival).any(reads_from),
        Level::ReadCommitted => reads_committed,
    };
    states.push(after);
    fits && next.ending != Ending::Aborted
}

/// Returns whether the store gives the step's result.
fn apply(history: &History, store: &mut Store, step: &Step) -> bool {
    match step {
        Step::Read(key, values) => return store.get(key).map_or(&[][..], Vec::as_slice) == &values[..],
        Step::Write(key, value) if history.is_list(*key) => store.entry(*key).or_default().push(*value),
        Step::Write(key, value) => drop(store.insert(*key, vec![*value])),
    }
    true
}
