//! Finds out who wrote each value and who read it, and what that says about the order of each key's writes.

use std::collections::BTreeMap;

use crate::{Anomaly, BadRead, Dependency, Edge, Ending, History, Key, Kind, RepeatedWrite, Step, Value};

/// A transaction, and the index of one of its steps.
type Place = (usize, usize);

#[derive(Clone, Default)]
struct Version {
    write: Option<(u32, u32)>,
    /// The writer's previous write to the same key.
    own_previous: Option<Value>,
    /// The writer's next write to the same key.
    own_next: Option<Value>,
    /// The value that's known to come right after this one.
    next: Option<Value>,
    has_previous: bool,
    /// The other transactions that have read it as the newest value.
    readers: Vec<u32>,
}

pub struct Versions<'a> {
    pub history: &'a History,
    all: Vec<Version>,
    /// A transaction without an answer has committed if another one has seen it. Otherwise, it can be left out.
    has_committed: Vec<bool>,
    /// The first read that misses its own transaction's write. As in Elle, read committed allows that.
    internal: Option<BadRead>,
}

impl<'a> Versions<'a> {
    pub fn new(history: &'a History) -> Result<Self, RepeatedWrite> {
        let mut all = vec![Version::default(); history.values().len()];
        for (at, transaction) in history.transactions.iter().enumerate() {
            let mut own = BTreeMap::new();
            for (index, step) in transaction.steps.iter().enumerate() {
                let Step::Write(key, value) = step else { continue };
                if let Some((first, _)) = all[value.index()].write.replace((at as u32, index as u32)) {
                    return Err(RepeatedWrite(first as usize, at));
                }
                if let Some(previous) = own.insert(key, *value) {
                    all[value.index()].own_previous = Some(previous);
                    all[previous.index()].own_next = Some(*value);
                }
            }
        }
        let has_committed = history.transactions.iter().map(|transaction| transaction.end().is_some()).collect();
        Ok(Self { history, all, has_committed, internal: None })
    }

    fn write(&self, value: Value) -> Option<Place> {
        self.all[value.index()].write.map(|(at, step)| (at as usize, step as usize))
    }

    /// `None` for the value of an empty key.
    pub fn writer(&self, value: Value) -> Option<usize> {
        self.write(value).map(|(at, _)| at)
    }

    pub fn readers(&self, value: Value) -> impl ExactSizeIterator<Item = usize> {
        self.all[value.index()].readers.iter().map(|at| *at as usize)
    }

    pub fn next(&self, value: Value) -> Option<Value> {
        self.all[value.index()].next
    }

    /// The last of the values that are known to follow this one without a gap.
    pub fn last(&self, first: Value) -> Value {
        std::iter::successors(Some(first), |value| self.next(*value)).last().unwrap_or(first)
    }

    /// The committed values whose previous value is unknown.
    pub fn unplaced(&self) -> impl Iterator<Item = (usize, Value)> {
        let values = self.history.values().filter(|value| !self.all[value.index()].has_previous);
        values.filter_map(|value| Some((self.writer(value).filter(|at| self.has_committed[*at])?, value)))
    }

    pub fn committed(&self) -> impl Iterator<Item = usize> {
        (0..self.has_committed.len()).filter(|at| self.has_committed[*at])
    }

    /// Puts one value right after another, unless either place is taken. The dependencies then have a cycle.
    fn link(&mut self, first: Value, second: Value) {
        if self.next(first).is_none() && !self.all[second.index()].has_previous {
            self.all[first.index()].next = Some(second);
            self.all[second.index()].has_previous = true;
        }
    }

    /// Takes in all reads. Fails if one is wrong at every level (Elle, sections 4.3.1 and 6.1).
    pub fn observe(&mut self) -> Result<(), Anomaly> {
        let history = self.history;
        let mut longest = vec![(&[][..], (0, 0)); history.keys().len()];
        let mut last_read = vec![None; self.all.len()];
        for (at, transaction) in history.transactions.iter().enumerate() {
            let mut own = BTreeMap::<Key, Value>::new();
            for (index, step) in transaction.steps.iter().enumerate() {
                let (read, newest) = ((at, index), history.newest(step));
                let Step::Read(key, values) = step else {
                    own.insert(history.key_of(newest), newest);
                    continue;
                };
                let bad =
                    |kind, other: Option<Place>, value| BadRead { kind, read, other: other.unwrap_or(read), value };
                for value in values {
                    let seen = self.see(read, *value, &mut last_read);
                    seen.map_err(|(kind, other)| Anomaly::Read(bad(kind, other, *value)))?;
                }
                if history.is_list(*key) {
                    let (known, other) = longest[key.index()];
                    if let Some((value, _)) = values.iter().zip(known).find(|(value, known)| value != known) {
                        return Err(Anomaly::Read(bad(Kind::IncompatibleOrder, Some(other), *value)));
                    }
                    if values.len() > known.len() {
                        longest[key.index()] = (values, read);
                    }
                }
                if let Some(missed) = own.get(key).filter(|own| **own != newest) {
                    self.internal = self.internal.or(Some(bad(Kind::InternalRead, self.write(*missed), newest)));
                }
                if self.writer(newest) == Some(at) {
                    continue;
                }
                if let Some(later) = self.all[newest.index()].own_next {
                    return Err(Anomaly::Read(bad(Kind::IntermediateRead, self.write(later), newest)));
                }
                let readers = &mut self.all[newest.index()].readers;
                readers.extend((readers.last() != Some(&(at as u32))).then_some(at as u32));
            }
        }
        // A list's longest read gives the order of its writes (section 4.3.2).
        for (key, (values, _)) in history.keys().zip(longest) {
            for (previous, value) in [history.initial(key)].iter().chain(values).zip(values) {
                self.link(*previous, *value);
            }
        }
        Ok(())
    }

    /// Checks one value of a read. `last_read` has the last read that contained each value.
    fn see(&mut self, read: Place, value: Value, last_read: &mut [Option<Place>]) -> Result<(), (Kind, Option<Place>)> {
        let write = self.write(value).ok_or((Kind::GarbageRead, None))?;
        if last_read[value.index()].replace(read) == Some(read) {
            return Err((Kind::DuplicateItem, None));
        }
        if self.history.transactions[write.0].ending == Ending::Aborted {
            return Err((Kind::AbortedRead, Some(write)));
        }
        if write.0 == read.0 && write > read {
            return Err((Kind::InternalRead, Some(write)));
        }
        if let Some(previous) = self.all[value.index()].own_previous
            && self.history.is_list(self.history.key_of(value))
            && last_read[previous.index()] != Some(read)
        {
            return Err((Kind::MissingItem, self.write(previous)));
        }
        self.has_committed[write.0] = true;
        Ok(())
    }

    /// Adds what holds from snapshot isolation upward: no other write comes between a transaction's steps on one key,
    /// so its write follows the value that it has read (section 5.2).
    pub fn isolate(&mut self) -> Result<(), Anomaly> {
        if let Some(read) = self.internal {
            return Err(Anomaly::Read(read));
        }
        let history = self.history;
        let mut updates = vec![None; self.all.len()];
        for at in Vec::from_iter(self.committed()) {
            let mut since_write = BTreeMap::<Key, Vec<Value>>::new();
            for step in &history.transactions[at].steps {
                let value = history.newest(step);
                let earlier = since_write.entry(history.key_of(value)).or_default();
                if matches!(step, Step::Write(..)) {
                    for previous in earlier.drain(..) {
                        self.link(previous, value);
                        let rival = updates[previous.index()].replace((at, value));
                        if let Some((other, its)) = rival.filter(|(other, _)| *other != at) {
                            let miss =
                                |from, to, new| Edge { from, to, dependency: Dependency::ReadWrite(previous, new) };
                            let cycle = vec![miss(other, at, value), miss(at, other, its)];
                            return Err(Anomaly::of_cycle(history, cycle, false));
                        }
                    }
                }
                earlier.push(value);
            }
        }
        Ok(())
    }
}
