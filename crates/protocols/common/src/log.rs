//! Logs, and lists of their entries in messages.

use std::{ops::Deref, sync::Arc};

use quorum_kernel::{SharedVec, inspect};
use serde::{Serialize, Serializer};

/// A position in a log, counted from 1 as in the papers. 0 is the position before the first entry.
pub type Index = u64;

/// Entries in a message or a write. Copies share them, and an empty list needs no memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entries<T>(Option<Arc<[T]>>);

impl<T> Entries<T> {
    /// No entries.
    pub const NONE: Self = Self(None);
}

impl<T: Clone> Entries<T> {
    /// Removes the first `n` entries. This copies the others, unless `n` is 0.
    #[must_use]
    pub fn skip(self, n: usize) -> Self {
        if n == 0 { self } else { self[n..].iter().cloned().collect() }
    }
}

impl<T> Deref for Entries<T> {
    type Target = [T];
    fn deref(&self) -> &[T] {
        self.0.as_deref().unwrap_or_default()
    }
}

impl<T> From<T> for Entries<T> {
    fn from(entry: T) -> Self {
        Self(Some(Arc::from([entry])))
    }
}

impl<T> FromIterator<T> for Entries<T> {
    fn from_iter<I: IntoIterator<Item = T>>(entries: I) -> Self {
        let mut entries = entries.into_iter().peekable();
        Self(entries.peek().is_some().then(|| entries.collect()))
    }
}

impl<T: Serialize> Serialize for Entries<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

/// A log on disk, or the part of it that a property remembers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Log<T: Clone + Ord>(SharedVec<T>);

impl<T: Clone + Ord> Default for Log<T> {
    fn default() -> Self {
        Self(SharedVec::default())
    }
}

/// Writes only the eight newest entries with their positions, because the inspector shows what this writes.
impl<T: Clone + Ord + Serialize> Serialize for Log<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let before = self.last_index().saturating_sub(8);
        serializer.collect_map((before + 1..).zip(self.after(before)))
    }
}

/// Serializes only the newest entries, without positions: `#[serde(serialize_with = "newest")]`.
pub fn newest<T: Clone + Ord + Serialize, S: Serializer>(log: &Log<T>, serializer: S) -> Result<S::Ok, S::Error> {
    inspect::newest(&log.0, serializer)
}

/// Converts a number of entries. If it's too large for this machine, no log in memory is that long.
fn count(entries: Index) -> usize {
    usize::try_from(entries).unwrap_or(usize::MAX)
}

impl<T: Clone + Ord> Log<T> {
    /// The index of the last entry; 0 for an empty log.
    pub fn last_index(&self) -> Index {
        self.0.len() as Index
    }

    /// Whether the log has no entries.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The last entry.
    pub fn last(&self) -> Option<&T> {
        self.0.last()
    }

    /// The entry at `index`, or `None` if there isn't one.
    pub fn get(&self, index: Index) -> Option<&T> {
        self.0.get(count(index.checked_sub(1)?))
    }

    /// All entries in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.0.iter()
    }

    /// The entries after `index`.
    pub fn after(&self, index: Index) -> impl Iterator<Item = &T> {
        self.0.iter_from(count(index))
    }

    /// Adds an entry at the end.
    pub fn push(&mut self, entry: T) {
        self.0.push(entry);
    }

    /// Keeps the first `keep` entries, and replaces the rest with `entries`.
    pub fn replace(&mut self, keep: Index, entries: &[T]) {
        self.0.truncate(count(keep));
        entries.iter().for_each(|entry| self.0.push(entry.clone()));
    }

    /// The index of the last entry for which `is_early` is true, or 0 if there's none. It must not be true for any
    /// entry after one for which it's false, because this is a binary search.
    pub fn last_where(&self, is_early: impl Fn(&T) -> bool) -> Index {
        let (mut low, mut high) = (0, self.last_index());
        while low < high {
            let middle = low + (high - low).div_ceil(2);
            if self.get(middle).is_some_and(&is_early) { low = middle } else { high = middle - 1 }
        }
        low
    }
}
