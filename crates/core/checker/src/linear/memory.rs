//! What a search has already tried: sets of operations, and the states they led to.

use std::ops::Range;

use crate::parts::summand;

/// A set of operations, which are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Set {
    words: Vec<u64>,
    /// What each operation adds to the digest.
    summands: Vec<u64>,
    /// The sum of the members' summands. It's updated with every change, so it never has to be computed.
    digest: u64,
    /// All words before these are full, and all after them are empty.
    mixed: Range<usize>,
}

impl Set {
    /// Creates an empty set for `capacity` operations.
    pub fn new(capacity: usize) -> Self {
        let summands = (0..capacity).map(|member| summand(0, member)).collect();
        Self { words: vec![0; capacity.div_ceil(64)], summands, digest: 0, mixed: 0..0 }
    }

    /// Adds an operation that isn't in the set.
    pub fn insert(&mut self, member: usize) {
        self.words[member / 64] |= 1 << (member % 64);
        self.digest = self.digest.wrapping_add(self.summands[member]);
        self.mixed.end = self.mixed.end.max(member / 64 + 1);
        while self.words.get(self.mixed.start) == Some(&u64::MAX) {
            self.mixed.start += 1;
        }
    }

    /// Removes an operation that's in the set.
    pub fn remove(&mut self, member: usize) {
        self.words[member / 64] &= !(1 << (member % 64));
        self.digest = self.digest.wrapping_sub(self.summands[member]);
        self.mixed.start = self.mixed.start.min(member / 64);
        while self.mixed.end > 0 && self.words[self.mixed.end - 1] == 0 {
            self.mixed.end -= 1;
        }
    }
}

/// A set of pairs. Each pair is a set of operations and a state.
#[derive(Debug)]
pub struct Memory {
    /// All pairs, one after the other: each pair's digest, its state and where its mixed words start, and those words. In a
    /// long history, these are only a few of a set's words.
    pairs: Vec<u64>,
    /// Where each pair starts in `pairs`, and then where the last one ends.
    starts: Vec<u32>,
    /// A hash table with open addressing. A slot contains the index of a pair plus 1, or 0 if it's empty.
    slots: Vec<u32>,
}

impl Memory {
    pub fn new() -> Self {
        Self { pairs: Vec::new(), starts: vec![0], slots: vec![0; 64] }
    }

    /// Adds a pair. Returns `false` if it was already there.
    pub fn insert(&mut self, set: &Set, state: u32) -> bool {
        let digest = set.digest.wrapping_add(summand(set.digest, state as usize));
        if (self.len() + 1) * 4 > self.slots.len() * 3 {
            self.grow();
        }
        let (head, words) = (u64::from(state) | (set.mixed.start as u64) << 32, &set.words[set.mixed.clone()]);
        let slot = self.slot(digest, |pair| pair[1] == head && pair[2..] == *words);
        if self.slots[slot] != 0 {
            return false;
        }
        self.slots[slot] = slot_value(self.len());
        self.pairs.extend([digest, head]);
        self.pairs.extend_from_slice(words);
        self.starts.push(u32::try_from(self.pairs.len()).expect("a search stops at 1 GB"));
        true
    }

    /// The memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.pairs.len() * size_of::<u64>() + (self.slots.len() + self.starts.len()) * size_of::<u32>()
    }

    fn len(&self) -> usize {
        self.starts.len() - 1
    }

    fn pair(&self, at: usize) -> &[u64] {
        &self.pairs[self.starts[at] as usize..self.starts[at + 1] as usize]
    }

    fn grow(&mut self) {
        self.slots = vec![0; self.slots.len() * 2];
        for at in 0..self.len() {
            let slot = self.slot(self.pair(at)[0], |_| false);
            self.slots[slot] = slot_value(at);
        }
    }

    /// Returns the slot of a pair, or the empty slot where it belongs.
    fn slot(&self, digest: u64, same: impl Fn(&[u64]) -> bool) -> usize {
        let mask = self.slots.len() - 1;
        let mut at = digest as usize & mask;
        while let Some(pair) = self.slots[at].checked_sub(1) {
            let pair = self.pair(pair as usize);
            if pair[0] == digest && same(pair) {
                break;
            }
            at = (at + 1) & mask;
        }
        at
    }
}

fn slot_value(at: usize) -> u32 {
    u32::try_from(at + 1).expect("four thousand million pairs do not fit into memory")
}
