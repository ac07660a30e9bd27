//! Random walks, and then progress once all faults are healed.

use quorum_kernel::{Action, Step};
use quorum_placing::hash_ring::{HashRing, State, VIEW_COORDINATOR};
use quorum_testing::{
    random::Random,
    walks::{Walks, weight},
};

use crate::hash_ring::harness::Harness;

pub const WALKS: Walks<HashRing> = Walks {
    requests: 16,
    request: &|world, _, random| Some(request(random, world.members().servers)),
    torn_steps: Some(12),
    weight: &|_, action| match action {
        Action::Step(Step::Fire { .. }) => 2,
        Action::Drop { .. } | Action::Duplicate { .. } => 1,
        action => weight(action),
    },
};

/// A random request. Most read or write one of two keys, and the rest are membership changes that can move those keys.
fn request(random: &mut Random, servers: u8) -> String {
    let key = ["a", "bnkuqmv"][random.below(2)];
    let node = 2 + u8::try_from(random.below(usize::from(servers) - 1)).expect("only a few servers");
    match random.below(9) {
        0 => format!("join n{node}"),
        1 => format!("leave n{node}"),
        2..=5 => format!("put {key} {}", random.below(100)),
        _ => format!("get {key}"),
    }
}

/// The cluster for a seed. Seeds cycle through five kinds of cluster. `more` is a variant or a setting.
pub fn cluster_of(seed: u64, more: Option<&str>) -> Harness {
    const KINDS: [&str; 5] = [
        "3 replicas=1 virtual-nodes=1",
        "4 replicas=1 virtual-nodes=2",
        "5 replicas=2 virtual-nodes=2",
        "6",
        "5 placement=1 replicas=1",
    ];
    let kind = KINDS[usize::try_from(seed % 5).expect("less than 5")];
    Harness::with(&format!("{kind} clients=2 {}", more.unwrap_or_default()))
}

/// Runs and checks two walks per seed, one with sloppy quorums. Returns the total numbers of membership changes and replies.
fn check_walks(seeds: core::ops::Range<u64>, steps: u32) -> (usize, usize) {
    let (mut changes, mut answers) = (0, 0);
    for (seed, quorums) in seeds.flat_map(|seed| [(seed, None), (seed, Some("sloppy=1"))]) {
        let mut cluster = cluster_of(seed, quorums);
        WALKS.check(&mut cluster, seed, steps);
        recover_and_finish(&mut cluster, seed);
        changes += cluster.disk(VIEW_COORDINATOR.number()).settled.len();
        answers += cluster.replies.len();
    }
    (changes, answers)
}

#[test]
fn no_walk_breaks_a_property_and_every_walk_recovers() {
    let (changes, answers) = check_walks(0..100, 1_500);
    assert!(changes > 200 && answers > 2_000, "the walks made too little progress: {changes}, {answers}");
}

#[test]
#[ignore = "takes minutes"]
fn no_long_walk_breaks_a_property() {
    let (changes, answers) = check_walks(0..2_000, 4_000);
    assert!(changes > 2_000 && answers > 20_000, "{changes}, {answers}");
}

/// Repairs all faults and fires timers until none are left. Checks that every request has a reply and every node is in
/// the newest view.
fn recover_and_finish(cluster: &mut Harness, seed: u64) {
    cluster.recover();
    let open =
        cluster.world().nodes().any(|node| matches!(node.state, Some(State::Client(client)) if client.call.is_some()));
    let newest = cluster.disk(VIEW_COORDINATOR.number()).view(cluster.world().config());
    let all_up_to_date = (2..=cluster.world().members().servers)
        .all(|number| cluster.disk(number).view(cluster.world().config()) == newest);
    assert!(!open && all_up_to_date && !newest.is_changing(), "seed {seed}: the run didn't finish\n{}", cluster.logs());
    assert!(cluster.world().servers().all(|node| node.disk.hints.0.is_empty()), "seed {seed}: a hint is left");
    assert_eq!(cluster.violated, None, "seed {seed}");
}

#[test]
#[ignore = "checks the walks themselves"]
fn walks_catch_every_mutant() {
    WALKS.check_variants(|_| false, |id, seed| cluster_of(seed, Some(id)));
}
