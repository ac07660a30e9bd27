//! The keys, and the history of their changes.

use std::{collections::BTreeMap, fmt, sync::Arc};

use quorum_common::{
    coordination::SessionId,
    log::{self, Log},
};
use quorum_kernel::LabelText;
use serde::Serialize;

use super::txn::{Expected, Op, Revision, Txn, Word};

/// A key with its value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct KeyValue {
    #[serde(skip)]
    pub key: Word,
    pub value: Word,
    /// How often it was put since it was created.
    pub version: u64,
    pub create_revision: Revision,
    pub mod_revision: Revision,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lease: Option<SessionId>,
}

/// A put, or a delete if there's nothing `after` it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Event {
    pub revision: Revision,
    pub key: Word,
    pub after: Option<Arc<KeyValue>>,
}

/// `put x 1 @2`.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.after {
            Some(after) => write!(f, "put {} {} @{}", self.key, after.value, self.revision),
            None => write!(f, "delete {} @{}", self.key, self.revision),
        }
    }
}

quorum_kernel::serialize_as_text!(Event, "event");

/// Why a call did nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Error {
    Compacted = 0,
    FutureRevision = 1,
    LeaseNotFound = 2,
    DuplicateKey = 3,
}

/// What a transaction did.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Outcome {
    /// Whether its comparison was false, so that it took the `else` branch.
    pub took_else: bool,
    /// Whether it made a new revision.
    pub changed: bool,
    /// The result of each operation that reads.
    pub found: Vec<Option<Arc<KeyValue>>>,
}

/// A store with several versions of each key. Copies share their data.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Store {
    pub revision: Revision,
    /// The revision of the last compaction.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub compacted: Option<Revision>,
    pub keys: Arc<BTreeMap<Word, Arc<KeyValue>>>,
    #[serde(serialize_with = "log::newest")]
    history: Log<Event>,
}

impl Default for Store {
    fn default() -> Self {
        Self { revision: 1, compacted: None, keys: Arc::default(), history: Log::default() }
    }
}

impl Store {
    /// The changes from this revision on, as far as they weren't compacted.
    pub fn since(&self, revision: Revision) -> impl Iterator<Item = &Event> {
        self.history.after(self.history.last_where(|event| event.revision < revision))
    }

    pub fn is_compacted(&self, revision: Revision) -> bool {
        Some(revision) < self.compacted
    }

    /// Executes a transaction completely or not at all. Its changes share one revision.
    pub fn execute(&mut self, txn: &Txn, lease_exists: impl Fn(SessionId) -> bool) -> Result<Outcome, Error> {
        if txn.has_duplicate_key() {
            return Err(Error::DuplicateKey);
        }
        let took_else = txn.compare.as_ref().is_some_and(|(key, expected)| !self.has(key, expected));
        let ops = if took_else { &txn.otherwise } else { &txn.then };
        for op in ops {
            match *op {
                Op::Put { lease: Some(lease), .. } if !lease_exists(lease) => return Err(Error::LeaseNotFound),
                Op::Get { revision, .. } if revision > self.revision => return Err(Error::FutureRevision),
                Op::Get { revision, .. } if revision > 0 && self.is_compacted(revision) => {
                    return Err(Error::Compacted);
                }
                _ => {}
            }
        }
        let (next, mut found) = (self.revision + 1, Vec::new());
        for op in ops {
            match op {
                Op::Put { key, value, lease } => self.put(next, key, value, *lease),
                Op::Delete { key } => self.delete(next, key),
                Op::Get { key, revision: 0 } => found.push(self.keys.get(key).cloned()),
                Op::Get { key, revision } => {
                    found.push(self.last_change(key, *revision).and_then(|it| it.after.clone()))
                }
                Op::Oldest { prefix } => found.push(self.by_age(prefix).first().copied().cloned()),
                Op::Newest { prefix, before } => {
                    found.push(self.by_age(prefix).into_iter().rfind(|it| it.create_revision < *before).cloned());
                }
            }
        }
        Ok(Outcome { took_else, changed: self.revision == next, found })
    }

    /// The keys with this prefix, oldest first.
    pub fn by_age(&self, prefix: &str) -> Vec<&Arc<KeyValue>> {
        let mut found: Vec<_> = self.keys.values().filter(|it| it.key.starts_with(prefix)).collect();
        found.sort_by_key(|it| it.create_revision);
        found
    }

    /// Deletes a lease's keys in one revision.
    pub fn delete_leased(&mut self, lease: SessionId) -> Outcome {
        let next = self.revision + 1;
        for leased in self.keys.clone().values().filter(|it| it.lease == Some(lease)) {
            self.delete(next, &leased.key);
        }
        Outcome { changed: self.revision == next, ..Outcome::default() }
    }

    /// Discards everything that isn't needed to read or watch from this revision on. `drops_delete` is a bug: a delete at
    /// exactly this revision isn't needed for reading, but a watch still needs it (etcd's issue 18089).
    pub fn compact(&mut self, revision: Revision, drops_delete: bool) -> Result<Outcome, Error> {
        if Some(revision) <= self.compacted {
            return Err(Error::Compacted);
        }
        if revision > self.revision {
            return Err(Error::FutureRevision);
        }
        let is_read = |event: &Event| event.after.is_some() && self.last_change(&event.key, revision) == Some(event);
        let is_watched = |event: &Event| event.revision >= revision + u64::from(drops_delete);
        let mut kept = Log::default();
        self.history.iter().filter(|event| is_watched(event) || is_read(event)).for_each(|it| kept.push(it.clone()));
        (self.history, self.compacted) = (kept, Some(revision));
        let is_kept = |it: &Arc<KeyValue>| {
            self.last_change(&it.key, self.revision).is_some_and(|last| last.revision == it.mod_revision)
        };
        assert!(self.keys.values().all(is_kept), "a compaction keeps each key's current value");
        Ok(Outcome::default())
    }

    fn has(&self, key: &str, expected: &Expected) -> bool {
        let found = self.keys.get(key);
        match expected {
            Expected::Value(value) => found.is_some_and(|it| it.value == *value),
            Expected::Version(version) => found.map_or(0, |it| it.version) == *version,
            Expected::Create(revision) => found.map_or(0, |it| it.create_revision) == *revision,
            Expected::Mod(revision) => found.map_or(0, |it| it.mod_revision) == *revision,
        }
    }

    fn last_change(&self, key: &Word, at: Revision) -> Option<&Event> {
        self.history.iter().rfind(|event| event.revision <= at && event.key == *key)
    }

    fn put(&mut self, revision: Revision, key: &Word, value: &Word, lease: Option<SessionId>) {
        let is_first = self.keys.get(key).is_none_or(|it| it.mod_revision < revision);
        assert!(is_first, "a key is put at most once per revision");
        let (version, create_revision) =
            self.keys.get(key).map_or((1, revision), |it| (it.version + 1, it.create_revision));
        let (key, value) = (key.clone(), value.clone());
        let after =
            Arc::new(KeyValue { key: key.clone(), value, version, create_revision, mod_revision: revision, lease });
        Arc::make_mut(&mut self.keys).insert(key.clone(), after.clone());
        self.record(Event { revision, key, after: Some(after) });
    }

    /// Deleting a missing key isn't a change.
    fn delete(&mut self, revision: Revision, key: &Word) {
        if Arc::make_mut(&mut self.keys).remove(key).is_some() {
            self.record(Event { revision, key: key.clone(), after: None });
        }
    }

    fn record(&mut self, event: Event) {
        assert!((self.revision..=self.revision + 1).contains(&event.revision), "revisions rise one at a time");
        self.revision = event.revision;
        self.history.push(event);
    }
}
