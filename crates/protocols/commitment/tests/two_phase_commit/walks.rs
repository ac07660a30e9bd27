//! Random walks, and then progress once all faults are healed.

use quorum_commitment::two_phase_commit::{COORDINATOR, Message, State, TwoPhaseCommit};
use quorum_kernel::{Action, Step};
use quorum_testing::{
    random::Random,
    walks::{Walks, weight},
};

use crate::two_phase_commit::harness::{Harness, Queries};

/// Messages are only duplicated if a no is forced to disk, and then there are no audits.
const WALKS: Walks<TwoPhaseCommit> = Walks {
    requests: 12,
    request: &|world, _, random| {
        Some(request(random, usize::from(world.members().servers) - 1, !world.config().forces_no))
    },
    torn_steps: Some(12),
    weight: &|world, action| match action {
        Action::Duplicate { .. } => usize::from(world.config().forces_no),
        action => weight(action),
    },
};

/// An audit, or a transfer between two random accounts. Some transfers exceed the balance.
fn request(random: &mut Random, accounts: usize, audits: bool) -> String {
    if audits && random.below(4) == 0 {
        return "audit".to_owned();
    }
    let from = random.below(accounts);
    let to = (from + 1 + random.below(accounts - 1)) % accounts;
    let name = |account: usize| char::from(b'A' + u8::try_from(account).expect("only a few accounts"));
    format!("transfer {} {} {}", name(from), name(to), 1 + random.below(120))
}

/// Runs and checks one walk per seed. Returns the total number of committed requests.
fn check_walks(seeds: core::ops::Range<u64>, servers: u8, steps: u32, forces_no: bool) -> usize {
    let mut committed = 0;
    for seed in seeds {
        let mut cluster = Harness::with(&format!("servers={servers} clients=2 forces-no={}", u32::from(forces_no)));
        WALKS.check(&mut cluster, seed, steps);
        recover_and_finish(&mut cluster, seed);
        committed += cluster.replies.iter().filter(|reply| *reply == "committed").count();
    }
    committed
}

#[test]
fn no_walk_breaks_a_property_and_every_walk_recovers() {
    let committed = check_walks(0..100, 3, 1_500, false) + check_walks(100..150, 4, 1_500, true);
    assert!(committed > 1_000, "the walks made too little progress: {committed} commits");
}

#[test]
#[ignore = "takes minutes"]
fn no_long_walk_breaks_a_property() {
    for (servers, forces_no) in [(3, false), (3, true), (4, false), (6, true)] {
        assert!(check_walks(0..1_000, servers, 4_000, forces_no) > 1_000, "{servers} servers");
    }
}

/// Repairs all faults and fires timers until none are left. Checks that every request has a reply, no account is
/// locked, and the coordinator has no work left.
fn recover_and_finish(cluster: &mut Harness, seed: u64) {
    cluster.recover();
    let open =
        cluster.world().nodes().any(|node| matches!(node.state, Some(State::Client(client)) if client.call.is_some()));
    let all = cluster.world().members().servers;
    assert!(
        !open && (2..=all).all(|number| !cluster.is_locked(number)),
        "seed {seed}: the run didn't finish\n{}",
        cluster.logs()
    );
    assert!(cluster.coordinator().committing.is_empty() && cluster.disk(COORDINATOR.number()).committing.is_empty());
    assert_eq!(
        (cluster.violated, cluster.balances().iter().sum::<i64>()),
        (None, 100 * i64::from(all - 1)),
        "seed {seed}"
    );
}

#[test]
#[ignore = "checks the walks themselves"]
fn walks_catch_every_mutant() {
    // One variant needs a client that crashes, which these walks leave out, and one is only stuck. Sweeps catch them.
    let (others, cluster) =
        (["forgets-answer", "never-asks", "reads-at-once"], |id: &str, _| Harness::of_mutant(3, 2, id));
    WALKS.check_variants(|id| others.contains(&id), cluster);
    // For the third, a whole transfer has to overtake an audit's letter.
    let slow_audits = Walks {
        weight: &|world, action| match action {
            Action::Step(Step::Deliver { message: Message::Read(_), .. }) => weight(action).div_ceil(8),
            action => (WALKS.weight)(world, action),
        },
        ..WALKS
    };
    slow_audits.check_variants(|id| id != "reads-at-once", cluster);
}
