//! A vector that shares memory with its clones.

use core::fmt;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// How many items a chunk holds. A clone copies one pointer per chunk, and the first push after that copies one chunk.
const CHUNK: usize = 64;

/// A vector that shares its memory with its clones, for logs and histories. A clone copies one pointer per 64 items.
/// Pushing and truncating work in place.
#[derive(Clone)]
pub struct SharedVec<T> {
    /// All chunks except the last are full.
    chunks: Vec<Arc<Vec<T>>>,
}

impl<T> Default for SharedVec<T> {
    fn default() -> Self {
        Self { chunks: Vec::new() }
    }
}

impl<T: Clone> SharedVec<T> {
    /// How many items it holds.
    pub fn len(&self) -> usize {
        self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * CHUNK + last.len())
    }

    /// Whether it holds nothing.
    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    /// The item at `index`, counted from 0.
    pub fn get(&self, index: usize) -> Option<&T> {
        self.chunks.get(index / CHUNK)?.get(index % CHUNK)
    }

    /// The last item.
    pub fn last(&self) -> Option<&T> {
        self.chunks.last()?.last()
    }

    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        match self.chunks.last_mut() {
            Some(last) if last.len() < CHUNK => Arc::make_mut(last).push(item),
            _ => self.chunks.push(Arc::new(vec![item])),
        }
    }

    /// Keeps the first `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        self.chunks.truncate(len.div_ceil(CHUNK));
        if let (Some(last), rest @ 1..) = (self.chunks.last_mut(), len % CHUNK) {
            Arc::make_mut(last).truncate(rest);
        }
    }

    /// All items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// The items from `start` on.
    pub fn iter_from(&self, start: usize) -> impl Iterator<Item = &T> {
        let chunks = self.chunks.get(start / CHUNK..).unwrap_or_default();
        let (first, rest) = chunks.split_first().map_or((&[][..], chunks), |(first, rest)| (first.as_slice(), rest));
        // Slice the first chunk, because `skip` would visit every item before `start`.
        let first = first.get(start % CHUNK..).unwrap_or_default();
        first.iter().chain(rest.iter().flat_map(|chunk| chunk.iter()))
    }
}

impl<T: Clone> FromIterator<T> for SharedVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut list = Self::default();
        items.into_iter().for_each(|item| list.push(item));
        list
    }
}

impl<T: Clone + PartialEq> PartialEq for SharedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.chunks.len() == other.chunks.len()
            && self.chunks.iter().zip(&other.chunks).all(|(a, b)| Arc::ptr_eq(a, b) || a == b)
    }
}

impl<T: Clone + Eq> Eq for SharedVec<T> {}

impl<T: Clone + Ord> PartialOrd for SharedVec<T> {
    fn partial_cmp(&self, other: &Self) -> Option<core::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl<T: Clone + Ord> Ord for SharedVec<T> {
    fn cmp(&self, other: &Self) -> core::cmp::Ordering {
        self.iter().cmp(other.iter())
    }
}

impl<T: Clone + core::hash::Hash> core::hash::Hash for SharedVec<T> {
    fn hash<H: core::hash::Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<T: Clone + fmt::Debug> fmt::Debug for SharedVec<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<T: Clone + Serialize> Serialize for SharedVec<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn clones_share_chunks_that_were_full_when_cloned() {
        let mut list: SharedVec<usize> = (0..200).collect();
        let clone = list.clone();
        (0..200).for_each(|i| list.push(i));
        let shared: Vec<_> = list.chunks.iter().zip(&clone.chunks).map(|(a, b)| Arc::ptr_eq(a, b)).collect();
        assert_eq!(shared, [true, true, true, false]);
        assert_eq!((list.len(), clone.len()), (400, 200));
    }

    #[test]
    fn equality_hash_and_json_only_depend_on_the_items() {
        let long = |last: u32| (0..100).chain([last]).collect::<SharedVec<_>>();
        let mut cut = long(7);
        cut.push(1);
        cut.truncate(101);
        assert_eq!((&cut, crate::digest(&cut)), (&long(7), crate::digest(&long(7))));
        assert!(long(7) < long(8) && long(8).iter().eq(long(8).iter_from(0)));
        assert_ne!(crate::digest(&long(7)), crate::digest(&long(8)));
        assert_eq!(serde_json::to_string(&(1..=3).collect::<SharedVec<u8>>()).ok(), Some("[1,2,3]".to_owned()));
    }

    proptest! {
        #[test]
        fn behaves_like_a_vec_and_clones_never_change(
            steps in prop::collection::vec((any::<bool>(), 0_usize..200), 0..60)
        ) {
            let (mut list, mut model) = (SharedVec::default(), Vec::new());
            let mut clones = Vec::new();
            for (grow, n) in steps {
                clones.push((list.clone(), model.clone()));
                if grow {
                    (0..n).for_each(|i| { list.push(i); model.push(i); });
                } else {
                    list.truncate(n);
                    model.truncate(n);
                }
                prop_assert_eq!(list.len(), model.len());
                prop_assert_eq!(list.last(), model.last());
                prop_assert!(list.iter().eq(model.iter()));
                let start = n.min(model.len());
                prop_assert!(list.iter_from(start).eq(model[start..].iter()));
                prop_assert_eq!(&list, &model.iter().copied().collect::<SharedVec<_>>());
            }
            for (list, model) in clones {
                prop_assert!(list.iter().eq(model.iter()));
            }
        }
    }
}
