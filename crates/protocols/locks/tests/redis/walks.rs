//! Random walks: any enabled action, in any order, at any time. Properties that don't depend on clocks have to hold
//! after every action. Then all faults are repaired, and every request has to get a reply.

use quorum_kernel::{Action, Inspect, Mode, NodeId, Spec, Step};
use quorum_locks::redis::{Deployment, Lock, Majority, Phase, Single, State, Timer};
use quorum_testing::{
    random::Random,
    walks::{Walks, weight},
};

use crate::redis::harness::Harness;

const CLIENTS: u8 = 3;

/// Runs a random walk within the fault model of the exclusion property. Returns the first violated property among those
/// that are guaranteed in that model.
fn walk<K: Deployment>(cluster: &mut Harness<Lock<K>>, seed: u64, steps: u32) -> Option<&'static str> {
    let mut random = Random(seed);
    let config = cluster.world().config().clone();
    let fault_model = (Lock::<K>::properties()[0].fault_model)(&config).expect("exclusion has a fault model");
    let walks = Walks::<Lock<K>> {
        requests: 12,
        request: &|_, _, _| Some(Lock::<K>::sample_requests()[0].to_owned()),
        torn_steps: None,
        weight: &|_, action| match action {
            Action::Duplicate { .. } if !fault_model.duplication => 0,
            Action::Crash { node, .. } => usize::from(fault_model.crash && !node.is_client()),
            Action::Step(Step::Fire { timer: Timer::Work | Timer::Use, .. }) => 8,
            Action::Step(Step::Fire { .. }) => 2,
            action => weight(action),
        },
    };
    for _ in 0..steps {
        cluster.act(&walks.choose(cluster, &mut random)).expect("the action is enabled");
        let is_guaranteed = |property: &quorum_kernel::Property<Lock<K>>| {
            property.mode == Mode::Always
                && (property.fault_model)(&config).is_some_and(|other| other.covers(fault_model))
        };
        if let Some((property, _)) = cluster.monitor().broken(cluster.world(), is_guaranteed) {
            return Some(property.id);
        }
    }
    None
}

/// Repairs all faults, then fires each node's timers in turn until every request has a reply.
fn recover_and_finish<K: Deployment>(cluster: &mut Harness<Lock<K>>, seed: u64) {
    cluster.repair();
    cluster.run("settle");
    let busy = |cluster: &Harness<Lock<K>>| {
        cluster
            .world()
            .nodes()
            .any(|node| matches!(node.state, Some(State::Client(client)) if client.phase != Phase::Idle))
    };
    for _ in 0..1_000 {
        if !busy(cluster) {
            return;
        }
        let nodes: Vec<_> = cluster.world().members().iter().collect();
        for node in nodes {
            let timers: Vec<_> =
                cluster.world().timers(node).filter(|timer| **timer != Timer::Valid).copied().collect();
            for timer in timers {
                cluster.run_what_can(&format!("fire {node} {timer}\nsettle"));
            }
        }
        // A client that's still waiting for the resource times out when its lock's validity ends.
        for number in 1..=CLIENTS {
            if let Some(State::Client(client)) = cluster.world().node(NodeId::client(number)).state
                && client.holding().is_some()
                && cluster.world().timers(NodeId::client(number)).count() == 1
            {
                cluster.run_what_can(&format!("fire c{number} valid\nsettle"));
            }
        }
    }
    panic!("seed {seed}: no progress after healing\n{}", cluster.logs());
}

fn check_walks<K: Deployment>(seeds: u64, fencing: u32, steps: u32) -> usize {
    let mut writes = 0;
    for seed in 0..seeds {
        let mut cluster = Harness::<Lock<K>>::with(&format!("clients={CLIENTS} fencing={fencing}"));
        let broken = walk(&mut cluster, seed, steps);
        assert_eq!(broken, None, "seed {seed}\n{}{}", cluster.command("check").unwrap_or_default(), cluster.logs());
        recover_and_finish(&mut cluster, seed);
        writes += cluster.replies.iter().filter(|reply| reply.starts_with("wrote")).count();
    }
    writes
}

#[test]
fn with_fencing_no_walk_loses_a_write_and_every_walk_recovers() {
    let writes = check_walks::<Single>(150, 1, 600);
    assert!(writes > 500, "the walks made too little progress: {writes} writes");
    let writes = check_walks::<Majority>(60, 1, 900);
    assert!(writes > 50, "the walks made too little progress: {writes} writes");
}

#[test]
fn walks_with_wrong_clocks_lose_writes_if_fencing_is_broken() {
    // These walks fire timers at any time, which is only safe with fencing.
    let loses_a_write = |seed| {
        walk(&mut Harness::<Lock<Single>>::with(&format!("clients={CLIENTS} fence-stands-still")), seed, 600)
            == Some("exclusion")
    };
    assert!((0..200).any(loses_a_write));
}
