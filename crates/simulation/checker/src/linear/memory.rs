//! What a search has already tried: sets of operations, and the states they led to.

use std::ops::Range;

use hashbrown::HashTable;

use crate::parts::summand;

/// A set of operations, which are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Set {
    words: Vec<u64>,
    /// The sum of the members' summands. It's updated with every change, so it never has to be computed.
    digest: u64,
    /// All words before these are full, and all after them are empty.
    mixed: Range<usize>,
}

impl Set {
    /// Creates an empty set for `capacity` operations.
    pub fn new(capacity: usize) -> Self {
        Self { words: vec![0; capacity.div_ceil(64)], digest: 0, mixed: 0..0 }
    }

    /// Adds an operation that isn't in the set.
    pub fn insert(&mut self, member: usize) {
        self.words[member / 64] |= 1 << (member % 64);
        self.digest = self.digest.wrapping_add(summand(0, member));
        self.mixed.end = self.mixed.end.max(member / 64 + 1);
        while self.words.get(self.mixed.start) == Some(&u64::MAX) {
            self.mixed.start += 1;
        }
    }

    /// Removes an operation that's in the set.
    pub fn remove(&mut self, member: usize) {
        self.words[member / 64] &= !(1 << (member % 64));
        self.digest = self.digest.wrapping_sub(summand(0, member));
        self.mixed.start = self.mixed.start.min(member / 64);
        while self.mixed.end > 0 && self.words[self.mixed.end - 1] == 0 {
            self.mixed.end -= 1;
        }
    }
}

/// A set of pairs. Each pair is a set of operations and a state.
#[derive(Debug, Default)]
pub struct Memory {
    /// All pairs, one after the other: each pair's digest, its state and where its mixed words start, and those words. In a
    /// long history, these are only a few of a set's words.
    pairs: Vec<u64>,
    /// Where each pair is in `pairs`, by its digest.
    places: HashTable<Range<u32>>,
}

impl Memory {
    /// Adds a pair. Returns `false` if it was already there.
    pub fn insert(&mut self, set: &Set, state: u32) -> bool {
        let digest = set.digest.wrapping_add(summand(set.digest, state as usize));
        let (head, words) =
            ([digest, u64::from(state) | (set.mixed.start as u64) << 32], &set.words[set.mixed.clone()]);
        let is_same =
            |at: &Range<u32>| self.pairs[at.start as usize..at.end as usize].strip_prefix(&head) == Some(words);
        if self.places.find(digest, is_same).is_some() {
            return false;
        }
        let start = self.pairs.len() as u32;
        self.pairs.extend(head);
        self.pairs.extend_from_slice(words);
        let end = u32::try_from(self.pairs.len()).expect("a search stops at 1 GB");
        self.places.insert_unique(digest, start..end, |at| self.pairs[at.start as usize]);
        true
    }

    /// The memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.pairs.len() * size_of::<u64>() + self.places.num_buckets() * (size_of::<Range<u32>>() + 1)
    }
}
