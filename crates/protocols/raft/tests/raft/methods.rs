//! Depth-first searches and random walks come to the same verdicts as breadth-first searches, and shorten the runs they
//! find.

use quorum_checker::{Limit, Limits, Outcome, Space, StateSearch, Violation};
use quorum_kernel::{Action, Budget, Fault, Method, Trace};

use super::searches::{FIRES_AND_CRASH, space};
use quorum_raft::raft::Raft;
use quorum_testing::search::{property, search};

const DEPTH_FIRST: Method = Method::DepthFirst { depth: 1_000 };
const WALKS: Method = Method::Walk { walks: 5_000, steps: 60 };

fn raft(servers: u8, mutant: Option<&str>, budget: Budget) -> Space<Raft> {
    space(servers, mutant, budget, &[]).checking_all()
}

/// Runs a search with the given method to its end.
fn run_search(method: Method, space: Space<Raft>, slice: usize, threads: usize) -> (StateSearch<Raft>, Outcome<Raft>) {
    let mut running = StateSearch::new(method, space, Limits::default(), 7).expect("a method that searches states");
    loop {
        if let Some(outcome) = running.advance(slice, threads) {
            return (running, outcome);
        }
    }
}

fn broken(outcome: Outcome<Raft>) -> Violation<Raft> {
    match outcome {
        Outcome::Broken(broken) => broken,
        outcome => panic!("{outcome:?}"),
    }
}

/// Whether a run violates a property if impossible actions are skipped. This doesn't use the checker's own code for
/// shortening runs.
fn breaks(space: &Space<Raft>, actions: &[Action<Raft>], property: &str) -> bool {
    let (mut state, mut trace) = (space.start().clone(), Trace::default());
    actions.iter().any(|action| {
        let offered = space.actions(&state).contains(action);
        offered && space.take(&mut state, action, &mut trace).is_some_and(|broken| broken.id == property)
    })
}

#[test]
fn depth_first_sees_the_same_states() {
    for (servers, budget) in [(2, FIRES_AND_CRASH), (3, FIRES_AND_CRASH.with(Fault::Fire, 1))] {
        let (ours, _) = search(raft(servers, None, budget), Limits::default(), 1);
        let (deep, outcome) = run_search(DEPTH_FIRST, raft(servers, None, budget), 100, 1);
        assert!(matches!(outcome, Outcome::Complete), "{outcome:?}");
        assert_eq!(deep.states(), ours.states(), "{servers} servers");
        assert!(deep.depth() >= ours.depth());
        let up_to_names = || raft(servers, None, budget).crashing_between_steps().up_to_names();
        let (ours, _) = search(up_to_names(), Limits::default(), 1);
        assert_eq!(run_search(DEPTH_FIRST, up_to_names(), 100, 1).0.states(), ours.states(), "{servers} servers");
    }
}

#[test]
#[ignore = "it takes a quarter of a minute"]
fn no_action_can_be_removed_from_a_violation() {
    for mutant in ["forgets-vote", "no-log-check", "counts-half", "sends-before-write", "leader-overwrites"] {
        let space = || raft(3, Some(mutant), FIRES_AND_CRASH);
        let shortest = broken(search(space(), Limits::default(), 2).1).run.len();
        for method in [DEPTH_FIRST, WALKS] {
            let Violation { property, run, .. } = broken(run_search(method, space(), 500, 2).1);
            assert!(run.len() >= shortest, "{mutant}: {run:?}");
            assert!(breaks(&space(), &run, property.id), "{mutant}: {run:?}");
            for left_out in 0..run.len() {
                let fewer = [&run[..left_out], &run[left_out + 1..]].concat();
                assert!(!breaks(&space(), &fewer, property.id), "{mutant}: without {:?}", run[left_out]);
            }
        }
    }
}

#[test]
fn threads_and_slices_do_not_change_the_result() {
    for method in [DEPTH_FIRST, WALKS] {
        let answers = [(1, 1), (1, 777), (2, 50), (3, 10_000)].map(|(threads, slice)| {
            let (running, outcome) = run_search(method, raft(3, Some("no-log-check"), FIRES_AND_CRASH), slice, threads);
            (running.states(), running.depth(), broken(outcome).run)
        });
        assert!(answers.iter().all(|answer| *answer == answers[0]), "{method:?}");
    }
}

#[test]
fn a_search_that_finds_nothing_says_why_it_stopped() {
    let (walks, outcome) = run_search(Method::Walk { walks: 300, steps: 10 }, raft(3, None, FIRES_AND_CRASH), 1_000, 2);
    assert!(matches!(outcome, Outcome::Limit(Limit::Walks)), "{outcome:?}");
    assert!(walks.states() > 2_000 && walks.depth() == 10 && walks.waiting() == 0, "{}", walks.states());
    let (_, outcome) = run_search(Method::DepthFirst { depth: 5 }, raft(3, None, FIRES_AND_CRASH), 1_000, 1);
    assert!(matches!(outcome, Outcome::Limit(Limit::Depth)), "{outcome:?}");
    for method in [Method::BreadthFirst, DEPTH_FIRST, WALKS] {
        let limits = Limits { states: 1_500, ..Limits::default() };
        let mut running =
            StateSearch::new(method, raft(3, None, FIRES_AND_CRASH), limits, 1).expect("the method searches states");
        let outcome = running.advance(usize::MAX, 2);
        assert!(matches!(outcome, Some(Outcome::Limit(Limit::States))), "{method:?}: {outcome:?}");
    }
    assert!(
        StateSearch::new(Method::Sweep { seeds: 1 }, raft(3, None, FIRES_AND_CRASH), Limits::default(), 1).is_none()
    );
}

#[test]
fn a_different_seed_gives_different_walks() {
    let walk = |seed| {
        let space = raft(3, Some("no-log-check"), FIRES_AND_CRASH);
        let mut running = StateSearch::new(WALKS, space, Limits::default(), seed).expect("the method searches states");
        let outcome = running.advance(usize::MAX, 1).expect("the search finishes");
        (running.states(), broken(outcome).run)
    };
    assert_eq!(walk(1), walk(1));
    assert_ne!(walk(1), walk(2));
}

#[test]
fn every_method_finds_a_violation_at_the_start() {
    let live = property("live-leader");
    for method in [Method::BreadthFirst, DEPTH_FIRST, WALKS] {
        // There's no leader at the start, and three actions aren't enough to elect one.
        let (_, outcome) = run_search(method, space(3, None, FIRES_AND_CRASH, &[]).checking(live).within(3), 100, 1);
        let broken = broken(outcome);
        assert_eq!((broken.property.id, broken.run.len(), broken.fair.len()), ("live-leader", 0, 3), "{method:?}");
    }
}
