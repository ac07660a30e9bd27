//! Interns the parts that many states share: each part is stored once and has a number.

use core::hash::{Hash, Hasher};

use hashbrown::HashTable;
use rapidhash::inner::RapidHasher;

/// Returns a part's digest. Digests are fast to compute and are only compared within one search, so don't store them.
pub fn digest(part: &impl Hash) -> u64 {
    // With a final mix, without a buffer for small numbers, and with compact code. The buffer costs more than it saves
    // for values with many enums.
    let mut hasher = RapidHasher::<true, false, true>::default_const();
    part.hash(&mut hasher);
    hasher.finish()
}

/// Returns what a part adds to the fingerprint of a state, given the part's digest and its place in the state's row. A
/// fingerprint is the sum over all places, so a search only has to add the difference when a part changes.
pub fn summand(digest: u64, place: usize) -> u64 {
    // A finalizer (Stafford's mix 13). Without it, sums of similar digests could cancel out.
    let mut x = digest ^ (place as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

/// Parts with their numbers.
#[derive(Debug)]
pub struct Parts<T> {
    parts: Vec<T>,
    /// The digests of all parts. Each part has `views` digests: first its own, then one for each way to rename nodes.
    digests: Vec<u64>,
    views: usize,
    /// The parts' numbers, by their first digests.
    numbers: HashTable<u32>,
}

impl<T> Parts<T> {
    /// Creates an empty collection whose parts have `views` digests each.
    pub fn new(views: usize) -> Self {
        Self { parts: Vec::new(), digests: Vec::new(), views, numbers: HashTable::new() }
    }

    pub fn get(&self, number: u32) -> &T {
        &self.parts[number as usize]
    }

    /// Returns a part's digests, its own first.
    pub fn digests(&self, number: u32) -> &[u64] {
        &self.digests[number as usize * self.views..][..self.views]
    }

    /// Returns a part's number, or `None` if the part is new. `digest` has to be the part's own digest.
    ///
    /// # Panics
    /// If another part has the same digest. With a million parts, that happens once in thirty million searches, and
    /// continuing would give wrong results.
    pub fn find(&self, digest: u64, is_equal: impl FnOnce(&T) -> bool) -> Option<u32> {
        let number = *self.numbers.find(digest, |number| self.digests(*number)[0] == digest)?;
        assert!(is_equal(self.get(number)), "two parts have the digest {digest:016x}");
        Some(number)
    }

    /// Adds a part that [`Parts::find`] doesn't know, and returns its number.
    pub fn add(&mut self, part: T, digests: &[u64]) -> u32 {
        let number =
            u32::try_from(self.parts.len()).expect("fewer parts than states, and these are counted in 32 bits");
        self.parts.push(part);
        self.digests.extend_from_slice(digests);
        self.numbers.insert_unique(digests[0], number, |number| self.digests[*number as usize * self.views]);
        number
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_keep_their_numbers_when_more_are_added() {
        let mut parts = Parts::new(2);
        let digests = |n: u32| [digest(&n), u64::from(n)];
        for n in 0..1_000 {
            assert_eq!(parts.find(digests(n)[0], |other| *other == n), None);
            assert_eq!(parts.add(n, &digests(n)), n);
        }
        for n in 0..1_000 {
            let found = parts.find(digests(n)[0], |other| *other == n);
            assert_eq!((found, *parts.get(n), parts.digests(n)), (Some(n), n, &digests(n)[..]));
        }
    }
}
