//! A set of fingerprints. It's split into shards that grow separately, so that growing one moves few entries.

/// The number of bits of a fingerprint that choose its shard.
const SHARD_BITS: u32 = 6;
/// The initial number of slots of a shard.
const INITIAL_SLOTS: usize = 64;

/// A set of 64-bit fingerprints.
#[derive(Debug)]
pub struct Table {
    shards: Vec<Shard>,
}

#[derive(Clone, Debug)]
struct Shard {
    /// A hash table with open addressing. 0 is an empty slot.
    slots: Vec<u64>,
    len: usize,
}

impl Default for Table {
    fn default() -> Self {
        Self { shards: vec![Shard { slots: vec![0; INITIAL_SLOTS], len: 0 }; 1 << SHARD_BITS] }
    }
}

/// Returns the value that's stored for a fingerprint. 0 means an empty slot, so the fingerprints 0 and 1 count as the
/// same.
fn stored(fingerprint: u64) -> u64 {
    fingerprint.max(1)
}

impl Table {
    fn shard(fingerprint: u64) -> usize {
        (fingerprint >> (u64::BITS - SHARD_BITS)) as usize
    }

    /// Whether the set contains a fingerprint.
    pub fn contains(&self, fingerprint: u64) -> bool {
        let fingerprint = stored(fingerprint);
        self.shards[Self::shard(fingerprint)].find(fingerprint).is_ok()
    }

    /// Adds a fingerprint. Returns `false` if it was already there.
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        let fingerprint = stored(fingerprint);
        self.shards[Self::shard(fingerprint)].insert(fingerprint)
    }

    /// The memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.shards.iter().map(|shard| shard.slots.len() * size_of::<u64>()).sum()
    }
}

impl Shard {
    /// Returns the slot of a fingerprint, or as an error the empty slot where it belongs.
    fn find(&self, fingerprint: u64) -> Result<usize, usize> {
        let mask = self.slots.len() - 1;
        let mut at = fingerprint as usize & mask;
        loop {
            match self.slots[at] {
                0 => return Err(at),
                other if other == fingerprint => return Ok(at),
                _ => at = (at + 1) & mask,
            }
        }
    }

    fn insert(&mut self, fingerprint: u64) -> bool {
        let Err(at) = self.find(fingerprint) else { return false };
        self.slots[at] = fingerprint;
        self.len += 1;
        // Beyond three quarters, runs of full slots get long and lookups get slow.
        if self.len * 4 > self.slots.len() * 3 {
            let bigger = vec![0; self.slots.len() * 2];
            for moved in core::mem::replace(&mut self.slots, bigger).into_iter().filter(|slot| *slot != 0) {
                if let Err(at) = self.find(moved) {
                    self.slots[at] = moved;
                }
            }
        }
        true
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
