//! Random walks, and then progress once all faults are healed.

use quorum_kernel::{Action, Step};
use quorum_sim::LabeledAction;
use quorum_testing::{scripted::SETTLE_EVENTS_MAX, walks::Walks};
use quorum_zab::zab::{Timer, Zab};

use crate::zab::harness::{Harness, Queries};

const WALKS: Walks<Zab> = Walks {
    requests: 10,
    request: &|_, _, random| Some(format!("append x {}.", random.below(1_000_000))),
    torn_steps: Some(40),
    weight: &|world, action| {
        // A larger cluster has many more links that can fail, so progress needs more weight.
        let boost = usize::from(world.members().servers.max(3) - 2);
        match action {
            Action::Step(Step::Deliver { .. }) => 40 * boost,
            Action::Step(Step::Disconnect { .. } | Step::Restart(_)) => 30 * boost,
            Action::Step(Step::Fire { timer: Timer::Decide, .. }) => 12 * boost,
            Action::Heal { .. } => 8 * boost,
            Action::Step(_) | Action::Cut { .. } | Action::Crash { .. } | Action::Drop { .. } => 1,
            _ => 0,
        }
    },
};

/// Runs and checks one random walk. Returns the number of answered requests.
fn walk(seed: u64, servers: u8, steps: u32) -> usize {
    // A small window needs snapshots, a large one does not.
    let window = [1, 3, 100][usize::try_from(seed % 3).expect("the index fits in a usize")];
    let mut cluster = Harness::with(&format!("servers={servers} clients=1 window={window}"));
    WALKS.check(&mut cluster, seed, steps);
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
