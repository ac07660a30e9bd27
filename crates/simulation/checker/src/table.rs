//! A set of fingerprints. It's split into shards that grow separately, so that growing one moves few entries.

use hashbrown::HashTable;

const SHARDS: usize = 64;

/// A set of 64-bit fingerprints.
#[derive(Debug)]
pub struct Table(Vec<HashTable<u64>>);

impl Default for Table {
    fn default() -> Self {
        Self((0..SHARDS).map(|_| HashTable::with_capacity(32)).collect())
    }
}

impl Table {
    /// Uses bits that a shard doesn't look at.
    fn shard(fingerprint: u64) -> usize {
        (fingerprint >> 40) as usize % SHARDS
    }

    /// Whether the set contains a fingerprint.
    pub fn contains(&self, fingerprint: u64) -> bool {
        self.0[Self::shard(fingerprint)].find(fingerprint, |other| *other == fingerprint).is_some()
    }

    /// Adds a fingerprint. Returns `false` if it was already there.
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        let is_new = !self.contains(fingerprint);
        if is_new {
            self.0[Self::shard(fingerprint)].insert_unique(fingerprint, fingerprint, |other| *other);
        }
        is_new
    }

    /// The memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.0.iter().map(|shard| shard.num_buckets() * (size_of::<u64>() + 1)).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns numbers that are spread over all bits, like fingerprints.
    fn spread(n: u64) -> u64 {
        n.wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(23).wrapping_mul(0xff51_afd7_ed55_8ccd)
    }

    #[test]
    fn contains_what_was_inserted_and_nothing_else() {
        let mut table = Table::default();
        for n in 0..100_000 {
            assert!(table.insert(spread(n)), "{n} is new");
        }
        for n in 0..100_000 {
            assert!(table.contains(spread(n)) && !table.insert(spread(n)), "{n} is already in the table");
        }
        assert!((100_000..200_000).all(|n| !table.contains(spread(n))));
        assert!(table.bytes() < 100_000 * 22, "{} bytes", table.bytes());
    }

    #[test]
    fn accepts_every_fingerprint_even_zero() {
        let mut table = Table::default();
        assert!(!table.contains(0));
        assert!(table.insert(0) && !table.insert(0) && table.contains(0));
        assert!(table.insert(u64::MAX) && table.contains(u64::MAX));
    }
}
