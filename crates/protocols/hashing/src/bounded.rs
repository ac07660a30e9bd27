//! Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam 2018).

use alloc::{collections::BTreeMap, vec::Vec};

use crate::{Member, Members, Placement, Ring};

/// A [`Ring`] with a bound on how many keys a member owns. If a key's owner is full, the next member with room gets the
/// key.
///
/// The bound is (1 + ε) times the mean, rounded up, so there's always room for one more key. The smaller ε is, the more
/// keys move unnecessarily. The paper expects O(1/ε²) moves for each key that is added or removed (if ε is at most 1).
///
/// The price is that a key's owner depends on all other keys. Here, keys are placed in the order of the lower halves of
/// their hashes, and not in the order in which they were added. So two nodes that know the same keys always agree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bounded {
    ring: Ring,
    bound: u32,
    loads: BTreeMap<Member, u32>,
    placed: BTreeMap<u64, Member>,
}

impl Bounded {
    /// Places these keys, with ε in percent. 0 counts as 1.
    ///
    /// # Panics
    /// If there are 2³² keys or more.
    pub fn new(members: &Members, virtual_nodes: u16, percent: u16, keys: &[u64]) -> Self {
        let count = u32::try_from(keys.len()).expect("fewer keys than places");
        let mut keys = keys.to_vec();
        // The upper half of a hash is already the key's place on the ring, so sort by the lower half.
        keys.sort_unstable_by_key(|key| key.rotate_left(32));
        keys.dedup();
        let mut bounded = Self {
            ring: Ring::new(members, virtual_nodes),
            bound: bound(count, members.len(), percent.max(1)),
            loads: members.iter().map(|member| (member, 0)).collect(),
            placed: BTreeMap::new(),
        };
        for key in keys {
            let member = bounded.with_room(key);
            *bounded.loads.entry(member).or_default() += 1;
            bounded.placed.insert(key, member);
        }
        bounded
    }

    /// The maximum number of keys that a member can own.
    pub fn bound(&self) -> u32 {
        self.bound
    }

    /// The first member with room, starting at the key's place.
    fn with_room(&self, key: u64) -> Member {
        let room = |member: &Member| self.loads.get(member).is_some_and(|load| *load < self.bound);
        self.ring.walk(key).find(room).expect("the bound is above the mean, so somebody has room")
    }
}

/// The mean number of keys per member, plus this percentage, rounded up.
fn bound(keys: u32, members: usize, percent: u16) -> u32 {
    let most = u64::from(keys.max(1)) * (100 + u64::from(percent));
    u32::try_from(most.div_ceil(100 * members as u64)).unwrap_or(u32::MAX)
}

impl Placement for Bounded {
    /// The key's owner. For an unknown key, it's the member that would get the key next.
    fn owner(&self, key: u64) -> Member {
        self.placed.get(&key).copied().unwrap_or_else(|| self.with_room(key))
    }

    /// The owner, and then the other members as on the ring. (The bound only counts keys that a member owns, not
    /// copies.)
    fn owners(&self, key: u64, count: usize) -> Vec<Member> {
        let owner = self.owner(key);
        let others = self.ring.owners(key, self.loads.len());
        core::iter::once(owner).chain(others.into_iter().filter(|other| *other != owner)).take(count).collect()
    }
}
