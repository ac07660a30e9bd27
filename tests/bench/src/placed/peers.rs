//! Other crates that our placements are compared with.

use std::hash::{BuildHasher, Hasher};

use hashring::HashRing;
use maglev::{ConsistentHasher, Maglev};
use quorum_hashing::Member;

use super::measure::{JUMP, MAGLEV, PlacementStats, RING, VIRTUAL_NODES, hash, measure, table_size};

/// Measures each crate with this many members. Each result comes with the name of our corresponding placement.
pub fn peers(members: u16, numbers: &[u64]) -> Vec<(&'static str, PlacementStats)> {
    let ring = |count| batch(HashRing::new(), count);
    let same = |count| batch(HashRing::with_hasher(SameHash), count);
    let table = |count| Maglev::with_capacity(0..count, table_size(members) as usize);
    let member = |point: Option<&(Member, u16)>| point.expect("the ring isn't empty").0;
    let table_of = |table: &Maglev<Member>, number| *table.get(&number).expect("the table isn't empty");
    let bucket = |count: &usize, number| {
        Member::try_from(jump_consistent_hash::hash(hash(number), *count)).expect("a bucket is a member's index")
    };
    vec![
        (RING, measure("crate hashring", members, numbers, ring, |ring, number| member(ring.get(&number)))),
        (
            RING,
            measure("crate hashring, with our hash", members, numbers, same, |ring, number| member(ring.get(&number))),
        ),
        (MAGLEV, measure("crate maglev", members, numbers, table, table_of)),
        (JUMP, measure("crate jump-consistent-hash, with our hash", members, numbers, usize::from, bucket)),
    ]
}

fn batch<S: BuildHasher>(mut ring: HashRing<(Member, u16), S>, members: u16) -> HashRing<(Member, u16), S> {
    ring.batch_add((0..members).flat_map(|member| (0..VIRTUAL_NODES).map(move |token| (member, token))).collect());
    ring
}

/// Uses the same hash function as our placements, so that the rest of a lookup can be compared.
#[derive(Default)]
struct SameHash;

impl BuildHasher for SameHash {
    type Hasher = Same;

    fn build_hasher(&self) -> Same {
        Same(0)
    }
}

struct Same(u64);

impl Hasher for Same {
    /// Gets either a key's number, or a point's two numbers in two calls.
    fn write(&mut self, bytes: &[u8]) {
        self.0 = self.0.rotate_left(1) ^ quorum_hashing::key(bytes);
    }

    fn finish(&self) -> u64 {
        self.0
    }
}
