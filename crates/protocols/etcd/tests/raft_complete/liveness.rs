//! Progress while a fault lasts: each of PreVote and CheckQuorum is needed, and together they're enough.

use quorum_checker::search_job::{SearchJob, SearchResult};
use quorum_etcd::raft_complete::RaftComplete;
use quorum_kernel::{Budget, Fault, SearchPlan};
use quorum_testing::variants::search;

/// Whether some state of the search never gets a stable leader.
fn gets_stuck(plan: SearchPlan, options: &'static [(&'static str, u32)]) -> bool {
    let plan = SearchPlan { options, property: Some("stable-leader"), within_steps: false, ..plan };
    let job = SearchJob::declared::<RaftComplete>(&plan, None, 1).expect("the start is possible");
    match search(&quorum_etcd::Family::searcher(), &job) {
        SearchResult::Found(_) => true,
        SearchResult::Complete { .. } => false,
        SearchResult::Stopped(limit) => panic!("{limit:?}"),
    }
}

#[test]
fn without_pre_vote_a_server_that_hears_nothing_deposes_every_leader() {
    let budget = Budget::NONE.with(Fault::Cut, 2);
    let two_cuts = SearchPlan { budget, start: "fire n1 election; settle", ..SearchPlan::NEW };
    assert!(gets_stuck(two_cuts, &[("pre-vote", 0), ("check-quorum", 0)]));
    assert!(!gets_stuck(two_cuts, &[]));
}

#[test]
fn without_check_quorum_a_leader_with_one_follower_blocks_elections() {
    let start = "fire n1 election; settle; crash n5; cut n1|n3";
    let one_cut = SearchPlan { servers: 5, budget: Budget::NONE.with(Fault::Cut, 1), start, ..SearchPlan::NEW };
    assert!(gets_stuck(one_cut, &[("voters", 5), ("check-quorum", 0)]));
    assert!(!gets_stuck(one_cut, &[("voters", 5)]));
}
