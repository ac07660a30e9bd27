//! Benchmarks for key placement: lookups per second, load balance, and how many keys move when a member joins. The
//! `placements` feature adds other crates for comparison.

mod measure;
#[cfg(feature = "placements")]
mod peers;
mod theory;

use core::num::NonZero;

use quorum_hashing::{Bounded, Jump, Maglev, Member, Members, Modulo, Placement, Rendezvous, Ring};

use crate::table::{self, Relation, Row, Section, number};
use measure::{JUMP, MAGLEV, MODULO, PlacementStats, RING, VIRTUAL_NODES, hash, measure, table_size};

/// How many keys are looked up.
const KEYS: u64 = 1_000_000;
/// The cluster sizes to measure.
const SIZES: [u16; 3] = [10, 100, 1_000];
/// How far a load can exceed the mean on the bounded ring, in percent.
const BOUND: u16 = 10;
/// Runs the placement benchmarks and prints the results.
pub fn print() {
    let numbers: Vec<u64> = (0..KEYS).collect();
    for members in SIZES {
        let ours = measure_all(members, &numbers);
        let peers = peers(members, &numbers);
        println!("\nPlacement of a million keys on {members} members, native, one thread");
        println!("  {:42}{:>14}{:>12}{:>10}{:>10}", "", "lookups/s", "deviation", "max/mean", "moved");
        for PlacementStats { name, per_second, deviation, max_load, moved } in
            ours.iter().chain(peers.iter().map(|(_, peer)| peer))
        {
            println!("  {name:42}{:>14}{deviation:>12.4}{max_load:>10.3}{moved:>10.5}", number(*per_second));
        }
        print!("{}", table::print(&[against_theory(members, &ours), against_peers(members, &ours, &peers)]));
    }
}

/// Measures all of our placements with this many members.
fn measure_all(members: u16, numbers: &[u64]) -> Vec<PlacementStats> {
    let hashes: Vec<u64> = numbers.iter().map(|number| hash(*number)).collect();
    let few = &numbers[..numbers.len() / 10];
    let named = |count: u16| Members::new(0..count).expect("at least one member");
    let jump = |count: u16| Jump::new(NonZero::new(count).expect("at least one bucket"));
    let table =
        |count: u16| Maglev::new(&named(count), table_size(members)).expect("the table size is a large enough prime");
    let bounded = |count: u16| Bounded::new(&named(count), VIRTUAL_NODES, BOUND, &hashes);
    vec![
        measure(RING, members, numbers, |count| Ring::new(&named(count), VIRTUAL_NODES), owner),
        measure(MODULO, members, numbers, |count| Modulo::new(&named(count)), owner),
        // Rendezvous hashing scores every member for each key, so it's slow. A tenth of the keys is enough.
        measure("rendezvous (100,000 keys)", members, few, |count| Rendezvous::new(&named(count)), owner),
        measure(JUMP, members, numbers, jump, owner),
        measure(MAGLEV, members, numbers, table, owner),
        measure("ring, loads at most 1.1 times the mean", members, numbers, bounded, owner),
    ]
}

/// Without the `placements` feature, there are no other crates to compare with.
#[cfg(not(feature = "placements"))]
fn peers(_: u16, _: &[u64]) -> Vec<(&'static str, PlacementStats)> {
    Vec::new()
}

#[cfg(feature = "placements")]
use peers::peers;

fn owner(placement: &impl Placement, number: u64) -> Member {
    placement.owner(hash(number))
}

fn named<'a>(all: &'a [PlacementStats], name: &str) -> &'a PlacementStats {
    all.iter().find(|stats| stats.name == name).expect("it was measured")
}

fn against_theory(members: u16, all: &[PlacementStats]) -> Section {
    let (ring, jump, modulo) = (named(all, RING), named(all, JUMP), named(all, MODULO));
    let (of_ring, of_draws) = (theory::ring(members), theory::draws(members));
    let share = 1.0 / f64::from(members + 1);
    let about = |label, target: f64, by, measured| Row {
        relation: Relation::About(by),
        ..Row::at_most(label, "of the mean", target, measured)
    };
    let of_keys = |row| Row { unit: "of all keys", ..row };
    let by = theory::tolerance(members);
    // A new member's share is a single sample of the load distribution, so allow three standard deviations.
    let one = |deviation: f64| 3.0 * deviation;
    let rows = vec![
        about("ring: standard deviation of the loads", of_ring.deviation, by, ring.deviation),
        about("ring: largest load", of_ring.max_load, 1.5 * of_ring.deviation, ring.max_load),
        about("jump: standard deviation of the loads", of_draws.deviation, by, jump.deviation),
        of_keys(about("ring: keys moved by a join, 1/(n+1)", share, one(of_ring.deviation), ring.moved)),
        of_keys(about("jump: keys moved by a join, 1/(n+1)", share, one(of_draws.deviation), jump.moved)),
        of_keys(about("key mod n: keys moved by a join, n/(n+1)", 1.0 - share, 0.01, modulo.moved)),
    ];
    Section { title: format!("Compared with theory, {members} members; targets: within 3 standard deviations"), rows }
}

fn against_peers(members: u16, all: &[PlacementStats], peers: &[(&str, PlacementStats)]) -> Section {
    let rate = |label: &str, peer, name| Row::at_least(label, "lookups/s", peer, named(all, name).per_second);
    let mut rows = Vec::from_iter(peers.is_empty().then(|| rate(RING, None, RING)));
    rows.extend(peers.iter().map(|(name, peer)| rate(&format!("{name} ({})", peer.name), Some(peer.per_second), name)));
    Section { title: format!("Speed, {members} members; targets: other crates in the same run"), rows }
}
