//! `key mod n`: the simple method that consistent hashing improves on.

use alloc::vec::Vec;

use crate::{Member, Members, Placement};

/// The owner is the key's hash modulo the number of members. This is the simplest way to spread keys evenly.
///
/// If a new member joins n others at the end of the list, a key only keeps its owner if both remainders are equal.
/// That's true for 1/(n+1) of the keys. All others move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Modulo {
    members: Members,
}

impl Modulo {
    /// Creates a placement for these members.
    pub fn new(members: &Members) -> Self {
        Self { members: members.clone() }
    }

    fn place(&self, key: u64) -> usize {
        // The remainder is less than the number of members, so it fits in a `usize`.
        (key % self.members.len() as u64) as usize
    }
}

impl Placement for Modulo {
    fn owner(&self, key: u64) -> Member {
        self.members.at(self.place(key))
    }

    fn owners(&self, key: u64, count: usize) -> Vec<Member> {
        let (first, members) = (self.place(key), self.members.len());
        (0..count.min(members)).map(|offset| self.members.at((first + offset) % members)).collect()
    }
}
