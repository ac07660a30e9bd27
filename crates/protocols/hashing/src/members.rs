//! The members of a cluster.

use alloc::{collections::BTreeSet, vec::Vec};

/// A member of a cluster, by number.
pub type Member = u16;

/// The members of a cluster, in ascending order and without duplicates. There's always at least one, so every key has
/// an owner.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Members(Vec<Member>);

impl Members {
    /// These members, in any order; `None` if there are none.
    pub fn new(members: impl IntoIterator<Item = Member>) -> Option<Self> {
        let members: BTreeSet<Member> = members.into_iter().collect();
        (!members.is_empty()).then(|| Self(members.into_iter().collect()))
    }

    /// Adds a member.
    #[must_use]
    pub fn with(&self, member: Member) -> Self {
        Self::new(self.iter().chain([member])).expect("one more than none is one")
    }

    /// Removes a member. `None` if there would be no members left.
    #[must_use]
    pub fn without(&self, member: Member) -> Option<Self> {
        Self::new(self.iter().filter(|other| *other != member))
    }

    /// The number of members, which is at least 1.
    #[expect(clippy::len_without_is_empty, reason = "there is always one")]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// All members, in ascending order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = Member> + ExactSizeIterator {
        self.0.iter().copied()
    }

    /// The member at this index.
    pub(crate) fn at(&self, index: usize) -> Member {
        self.0[index]
    }
}
