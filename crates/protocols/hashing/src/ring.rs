//! The hash ring (Karger et al. 1997; Dynamo, sections 4.2 and 4.3).

use alloc::{vec, vec::Vec};

use crate::{Member, Members, Placement, hash::Purpose, placement::distinct};

const POINTS: Purpose = Purpose::new(1);

/// One of a member's points on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Point {
    /// Its place on the ring, which has 2³² places.
    pub at: u32,
    /// The member that it belongs to.
    pub member: Member,
    /// The number of the member's virtual node, from 0.
    pub token: u16,
}

/// Members and keys have places on a circle. A key belongs to the first point at or after its own place.
///
/// So a point owns the arc between the previous point and itself: the previous point's place isn't part of the arc, but
/// its own is. A new member takes a piece of an arc for each of its points, and nothing else changes. With one point
/// per member, shares are uneven: the longest of n arcs is about ln n times the mean. With `v` virtual nodes, a
/// member's share is the sum of `v` arcs, and its standard deviation is about 1/√v of the mean.
///
/// The circle has 2³² places, and a key's place is the upper half of its hash. With many points, two can have the same
/// place. The member with the lower number then owns it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    /// Sorted by place.
    points: Vec<Point>,
    /// For each of 2ᵏ equal parts of the circle, the index of the first point in or after it. There are about as many
    /// parts as points, so a lookup only has to check one or two points from there. This is faster than a binary
    /// search, in which every step is a cache miss.
    first_points: Vec<u32>,
    /// 32 − k: shifting a place by this many bits gives its part.
    shift: u32,
    /// How many members there are.
    members: usize,
}

impl Ring {
    /// Creates a ring with this many virtual nodes per member. 0 counts as 1.
    ///
    /// # Panics
    /// If there are 2³² points or more.
    pub fn new(members: &Members, virtual_nodes: u16) -> Self {
        let tokens = 0..virtual_nodes.max(1);
        let mut points: Vec<Point> =
            members.iter().flat_map(|member| tokens.clone().map(move |token| point(member, token))).collect();
        points.sort_unstable();
        let count = u32::try_from(points.len()).expect("fewer points than places");
        // Use at least two parts, because a `u32` can't be shifted by 32 bits.
        let shift = 32 - count.next_power_of_two().trailing_zeros().max(1);
        Self { first_points: first_points(&points, shift), points, shift, members: members.len() }
    }

    /// All points, sorted by place.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// The place of the key with this hash.
    pub fn place(key: u64) -> u32 {
        (key >> 32) as u32
    }

    /// The members of all points, starting at the key's place and going around once.
    pub(crate) fn walk(&self, key: u64) -> impl Iterator<Item = Member> {
        let (before, after) = self.points.split_at(self.find(Self::place(key)));
        after.iter().chain(before).map(|point| point.member)
    }

    /// The index of the point that owns this place.
    #[inline]
    fn find(&self, place: u32) -> usize {
        let mut at = self.first_points[(place >> self.shift) as usize] as usize;
        while self.points.get(at).is_some_and(|point| point.at < place) {
            at += 1;
        }
        // After the last point, the circle starts again.
        if at == self.points.len() { 0 } else { at }
    }
}

fn point(member: Member, token: u16) -> Point {
    Point { at: Ring::place(POINTS.hash(u64::from(member), u64::from(token))), member, token }
}

/// For each part of the circle, the index of the first point in or after it.
fn first_points(points: &[Point], shift: u32) -> Vec<u32> {
    let mut first_points = vec![0; 1 << (32 - shift)];
    let mut at = 0;
    for (part, first) in first_points.iter_mut().enumerate() {
        while points.get(at).is_some_and(|point| ((point.at >> shift) as usize) < part) {
            at += 1;
        }
        *first = u32::try_from(at).expect("fewer points than places");
    }
    first_points
}

impl Placement for Ring {
    #[inline]
    fn owner(&self, key: u64) -> Member {
        self.points[self.find(Self::place(key))].member
    }

    /// The distinct members of the next points. Further virtual nodes of the same member are skipped, so that copies
    /// are on different members (Dynamo, section 4.3).
    fn owners(&self, key: u64, count: usize) -> Vec<Member> {
        distinct(self.walk(key), count.min(self.members))
    }
}
