//! Compares the checker with the crate `stateright`: both have to find the same number of states and the same verdict.
//! To add a protocol, add a line to [`both_find_the_same_states`] with a small search and its number of states.

#[path = "../bench/src/stateright_model.rs"]
mod model;

use model::{ALL, Peer};
use quorum_checker::{Limits, Outcome};
use quorum_kernel::{Bounds, Budget, Fault, LabProtocol, SearchPlan, Timing};
use quorum_protocols::{
    causal_broadcast::CausalBroadcast,
    gossip::Gossip,
    hash_ring::HashRing,
    paxos::Paxos,
    primary_backup::PrimaryBackup,
    quorum_store::QuorumStore,
    raft::Raft,
    redis::{RedisLock, Redlock},
    rpc::Rpc,
    two_phase_commit::TwoPhaseCommit,
    zab::Zab,
};
use quorum_testing::search::{search, space};
use stateright::{Checker, Model};

/// Checks that both searches are complete, find no violation, and count this many states. Returns the depth.
fn pin<P: LabProtocol>(plan: SearchPlan, states: usize) -> u32 {
    let (ours, outcome) = search(space::<P>(&plan, None), Limits::default(), 1);
    assert!(matches!(outcome, Outcome::Complete), "{}, {plan:?}: {outcome:?}", P::ID);
    let theirs = Peer(space::<P>(&plan, None)).checker().spawn_bfs().join();
    theirs.assert_properties();
    assert_eq!((ours.states() as usize, theirs.unique_state_count()), (states, states), "{}, {plan:?}", P::ID);
    ours.depth()
}

/// A search with this many servers, in which timers can expire this many times.
const fn fires(servers: u8, fires: u8) -> SearchPlan {
    SearchPlan { servers, budget: Budget::NONE.with(Fault::Fire, fires), ..SearchPlan::NEW }
}

/// The same search, in which each of these faults can also happen once.
const fn with<const N: usize>(plan: SearchPlan, faults: [Fault; N]) -> SearchPlan {
    let (mut budget, mut at) = (plan.budget, 0);
    while at < N {
        budget = budget.with(faults[at], 1);
        at += 1;
    }
    SearchPlan { budget, ..plan }
}

#[test]
#[ignore = "takes several seconds"]
fn both_find_the_same_states() {
    use Fault::{Crash, Cut, Drop, Duplicate, Pause, Wipe};
    pin::<Raft>(SearchPlan { clients: 1, requests: &["c1 put x 1"], ..with(fires(1, 2), [Crash]) }, 571);
    pin::<Raft>(with(fires(2, 1), [Crash, Duplicate, Drop]), 762);
    pin::<Raft>(with(fires(2, 1), [Crash, Cut, Pause, Wipe]), 7_928);
    assert_eq!(pin::<Raft>(fires(3, 2), 108_097), 20);
    let bounded = Timing::Bounded(Bounds { drift: None, delay: Some(1), pause: None });
    pin::<Raft>(SearchPlan { timing: bounded, ..fires(2, 1) }, 1_129);
    let reads = SearchPlan { clients: 2, requests: &["c1 put x 1", "c2 get x"], ..fires(2, 1) };
    pin::<Raft>(SearchPlan { options: &[("reads", 2)], ..reads }, 1_669);
    let timing = Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: None });
    let options = &[("reads", 3), ("election-timeout", 5)];
    pin::<Raft>(SearchPlan { options, timing, budget: fires(2, 2).budget, ..reads }, 9_933);
    let transfer = SearchPlan { clients: 1, requests: &["c1 transfer A B 30"], ..SearchPlan::NEW };
    pin::<TwoPhaseCommit>(SearchPlan { budget: Budget::NONE.with(Fault::Fire, 2), ..transfer }, 13_812);
    let refused = SearchPlan { requests: &["c1 transfer A B 130"], ..transfer };
    pin::<TwoPhaseCommit>(with(refused, [Crash]), 845);
    pin::<Paxos>(SearchPlan { servers: 2, ..Paxos::SEARCH }, 343);
    pin::<Paxos>(with(SearchPlan { servers: 2, ..Paxos::SEARCH }, [Crash]), 5_304);
    pin::<Paxos>(SearchPlan { clients: 1, requests: &["c1 propose A"], ..with(fires(3, 0), [Crash]) }, 4_649);
    let one_put = SearchPlan { clients: 1, requests: &["c1 put x 1"], ..fires(2, 1) };
    pin::<Zab>(one_put, 796);
    pin::<Zab>(with(one_put, [Crash]), 23_430);
    pin::<Zab>(SearchPlan { servers: 3, budget: Budget::NONE, ..one_put }, 2_460);
    let no_delay = Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: None });
    let locks = SearchPlan {
        clients: 2,
        requests: &["c1 increment", "c2 increment"],
        options: &[("ttl", 2), ("margin", 1), ("work", 0)],
        timing: no_delay,
        within_steps: false,
        ..fires(2, 8)
    };
    pin::<RedisLock>(locks, 124);
    pin::<RedisLock>(with(locks, [Crash]), 2_195);
    pin::<Redlock>(SearchPlan { budget: fires(3, 4).budget, servers: 3, ..locks }, 30_314);
    pin::<HashRing>(SearchPlan { requests: &["c2 join n3"], ..HashRing::SEARCH }, 3_447);
    assert_eq!(pin::<HashRing>(SearchPlan { budget: Budget::NONE, ..HashRing::SEARCH }, 13_787), 27);
    pin::<QuorumStore>(SearchPlan { requests: &["c1 put x 1", "c2 get x"], ..QuorumStore::SEARCH }, 800);
    let sloppy =
        SearchPlan { clients: 2, options: &[("n", 2), ("sloppy", 1)], requests: &["c1 put x 1"], ..fires(3, 2) };
    pin::<QuorumStore>(with(sloppy, [Crash]), 2_611);
    let one_timeout = SearchPlan { budget: Budget::NONE.with(Fault::Fire, 1), ..PrimaryBackup::SEARCH };
    pin::<PrimaryBackup>(one_timeout, 1_584);
    let chain = SearchPlan { servers: 4, options: &[("replication", 2)], budget: Budget::NONE, ..one_timeout };
    pin::<PrimaryBackup>(with(chain, [Crash]), 2_501);
    pin::<Rpc>(SearchPlan { clients: 2, ..Rpc::SEARCH }, 7_878);
    let two_posts = SearchPlan { budget: Budget::NONE, ..CausalBroadcast::SEARCH };
    pin::<CausalBroadcast>(with(two_posts, [Crash]), 495);
    pin::<CausalBroadcast>(SearchPlan { options: &[("order", 2)], ..two_posts }, 2_274);
    pin::<Gossip>(SearchPlan { servers: 2, ..Gossip::SEARCH }, 4_351);
    pin::<Gossip>(SearchPlan { budget: fires(3, 3).budget, ..Gossip::SEARCH }, 1_405);
}

#[test]
#[ignore = "takes several seconds"]
fn stateright_finds_no_shorter_violation() {
    let plan = with(fires(3, 2), [Fault::Crash]);
    for mutant in ["forgets-vote", "no-log-check", "sends-before-write"] {
        let (_, outcome) = search(space::<Raft>(&plan, Some(mutant)), Limits::default(), 1);
        let Outcome::Broken(broken) = outcome else { panic!("{mutant} survives: {outcome:?}") };
        let theirs = Peer(space::<Raft>(&plan, Some(mutant))).checker().spawn_bfs().join();
        let path = theirs.assert_any_discovery(ALL).into_actions();
        assert!(path.len() >= broken.run.len(), "{mutant}: {} actions, ours {}", path.len(), broken.run.len());
    }
}
