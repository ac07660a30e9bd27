//! Random walks: apply enabled actions in random order, and check every safety property after each one. Then heal all
//! faults, and check that the cluster makes progress again.

use quorum_kernel::{Action, NodeId, Status, Step};
use quorum_sim::LabeledAction;
use quorum_testing::{random::Random, scripted::SETTLE_EVENTS_MAX};
use quorum_zab::zab::{Timer, Zab};

use crate::zab::harness::{Harness, Queries};

/// An action's relative probability. Faults have to be rare, or the cluster would never make progress.
fn weight(action: &Action<Zab>) -> usize {
    match action {
        Action::Step(Step::Deliver { .. }) => 40,
        Action::Step(Step::Disconnect { .. }) => 30,
        Action::Step(Step::Fire { timer: Timer::Decide, .. }) => 12,
        Action::Step(Step::Restart(_)) => 30,
        Action::Step(Step::Fire { .. }) => 1,
        Action::Step(_) | Action::Cut { .. } | Action::Crash { .. } | Action::Drop { .. } => 1,
        Action::Heal { .. } => 8,
        _ => 0,
    }
}

fn choose(cluster: &Harness, random: &mut Random, request_count: &mut u32) -> Action<Zab> {
    let client = NodeId::client(1);
    if random.below(10) == 0 && cluster.world().node(client).status == Status::Up {
        *request_count += 1;
        let request = format!("append x {request_count}.").parse().expect("the command is valid");
        return Action::Step(Step::Invoke { client, request });
    }
    // A larger cluster has many more links that can fail, so progress needs more weight.
    let boost = usize::from(cluster.world().members().servers.max(3) - 2);
    let weight = |action: &Action<Zab>| match weight(action) {
        fault @ ..=1 => fault,
        progress => progress * boost,
    };
    let action = random.weighed(cluster.world().enabled(), weight).expect("a crash is always possible");
    match action {
        Action::Step(step) if !step.node().is_client() && random.below(40) == 0 => {
            let effects = cluster.world().effects_of(&step, None).unwrap_or(0);
            Action::CrashDuring { step, after: random.below(effects + 1), keep: 0 }
        }
        action => action,
    }
}

/// Runs and checks one random walk. Returns the number of answered requests.
fn walk(seed: u64, servers: u8, steps: u32) -> usize {
    // A small window needs snapshots, a large one does not.
    let window = [1, 3, 100][usize::try_from(seed % 3).expect("the index fits in a usize")];
    let mut cluster = Harness::with(&format!("servers={servers} clients=1 window={window}"));
    let (mut random, mut request_count) = (Random(seed), 0);
    for _ in 0..steps {
        let action = choose(&cluster, &mut random, &mut request_count);
        cluster.act(&action).expect("an enabled action succeeds");
        assert_eq!(cluster.violated, None, "seed {seed}\n{}", cluster.logs());
    }
    heal_and_assert_progress(&mut cluster, seed);
    cluster.replies.len()
}

/// Delivers everything. If a server can't join because its epoch is too new, this restarts the leader, as an operator
/// would. Otherwise that server would try forever.
fn settle(cluster: &mut Harness) {
    for _ in 0..SETTLE_EVENTS_MAX {
        let Some(action) = cluster.next_in_order() else { return };
        let output = cluster.perform(&action).expect("the next action succeeds");
        if let LabeledAction::Deliver(message) = action
            && output.contains("an old epoch")
        {
            let leader = message.from;
            cluster.run(&format!("crash {leader}\nrestart {leader}"));
        }
    }
    panic!("the cluster never stops sending messages\n{}", cluster.logs());
}

/// Heals all faults and fires timers until there is a primary, every server is in the broadcast phase, and all
/// histories end with the same zxid.
pub fn heal_and_assert_progress(cluster: &mut Harness, seed: u64) {
    cluster.repair();
    let servers = cluster.world().members().servers;
    for _ in 0..200 {
        settle(cluster);
        let broadcasting =
            (1..=servers).filter(|number| cluster.role_and_phase(*number).ends_with("Broadcast")).count();
        let primary = (1..=servers).any(|number| cluster.is_primary(number));
        let histories_match =
            (2..=servers).all(|number| cluster.disk(number).history.last() == cluster.disk(1).history.last());
        if primary && broadcasting == usize::from(servers) && histories_match {
            return;
        }
        // Fire `decide` where possible. Every other server times out unless it's already in the broadcast phase.
        for number in 1..=servers {
            if cluster.command(&format!("fire n{number} decide")).is_err()
                && !cluster.role_and_phase(number).ends_with("Broadcast")
            {
                cluster.run(&format!("fire n{number} patience"));
            }
        }
        for number in 1..=servers {
            if cluster.is_primary(number) {
                cluster.run(&format!("fire n{number} ping"));
            }
        }
    }
    panic!("seed {seed}: no progress after healing\n{}", cluster.logs());
}

#[test]
fn random_walks_are_safe_and_recover_after_healing() {
    let answered: usize = (0..60).map(|seed| walk(seed, 3, 1_200)).sum();
    assert!(answered > 100, "the walks made too little progress: {answered} answers");
}

#[test]
#[ignore = "takes minutes"]
fn long_random_walks_are_safe() {
    for servers in [1, 2, 3, 4, 5] {
        let answered: usize = (0..500).map(|seed| walk(seed, servers, 4_000)).sum();
        assert!(answered > 500, "the walks made too little progress: {answered} answers from {servers} servers");
    }
}
