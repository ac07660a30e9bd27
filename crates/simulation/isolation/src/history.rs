//! Transactions as their clients saw them. Keys and values are numbered, because a history can have millions.

use std::{collections::BTreeMap, sync::Arc};

/// A key of a [`History`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key(u32);

/// A value of one register, or an item of one list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Value(u32);

impl Key {
    pub(crate) fn index(self) -> usize {
        self.0 as usize
    }
}

impl Value {
    pub(crate) fn index(self) -> usize {
        self.0 as usize
    }
}

/// A read or a write of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Reads all items of a list, or a register's value if it has one.
    Read(Key, Box<[Value]>),
    /// Appends to a list, or replaces a register's value.
    Write(Key, Value),
}

/// How a transaction ended, as far as its client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It committed, and the client learned that at this time.
    Committed(u64),
    /// It had no effect.
    Aborted,
    /// It can commit at any later time, or never.
    Unknown,
}

/// Two transactions write the same value to a key. They can be the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RepeatedWrite(pub usize, pub usize);

/// One transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// The position of its first event in the file. Times are such positions too.
    pub position: u64,
    /// The client that ran it.
    pub client: Arc<str>,
    /// When it began, if that's known.
    pub call: Option<u64>,
    /// How it ended.
    pub ending: Ending,
    /// What it did, in order. Unless it committed, its reads are left out.
    pub steps: Vec<Step>,
}

impl Transaction {
    /// When its client learned that it had committed.
    pub fn end(&self) -> Option<u64> {
        if let Ending::Committed(end) = self.ending { Some(end) } else { None }
    }

    /// The latest time at which it can have begun.
    pub(crate) fn start(&self) -> u64 {
        self.call.or(self.end()).unwrap_or(self.position)
    }

    /// Where it is in the file: `events[3]`.
    pub fn place(&self) -> String {
        format!("events[{}]", self.position)
    }
}

#[derive(Debug, PartialEq, Eq)]
struct KeyEntry {
    name: Arc<str>,
    is_list: bool,
    initial: Value,
    values: BTreeMap<Arc<str>, Value>,
}

/// Transactions, with the names of their keys and values. A key is empty at first.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The transactions.
    pub transactions: Vec<Transaction>,
    by_name: BTreeMap<Arc<str>, Key>,
    keys: Vec<KeyEntry>,
    values: Vec<(Key, Arc<str>)>,
}

impl History {
    /// The key with this name. A new one is a register.
    pub fn key(&mut self, name: Arc<str>) -> Key {
        *self.by_name.entry(name.clone()).or_insert_with(|| {
            let (key, initial) = (Key(self.keys.len() as u32), Value(self.values.len() as u32));
            self.keys.push(KeyEntry { name, is_list: false, initial, values: BTreeMap::new() });
            self.values.push((key, "nil".into()));
            key
        })
    }

    /// A key's value with this name.
    pub fn value(&mut self, key: Key, name: Arc<str>) -> Value {
        *self.keys[key.index()].values.entry(name.clone()).or_insert_with(|| {
            self.values.push((key, name));
            Value(self.values.len() as u32 - 1)
        })
    }

    /// Makes a key a list, so that its writes append.
    pub fn make_list(&mut self, key: Key) {
        self.keys[key.index()].is_list = true;
    }

    /// Whether a key is a list.
    pub fn is_list(&self, key: Key) -> bool {
        self.keys[key.index()].is_list
    }

    /// The key that a value belongs to.
    pub fn key_of(&self, value: Value) -> Key {
        self.values[value.index()].0
    }

    /// A key's name.
    pub fn key_name(&self, key: Key) -> &Arc<str> {
        &self.keys[key.index()].name
    }

    /// A value's name.
    pub fn value_name(&self, value: Value) -> &Arc<str> {
        &self.values[value.index()].1
    }

    /// How many transactions are known to have committed.
    pub fn committed(&self) -> usize {
        self.transactions.iter().filter_map(Transaction::end).count()
    }

    /// The value that a step writes, or the newest one that it reads.
    pub(crate) fn newest(&self, step: &Step) -> Value {
        match step {
            Step::Read(key, values) => values.last().copied().unwrap_or(self.initial(*key)),
            Step::Write(_, value) => *value,
        }
    }

    /// The value that represents an empty key.
    pub(crate) fn initial(&self, key: Key) -> Value {
        self.keys[key.index()].initial
    }

    pub(crate) fn keys(&self) -> impl ExactSizeIterator<Item = Key> + use<> {
        (0..self.keys.len() as u32).map(Key)
    }

    pub(crate) fn values(&self) -> impl ExactSizeIterator<Item = Value> + use<> {
        (0..self.values.len() as u32).map(Value)
    }
}
