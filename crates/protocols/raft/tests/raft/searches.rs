//! Searches of small Raft clusters.

use quorum_checker::{Limit, Limits, Outcome, Space, search_job::SearchResult};
use quorum_kernel::{Budget, Choice, Fault, LabProtocol, Timing, Trace};
use quorum_raft::{Family, raft::Raft};
use quorum_testing::{
    search::{asking, complete, property, search, started},
    variants,
};

/// The space of a Raft cluster, with one client if there are requests. It doesn't check any properties yet.
pub fn space(servers: u8, mutant: Option<&str>, budget: Budget, requests: &[&str]) -> Space<Raft> {
    let clients = u8::from(!requests.is_empty());
    let choice = Choice { servers, clients, mutant: mutant.map(str::to_owned), ..Raft::default_choice() };
    asking(started(&choice, Timing::Asynchronous), budget, requests.iter().map(|request| format!("c1 {request}")))
}

pub const FIRES_2: Budget = Budget::NONE.with(Fault::Fire, 2);
pub const FIRE_AND_CRASH: Budget = Budget::NONE.with(Fault::Fire, 1).with(Fault::Crash, 1);
pub const FIRES_AND_CRASH: Budget = FIRES_2.with(Fault::Crash, 1);

#[test]
fn correct_raft_has_no_violation_and_a_known_number_of_states() {
    for (servers, budget, requests, states, depth) in [
        (1, FIRES_AND_CRASH, &["put x 1"][..], 571, 11),
        (2, FIRES_AND_CRASH, &[], 1_798, 14),
        (3, FIRE_AND_CRASH, &[], 4_703, 12),
    ] {
        let search = complete(space(servers, None, budget, requests).checking_all());
        assert_eq!((search.states(), search.depth()), (states, depth), "{servers} servers, {budget:?}");
    }
}

#[test]
fn buggy_variants_are_found_in_a_shortest_run() {
    for (mutant, breaks, actions) in [
        ("forgets-vote", "election-safety", 7),
        ("no-log-check", "leader-completeness", 8),
        ("counts-half", "election-safety", 2),
        ("sends-before-write", "election-safety", 7),
        ("leader-overwrites", "leader-append-only", 7),
    ] {
        let runs = [1, 2, 3].map(|threads| {
            let space = space(3, Some(mutant), FIRES_AND_CRASH, &[]).checking_all();
            let (search, outcome) = search(space, Limits::default(), threads);
            let Outcome::Broken(broken) = outcome else { panic!("{mutant} survives: {outcome:?}") };
            assert_eq!((broken.property.id, broken.run.len()), (breaks, actions), "{mutant}");
            (search.states(), broken.run)
        });
        assert!(runs.iter().all(|run| *run == runs[0]), "{mutant}: the result depends on the number of threads");
        // The last action of the run violates the property, and no earlier one does.
        let space = space(3, Some(mutant), FIRES_AND_CRASH, &[]).checking_all();
        let (mut state, mut trace) = (space.start().clone(), Trace::default());
        let broken = runs[0].1.iter().map(|action| space.take(&mut state, action, &mut trace).map(|broken| broken.id));
        let broken: Vec<_> = broken.collect();
        let (last, before) = broken.split_last().expect("a run has actions");
        assert_eq!(*last, Some(breaks), "{mutant}");
        assert!(before.iter().all(Option::is_none), "{mutant}: {before:?}");
    }
}

#[test]
fn some_bugs_only_show_if_a_node_crashes_within_a_step() {
    let between = space(3, Some("sends-before-write"), FIRES_AND_CRASH, &[]).crashing_between_steps();
    let limits = Limits { depth: 7, ..Limits::default() };
    let (_, outcome) = search(between.checking_all(), limits, 2);
    assert!(matches!(outcome, Outcome::Limit(Limit::Depth)), "{outcome:?}");
}

#[test]
fn a_limit_stops_at_the_same_state_with_any_number_of_threads() {
    let limits = Limits { states: 10_000, ..Limits::default() };
    for threads in [1, 2, 5] {
        let (search, outcome) = search(space(3, None, FIRES_2, &[]).checking_all(), limits, threads);
        assert!(matches!(outcome, Outcome::Limit(Limit::States)), "{outcome:?}");
        assert_eq!((search.states(), search.depth()), (10_000, 8));
    }
    let (search, outcome) = search(space(3, None, FIRES_2, &[]), Limits { bytes: 300_000, ..Limits::default() }, 1);
    assert!(matches!(outcome, Outcome::Limit(Limit::Bytes)), "{outcome:?}");
    assert!(search.bytes() < 600_000, "{} bytes", search.bytes());
}

#[test]
fn properties_that_are_true_sometimes_are_reported() {
    let committed = property("entry-committed");
    for (budget, met) in [(Budget::NONE.with(Fault::Fire, 1), true), (Budget::NONE, false)] {
        let (search, outcome) = search(space(3, None, budget, &[]).checking(committed), Limits::default(), 1);
        assert!(matches!(outcome, Outcome::Complete), "{outcome:?}");
        assert_eq!(search.sometimes().map(|(_, met)| met).collect::<Vec<_>>(), [met]);
    }
}

#[test]
fn once_faults_are_healed_a_leader_is_elected_from_every_state() {
    let live = property("live-leader");
    complete(space(3, None, FIRE_AND_CRASH, &[]).checking(live));
    // Two actions aren't enough to elect a leader.
    let too_short = space(3, None, FIRE_AND_CRASH, &[]).checking(live).within(2);
    let (_, outcome) = search(too_short, Limits::default(), 2);
    assert!(matches!(&outcome, Outcome::Broken(broken) if broken.property.id == "live-leader"), "{outcome:?}");
}

#[test]
fn requests_are_sent_in_order() {
    let space = space(1, None, FIRES_2, &["put x 1", "get x"]);
    let mut state = space.start().clone();
    let mut requests = Vec::new();
    for _ in 0..3 {
        let is_request = |action: &quorum_kernel::Action<Raft>| action.kind() == quorum_kernel::ActionKind::Invoke;
        let Some(request) = space.actions(&state).into_iter().find(is_request) else { break };
        requests.push(format!("{request:?}"));
        space.take(&mut state, &request, &mut Trace::default());
    }
    assert_eq!(requests.len(), 2, "{requests:?}");
    assert!(requests[0].contains("Put") && requests[1].contains("Get"), "{requests:?}");
}

/// These searches might find a violation only because they leave the fault model. This test rules that out.
#[test]
fn the_searches_for_bugs_in_raft_reads_find_nothing_without_the_bug() {
    for mutant in ["skips-confirmation", "reads-before-commit", "lease-ignores-drift", "counts-late-answers"] {
        let mut job =
            Family::searcher().declared("raft", Some(mutant), 1).unwrap_or_else(|error| panic!("{mutant}: {error}"));
        job.start.scenario.mutant = None;
        job.limits.states = if job.timing == Timing::Asynchronous { 30_000 } else { 300_000 };
        assert!(!matches!(variants::search(&Family::searcher(), &job), SearchResult::Found(_)), "{mutant}");
    }
}
