//! Random walks, and then progress once all faults are healed.

use quorum_kernel::{Action, NodeId, Step};
use quorum_raft::raft::{Raft, Reads, State, Timer};
use quorum_testing::{
    random::Random,
    walks::{Walks, weight},
};

use crate::raft::harness::{Harness, Queries};

const WALKS: Walks<Raft> = Walks {
    requests: 12,
    request: &|_, _, random| Some(format!("append x {}.", random.below(1_000_000))),
    torn_steps: Some(25),
    weight: &|_, action| match action {
        Action::Step(Step::Fire { timer: Timer::Election, .. }) => 2,
        Action::Step(Step::Fire { .. }) => 4,
        action => weight(action),
    },
};

/// Runs and checks one walk per seed. Returns the total number of answered requests.
fn check_walks(seeds: core::ops::Range<u64>, servers: u8, steps: u32) -> usize {
    let mut answered = 0;
    for seed in seeds {
        // Small batches need more messages for the same log, so they run into more faults.
        let batch = [1, 2, 64][usize::try_from(seed % 3).expect("the index fits in a usize")];
        let mut cluster = Harness::with(&format!("servers={servers} clients=1 batch={batch}"));
        WALKS.check(&mut cluster, seed, steps);
        heal_and_assert_progress(&mut cluster, seed);
        answered += cluster.replies.len();
    }
    answered
}

#[test]
fn random_walks_are_safe_and_recover_after_healing() {
    let answered = check_walks(0..150, 3, 1500);
    assert!(answered > 1000, "the walks made too little progress: {answered} answers");
}

#[test]
fn random_walks_are_safe_with_each_way_to_replicate() {
    for setting in ["no-op=0", "pipelining=0", "wait-for-all=1"] {
        for seed in 0..30 {
            let mut cluster = Harness::with(&format!("servers=3 clients=1 {setting}"));
            WALKS.check(&mut cluster, seed, 1500);
            heal_and_assert_progress(&mut cluster, seed);
        }
    }
}

#[test]
#[ignore = "takes minutes"]
fn long_random_walks_are_safe() {
    for servers in [2, 3, 4, 5] {
        let answered = check_walks(0..1000, servers, 4000);
        assert!(answered > 1000, "the walks made too little progress: {answered} answers");
    }
}

/// Heals all faults and fires timers until every request is answered and all logs are equal.
fn heal_and_assert_progress(cluster: &mut Harness, seed: u64) {
    let mut random = Random(!seed);
    cluster.repair();
    cluster.run("settle");
    let busy = |cluster: &Harness| match cluster.world().node(NodeId::client(1)).state {
        Some(State::Client(client)) => client.call().is_some(),
        _ => false,
    };
    let servers = cluster.world().members().servers;
    let logs_match = |cluster: &Harness| (2..=servers).all(|number| cluster.log(number) == cluster.log(1));
    for _ in 0..200 {
        // A leader's heartbeats prevent elections. Without a leader, a random server's election timer expires.
        let leader = (1..=servers).find(|number| cluster.is_leader(*number));
        match leader.map(NodeId::server) {
            Some(leader) => cluster.run(&format!("fire {leader} heartbeat\nsettle")),
            None => cluster.run(&format!("elect n{}", 1 + random.below(usize::from(servers)))),
        };
        if busy(cluster) {
            cluster.run("fire c1 retry\nsettle");
        } else if logs_match(cluster) {
            return;
        }
    }
    panic!("seed {seed}: no progress after healing\n{}", cluster.logs());
}

#[test]
#[ignore = "checks the walks themselves"]
fn random_walks_catch_every_buggy_variant() {
    // These walks only write. Sweeps and searches catch the bugs in reads.
    let reads_apart = |id: &str| Harness::of_mutant(3, 1, id).world().config().reads != Reads::Log;
    WALKS.check_variants(reads_apart, |id, _| Harness::of_mutant(3, 1, id));
}
