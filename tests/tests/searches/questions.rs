//! Questions that name a missing node or contradict themselves are refused, and no others.

use quorum_kernel::Fault;
use quorum_lesson::author::{Argument, Predicate};
use quorum_protocols::{IDS, jobs};
use quorum_sim::{EVENTS_MAX, History};
use quorum_text::say;
use serde_json::{Value, json};

use super::{MAIN_SYSTEMS, declared};

fn objection(protocol: &str, condition: &Value) -> Option<String> {
    let mut job = declared(protocol, None).looking_for(condition);
    job.budget = job.budget.with(Fault::Crash, 9);
    jobs().objection(&job).as_ref().map(say)
}

#[test]
fn a_node_that_the_cluster_lacks_is_named() {
    for (protocol, condition, node) in [
        ("raft", json!({"role": {"node": "n5", "role": "leader"}}), "n5"),
        ("raft", json!({"any": [{"leader": {}}, {"not": {"down": {"node": "n4"}}}]}), "n4"),
        ("raft", json!({"no-leader": {"among": ["n1", "n6"]}}), "n6"),
        ("paxos", json!({"preparing": {"ballot": "1.n7"}}), "n7"),
        ("chord", json!({"answered": {"client": "c8"}}), "c8"),
    ] {
        let why = objection(protocol, &condition).unwrap_or_default();
        assert!(why.contains(&format!("is about {node}, but this cluster only has n1, n2")), "{condition}: {why}");
    }
    let why = objection("raft", &json!({"answered": {"client": "n1"}}));
    assert_eq!(why.as_deref(), Some("The question needs a client, such as c1, but n1 is a server."));
    assert_eq!(objection("raft", &json!({"value": {"node": "n1", "key": "n8", "value": "n9"}})), None);
}

#[test]
fn a_goal_that_needs_more_crashes_than_it_allows_is_refused() {
    let down = |node: &str| json!({"down": {"node": node}});
    let needs_more = |goal: Value| {
        let mut job = declared("raft", None).looking_for(&goal);
        job.budget = job.budget.with(Fault::Crash, 1).with(Fault::Wipe, 0);
        jobs().objection(&job).is_some_and(|why| say(&why).contains("takes 2 servers down at once"))
    };
    assert!(needs_more(json!({"down-at-least": 2})) && needs_more(json!({"all": [down("n1"), down("n2")]})));
    assert!(!needs_more(json!({"any": [down("n1"), {"down-at-least": 2}]})));
    assert!(!needs_more(json!({"all": [down("n1"), down("n1"), {"not": down("n2")}]})));
}

#[test]
fn a_contradiction_is_refused_with_the_parts_that_cause_it() {
    let two_leaders = json!({"all": [{"leader": {"term": 1}}, {"candidate": {}}, {"leader": {"term": 2}}]});
    let why = objection("raft", &two_leaders).unwrap_or_default();
    assert!(why.contains(": “leader (term 1)” is true and “leader (term 2)” is true. “leader” only means"), "{why}");
    let role = |role: &str| json!({"role": {"node": "n1", "role": role}});
    for (protocol, parts) in [
        ("raft", json!([role("leader"), role("follower")])),
        ("raft", json!([role("leader"), {"no-leader": {}}])),
        ("raft", json!([role("follower"), {"down": {"node": "n1"}}])),
        ("raft", json!([{"not": {"leader": {}}}, {"not": {"no-leader": {}}}])),
        ("raft", json!([{"leader": {"term": 1, "term-at-least": 2}}])),
        ("raft", json!([{"leader": {"node": "n1"}}, {"not": {"leader": {}}}])),
        ("raft", json!([{"term-at-least": 3}, {"not": {"term-at-least": 2}}])),
        ("raft", json!([{"any": [role("leader"), role("candidate")]}, role("follower")])),
        ("raft", json!([{"any": []}])),
        ("zab", json!([{"primary": {"node": "n1"}}, {"primary": {"node": "n2"}}])),
        ("paxos", json!([{"chosen": {"value": "A"}}, {"chosen": {"value": "B"}}])),
        ("two-phase-commit", json!([{"balance": {"node": "n2", "is": 1}}, {"balance": {"node": "n2", "is": 2}}])),
        ("redis-lock", json!([{"holders-at-least": 2}, {"not": {"holds": {}}}])),
        ("hash-ring", json!([{"moved": {"at-least": 3, "at-most": 2}}])),
        ("chord", json!([{"found": {}}, {"not": {"any": [{"found": {}}]}}])),
        ("kafka", json!([{"down": {"node": "n1"}}, {"paused": {"node": "n1"}}])),
    ] {
        let why = objection(protocol, &json!({ "all": parts })).unwrap_or_default();
        assert!(why.contains("contradicts itself") || why.contains("empty list"), "{parts}: {why}");
    }
}

#[test]
fn people_can_ask_whether_a_guarantee_holds() {
    let leads = |node: &str| json!({"role": {"node": node, "role": "leader"}});
    let knows = |node: &str, value: &str| json!({"knows": {"node": node, "value": value}});
    assert_eq!(objection("raft", &json!({"all": [leads("n1"), leads("n2")]})), None);
    assert_eq!(objection("paxos", &json!({"all": [knows("n1", "A"), knows("n2", "B")]})), None);
    assert_eq!(objection("redis-lock", &json!({"holders-at-least": 2})), None);
    let many_cases = vec![json!({"any": [leads("n1"), leads("n2"), leads("n3")]}); 40];
    let and_none = json!({"all": [{"all": many_cases}, {"no-leader": {}}]});
    assert_eq!(objection("raft", &and_none), None, "it gives up instead of trying 3^40 cases");
}

fn values(name: &str, argument: &Argument) -> Vec<Value> {
    match argument {
        Argument::Node if name == "client" => vec![json!("c1")],
        Argument::Node => ["n1", "n2"].map(Value::from).into(),
        Argument::Number => [0, 1, 2].map(Value::from).into(),
        Argument::Text => ["x", "1", "A", "1.1", "1.n1", "T1.1"].map(Value::from).into(),
        Argument::OneOf(values) => values.clone(),
    }
}

/// A predicate with each combination of some small arguments.
fn conditions(predicate: &Predicate) -> Vec<Value> {
    let mut all = predicate.takes.as_ref().map_or_else(|| vec![json!({})], |argument| values("", argument));
    for (name, argument, is_required) in &predicate.arguments {
        let without = if *is_required { Vec::new() } else { all.clone() };
        let with = |value: Value| {
            all.clone().into_iter().map(move |mut arguments| {
                arguments[name] = value.clone();
                arguments
            })
        };
        all = values(name, argument).into_iter().flat_map(with).chain(without).collect();
    }
    all.into_iter().map(|arguments| json!({ &predicate.name: arguments })).collect()
}

#[test]
fn a_description_of_a_real_state_is_never_refused() {
    let schema: Value = include_str!("../../../lessons/lesson.schema.json").parse().expect("it's JSON");
    let jobs = jobs();
    for id in MAIN_SYSTEMS {
        let (protocol, mut job) = (jobs.protocol(id).expect("it's listed"), declared(id, None));
        (job.start, job.budget) = (job.start.begun(), job.budget.with(Fault::Crash, 1));
        job.start.scenario.clients = job.start.scenario.clients.max(1);
        let predicates = Predicate::all(&schema, IDS.iter().position(|other| *other == id).expect("it's listed"));
        let read = |json: Value| protocol.condition(&json).ok().map(|condition| (json, condition));
        let all: Vec<_> = predicates.iter().flat_map(conditions).filter_map(read).collect();
        assert!(all.len() > 50, "{id} has {} conditions", all.len());
        let request = format!("invoke c1 {}", (protocol.info.sample_requests)()[0]);
        let mut history = History::of(protocol.info, job.start.scenario.clone()).expect("it's valid");
        for action in [&request, "crash n1", "pause n2", "restart n1", "resume n2", &request] {
            history.act(protocol.info.parse(action).expect("it's a label")).expect(action);
            for wait_ms in [0, 15, 15, 400] {
                history.advance(history.at() + wait_ms * 1_000, EVENTS_MAX).expect("it's short");
                let (true_ones, false_ones): (Vec<_>, Vec<_>) = all.iter().partition(|it| it.1.holds(history.run()));
                for some in false_ones.chunks(60) {
                    let denied = some.iter().map(|(json, _)| json!({ "not": json }));
                    let parts: Vec<Value> = true_ones.iter().map(|(json, _)| json.clone()).chain(denied).collect();
                    let why = jobs.objection(&job.clone().looking_for(&json!({ "all": parts })));
                    assert_eq!(why.as_ref().map(say), None, "{id}, after {action}");
                }
            }
        }
    }
}
