//! Rendezvous hashing, or highest random weight (Thaler and Ravishankar 1998).

use alloc::vec::Vec;
use core::cmp::Reverse;

use crate::{Member, Members, Placement, hash::Purpose};

const WEIGHTS: Purpose = Purpose::new(2);

/// Each member has a pseudorandom weight for each key. The member with the highest weight owns the key.
///
/// When a member joins or leaves, the others' weights stay the same, so only the keys that it owns move. Keys are
/// spread as evenly as by random draws, without virtual nodes, and only the members' names are stored. The price is
/// that each lookup computes a weight for every member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rendezvous {
    members: Members,
}

impl Rendezvous {
    /// Creates a placement for these members.
    pub fn new(members: &Members) -> Self {
        Self { members: members.clone() }
    }

    /// The members with their weights. If two weights are equal, the members' numbers decide.
    fn weights(&self, key: u64) -> impl Iterator<Item = (u64, Member)> {
        self.members.iter().map(move |member| (WEIGHTS.hash(key, u64::from(member)), member))
    }
}

impl Placement for Rendezvous {
    fn owner(&self, key: u64) -> Member {
        let (_, member) = self.weights(key).max().expect("there is always one");
        member
    }

    fn owners(&self, key: u64, count: usize) -> Vec<Member> {
        let mut weights: Vec<_> = self.weights(key).map(Reverse).collect();
        weights.sort_unstable();
        weights.into_iter().take(count).map(|Reverse((_, member))| member).collect()
    }
}
