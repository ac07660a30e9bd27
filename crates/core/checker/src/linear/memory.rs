//! What a search has already tried: sets of operations, and the states they led to.

use crate::parts::summand;

/// A set of operations, which are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Set {
    words: Vec<u64>,
    /// What each operation adds to the digest.
    summands: Vec<u64>,
    /// The sum of the members' summands. It's updated with every change, so it never has to be computed.
    digest: u64,
}

impl Set {
    /// Creates an empty set for `capacity` operations.
    pub fn new(capacity: usize) -> Self {
        let summands = (0..capacity).map(|member| summand(0, member)).collect();
        Self { words: vec![0; capacity.div_ceil(64)], summands, digest: 0 }
    }

    /// Adds an operation that isn't in the set.
    pub fn insert(&mut self, member: usize) {
        self.words[member / 64] |= 1 << (member % 64);
        self.digest = self.digest.wrapping_add(self.summands[member]);
    }

    /// Removes an operation that's in the set.
    pub fn remove(&mut self, member: usize) {
        self.words[member / 64] &= !(1 << (member % 64));
        self.digest = self.digest.wrapping_sub(self.summands[member]);
    }
}

/// A set of pairs. Each pair is a set of operations and a state.
#[derive(Debug)]
pub struct Memory {
    /// All pairs, one after the other: each pair's digest, its state, and the words of its set.
    pairs: Vec<u64>,
    /// The length of a pair in `pairs`.
    stride: usize,
    /// A hash table with open addressing. A slot contains the index of a pair plus 1, or 0 if it's empty.
    slots: Vec<u32>,
}

impl Memory {
    /// Creates an empty memory for sets with the same capacity as this one.
    pub fn new(set: &Set) -> Self {
        Self { pairs: Vec::new(), stride: 2 + set.words.len(), slots: vec![0; 64] }
    }

    /// Adds a pair. Returns `false` if it was already there.
    pub fn insert(&mut self, set: &Set, state: u32) -> bool {
        let digest = set.digest.wrapping_add(summand(set.digest, state as usize));
        if (self.len() + 1) * 4 > self.slots.len() * 3 {
            self.grow();
        }
        let slot = self.slot(digest, |pair| pair[1] == u64::from(state) && pair[2..] == set.words);
        if self.slots[slot] != 0 {
            return false;
        }
        self.slots[slot] = slot_value(self.len());
        self.pairs.extend([digest, state.into()]);
        self.pairs.extend_from_slice(&set.words);
        true
    }

    /// The memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.pairs.len() * size_of::<u64>() + self.slots.len() * size_of::<u32>()
    }

    fn len(&self) -> usize {
        self.pairs.len() / self.stride
    }

    fn grow(&mut self) {
        self.slots = vec![0; self.slots.len() * 2];
        for at in 0..self.len() {
            let slot = self.slot(self.pairs[at * self.stride], |_| false);
            self.slots[slot] = slot_value(at);
        }
    }

    /// Returns the slot of a pair, or the empty slot where it belongs.
    fn slot(&self, digest: u64, same: impl Fn(&[u64]) -> bool) -> usize {
        let mask = self.slots.len() - 1;
        let mut at = digest as usize & mask;
        while let Some(pair) = self.slots[at].checked_sub(1) {
            let pair = &self.pairs[pair as usize * self.stride..][..self.stride];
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
