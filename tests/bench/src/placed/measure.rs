//! Measures one placement, ours or another crate's.

use core::hint::black_box;

use quorum_hashing::{Maglev, Member, key};

use crate::clock;

pub const VIRTUAL_NODES: u16 = 160;
/// How many times each placement is timed. The fastest round counts, because it had the least interference.
const ROUNDS: usize = 5;

/// The names of the placements that are used in comparisons.
pub const RING: &str = "ring, 160 virtual nodes";
pub const JUMP: &str = "jump";
pub const MAGLEV: &str = "Maglev";
pub const MODULO: &str = "key mod n";

/// The results for one placement.
pub struct PlacementStats {
    pub name: &'static str,
    /// Lookups per second, including the time to hash the key.
    pub per_second: f64,
    /// The standard deviation of the loads, divided by their mean.
    pub deviation: f64,
    /// The largest load, divided by the mean.
    pub max_load: f64,
    /// The fraction of keys that moved when one member joined.
    pub moved: f64,
}

pub fn hash(number: u64) -> u64 {
    key(&number.to_le_bytes())
}

/// The size of a Maglev table for `members + 1` members. It's the size from the paper, if that's large enough. (The
/// `maglev` crate keeps a preference list of this length for every member, so the size can't be much larger.)
pub fn table_size(members: u16) -> u32 {
    if members < 500 { Maglev::PLACES } else { 100_003 }
}

pub fn measure<P>(
    name: &'static str,
    members: u16,
    numbers: &[u64],
    make: impl Fn(u16) -> P,
    owner: impl Fn(&P, u64) -> Member,
) -> PlacementStats {
    let (placement, larger) = (make(members), make(members + 1));
    let round = |_| {
        let start = clock::now();
        let sum: u64 = numbers.iter().map(|number| u64::from(owner(&placement, *number))).sum();
        black_box(sum);
        clock::now() - start
    };
    let seconds = (0..ROUNDS).map(round).fold(f64::INFINITY, f64::min);
    let mut loads = vec![0_u32; usize::from(members)];
    let mut moved = 0_u32;
    for number in numbers {
        let before = owner(&placement, *number);
        loads[usize::from(before)] += 1;
        moved += u32::from(owner(&larger, *number) != before);
    }
    let keys = numbers.len() as f64;
    let relative: Vec<f64> = loads.iter().map(|load| f64::from(*load) * f64::from(members) / keys).collect();
    let variance = relative.iter().map(|load| (load - 1.0).powi(2)).sum::<f64>() / f64::from(members);
    PlacementStats {
        name,
        per_second: keys / seconds,
        deviation: variance.sqrt(),
        max_load: relative.into_iter().fold(0.0, f64::max),
        moved: f64::from(moved) / keys,
    }
}
