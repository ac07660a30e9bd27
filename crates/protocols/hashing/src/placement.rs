//! The trait that all placements implement.

use alloc::vec::Vec;

use crate::Member;

/// Decides which members store a key, based on the key's hash.
pub trait Placement {
    /// The owner of the key with this hash.
    fn owner(&self, key: u64) -> Member;

    /// The members that store the key with this hash: first its [`owner`](Self::owner), then the members that get
    /// copies, in order. Dynamo calls this the preference list (section 4.3). Returns `count` distinct members, or all
    /// members if there are fewer.
    fn owners(&self, key: u64, count: usize) -> Vec<Member>;
}

/// The first `count` distinct members in `walk`, or fewer if it ends before.
pub(crate) fn distinct(walk: impl Iterator<Item = Member>, count: usize) -> Vec<Member> {
    let mut members = Vec::with_capacity(count);
    for member in walk {
        if members.len() == count {
            break;
        }
        if !members.contains(&member) {
            members.push(member);
        }
    }
    members
}
