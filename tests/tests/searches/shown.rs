//! Protocols that read their clocks: whatever a search finds can be replayed, and ends as the search says.

use quorum_checker::search_job::{SearchJob, SearchResult};
use quorum_kernel::{Bounds, Budget, Fault, Method, Timing};
use quorum_protocols::{IDS, jobs};
use quorum_sim::{EVENTS_MAX, History, Recording};
use serde_json::{Value, json};

use super::{declared, finish};

/// The same search, from this many milliseconds after a client has sent this request.
fn from_the_middle(job: &SearchJob, request: &str, wait_ms: u64) -> SearchJob {
    let info = jobs().info(&job.start.scenario.protocol).expect("it's listed");
    let mut history = History::of(info, job.start.scenario.clone()).expect("it's valid");
    history.advance(100_000, EVENTS_MAX).expect("it's short");
    history.act(info.parse(&format!("invoke {request}")).expect("it's a request")).expect("the client is idle");
    history.advance(100_000 + wait_ms * 1_000, EVENTS_MAX).expect("it's short");
    SearchJob { start: Recording::of(&history), method: Method::BreadthFirst, ..job.clone() }
}

/// Whether the search finds a run. If it does, the run has to reach the goal.
fn reaches(job: &SearchJob, goal: &Value) -> bool {
    let SearchResult::Found(found) = finish(&job.clone().looking_for(goal), 3_000) else { return false };
    let jobs = jobs();
    let protocol = jobs.protocol(&job.start.scenario.protocol).expect("it's listed");
    let replay = found.recording.replay_with(protocol.info).expect("it's valid");
    assert_eq!(replay.departure, None);
    assert!(protocol.condition(goal).expect("it's a condition").holds(replay.history.run()), "{goal}");
    true
}

#[test]
fn a_later_write_to_a_register_is_shown() {
    let job = from_the_middle(&declared("crdt", None), "c1 set open", 20);
    let job =
        SearchJob { requests: vec!["c2 set closed".to_owned()], budget: Budget::NONE.with(Fault::Fire, 2), ..job };
    assert!(reaches(&job, &json!({"sign": {"peer": "c1", "value": "closed"}})));
}

#[test]
fn runs_are_shown_from_the_middle_and_with_bounded_time() {
    let jobs = jobs();
    let protocols = Vec::from_iter(IDS.iter().filter(|id| jobs.info(id).is_some_and(|it| (it.reads_clock)())));
    assert!(protocols.contains(&&"crdt") && protocols.contains(&&"spanner"));
    for id in protocols {
        let job = declared(id, None);
        let request = job.requests[0].clone();
        let job = SearchJob { requests: vec![request.clone()], budget: Budget::NONE.with(Fault::Fire, 2), ..job };
        let answered = |times: u32| json!({"answered": {"client": &request[..2], "times": times}});
        let mut reached = 0;
        for wait_ms in [3, 25, 700] {
            let job = from_the_middle(&job, &request, wait_ms);
            reached += (1..=2).filter(|times| reaches(&job, &answered(*times))).count();
        }
        assert!(reached >= 2, "{id}: only {reached} runs were found");
        let timing = Timing::Bounded(Bounds { delay: Some(1), drift: Some(3), pause: None });
        reaches(&SearchJob { start: job.start.begun(), timing, ..job }, &answered(1));
    }
}

#[test]
fn a_goal_can_have_two_moments_and_their_order_matters() {
    let job = SearchJob { requests: Vec::new(), budget: Budget::NONE.with(Fault::Fire, 1), ..declared("raft", None) };
    let ask = |first: &Value, later: &Value| {
        let job = job.clone().looking_for(&json!({"first": first, "later": later}));
        assert_eq!(jobs().objection(&job), None);
        match finish(&job, 100_000) {
            SearchResult::Found(found) => Some(found.actions),
            SearchResult::Complete { .. } => None,
            other => panic!("{other:?}"),
        }
    };
    let role = |role: &str| json!({"role": {"node": "n1", "role": role}});
    assert_eq!(ask(&role("candidate"), &role("leader")), Some(3));
    assert_eq!(ask(&role("leader"), &role("candidate")), None, "that needs a second timeout");
    assert_eq!(ask(&role("leader"), &role("leader")), Some(4));
    let missing = job.clone().looking_for(&json!({"first": {"down": {"node": "n9"}}, "later": role("leader")}));
    assert!(jobs().objection(&missing).is_some());
}
