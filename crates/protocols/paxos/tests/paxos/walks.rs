//! Random walks, and then progress once all faults are healed.

use quorum_kernel::{Inspect, LabProtocol};
use quorum_paxos::paxos::{Paxos, Phase, State};
use quorum_testing::walks::{Walks, weight};

use crate::paxos::harness::Harness;

const CLIENTS: u8 = 3;

const WALKS: Walks<Paxos> = Walks {
    requests: 8,
    request: &|world, client, random| {
        let is_idle = matches!(world.node(client).state, Some(State::Client(client)) if client.call().is_none());
        is_idle.then(|| Paxos::sample_requests()[random.below(3)].to_owned())
    },
    torn_steps: Some(15),
    weight: &|_, action| weight(action),
};

/// Runs and checks one walk per seed. Returns the total number of answered requests, and the number of walks in which a
/// proposer adopted a value.
fn check_walks(seeds: core::ops::Range<u64>, servers: u8, steps: u32) -> (usize, usize) {
    let (mut answered, mut adopted) = (0, 0);
    for seed in seeds {
        let mut cluster = Harness::of(servers, CLIENTS);
        WALKS.check(&mut cluster, seed, steps);
        heal_and_assert_progress(&mut cluster, seed);
        answered += cluster.replies.len();
        adopted += usize::from(cluster.monitor().ghost("value-adopted").is_some_and(|ghost| ghost.adopted.is_some()));
    }
    (answered, adopted)
}

#[test]
fn random_walks_are_safe_and_recover_after_healing() {
    let (answered, adopted) = check_walks(0..300, 3, 400);
    assert!(answered > 1_000 && adopted > 100, "too few replies or adoptions: {answered}, {adopted}");
}

#[test]
#[ignore = "takes minutes"]
fn long_random_walks_are_safe() {
    for servers in [2, 3, 4, 5] {
        let (answered, adopted) = check_walks(0..4_000, servers, 1_000);
        assert!(answered > 4_000 && adopted > 500, "too few replies or adoptions: {answered}, {adopted}");
    }
}

/// Heals all faults and fires each node's timer in turn. Every request must be answered, all with the same value.
fn heal_and_assert_progress(cluster: &mut Harness, seed: u64) {
    cluster.repair();
    cluster.run("settle");
    for _ in 0..20 {
        let turns: Vec<_> = cluster
            .world()
            .nodes()
            .filter_map(|node| {
                let timer = match node.state? {
                    State::Server(server) => match server.phase {
                        Phase::Idle => return None,
                        Phase::Preparing(_) | Phase::Accepting(_) | Phase::Asking { .. } | Phase::Offering { .. } => {
                            "patience"
                        }
                        Phase::BackingOff => "backoff",
                    },
                    State::Client(client) => client.call().map(|_| "retry")?,
                };
                Some(format!("fire {} {timer}\nsettle", node.id))
            })
            .collect();
        for turn in turns {
            cluster.run_what_can(&turn);
        }
        if cluster.verdict("decided").holds {
            assert!(cluster.replies.windows(2).all(|two| two[0] == two[1]), "seed {seed}: {:?}", cluster.replies);
            return;
        }
    }
    panic!("seed {seed}: no progress after healing\n{}", cluster.logs());
}

#[test]
#[ignore = "checks the walks themselves"]
fn random_walks_catch_every_buggy_variant() {
    // These walks only check safety, and one variant needs three ballots in a rare order. The declared searches catch the rest.
    let is_stuck = |id: &str| Paxos::MUTANTS.iter().any(|mutant| mutant.id == id && mutant.breaks == "decided");
    WALKS.check_variants(
        |id| is_stuck(id) || id == "accept-does-not-promise",
        |id, _| Harness::of_mutant(3, CLIENTS, id),
    );
}
