//! The orchestrator's rules, and the conditions for lessons.

use quorum_orchestrator::orchestrator::Request;

use crate::orchestrator::harness::{after, broken, running, stored};

const BOTH_SETS: &str = "invoke c1 scale db 1; settle; invoke c1 scale web 2; settle";
const EVICT_N5: &str = "isolate n5; fire n4 silence n5; fire n4 evict n5; settle";

#[test]
fn pods_go_to_the_ready_nodes_in_turn() {
    let cluster = after("7", "fire n4 silence n6; invoke c1 scale web 3; settle");
    assert_eq!(stored(cluster.world()), ["web-1 #1 on n5", "web-2 #2 on n7", "web-3 #3 on n5"]);
}

#[test]
fn scaling_down_deletes_the_last_pods() {
    let mut cluster = after("", "invoke c1 scale db 2; settle; invoke c1 scale web 2; settle");
    cluster.run("invoke c1 scale db 1; invoke c1 scale web 1; settle");
    assert_eq!(running(cluster.world()), ["web-3 #3 on n5", "db-0 #1 on n5"]);
}

#[test]
fn a_marked_pod_is_replaced_in_a_replica_set_but_not_in_a_stateful_set() {
    let mut cluster = after("", BOTH_SETS).after(EVICT_N5);
    let pods = ["web-2 #2 on n6", "web-3 #3 on n5 marked", "web-4 #4 on n6", "db-0 #1 on n5 marked"];
    assert_eq!(stored(cluster.world()), pods);
    cluster.run("rejoin n5; fire n5 retry; settle");
    assert!(cluster.holds(r#"{"converged": {}}"#));
    assert!(broken(&cluster).is_empty());
}

#[test]
fn a_forced_deletion_runs_the_pod_twice_if_its_node_is_only_cut_off() {
    let cluster = after("", &format!("{BOTH_SETS}; {EVICT_N5}; invoke c1 force-delete db-0; settle"));
    assert_eq!(broken(&cluster), ["at-most-one"]);
}

#[test]
fn nothing_is_evicted_while_no_node_reports() {
    let mut cluster = after("", BOTH_SETS);
    let before = stored(cluster.world());
    cluster.run("fire n4 silence n5; fire n4 silence n6; fire n4 evict n5; fire n4 evict n6; fire n4 resync; settle");
    assert_eq!(stored(cluster.world()), before);
    // The first node that's back doesn't cost the other one its pods at once.
    cluster.run("fire n5 heartbeat; settle");
    assert_eq!(stored(cluster.world()), before);
    cluster.run("fire n4 evict n6; settle");
    assert!(cluster.holds(r#"{"runs": {"node": "n5", "pod": "web-4"}}"#));
}

#[test]
fn expired_expectations_cause_a_surplus_pod_that_is_deleted_again() {
    let mut cluster = after("", "invoke c1 scale web 1; deliver c1>n2 Request; deliver n2>n1 Request");
    cluster.run("deliver n1>n2 Event; deliver n2>n4 Event; fire n4 resync");
    assert_eq!(cluster.in_flight("n4>n2", "Create").len(), 1);
    assert!(cluster.holds(r#"{"creating": {}}"#));
    cluster.run("fire n4 expectations; settle");
    assert!(!cluster.holds(r#"{"creating": {}}"#));
    assert_eq!(broken(&cluster), ["no-surplus"]);
    assert_eq!(running(cluster.world()), ["web-1 #1 on n5"]);
}

#[test]
fn a_list_after_a_lost_connection_waits_until_the_cache_has_caught_up() {
    let mut cluster = after("", "invoke c1 scale db 1; settle; cut n1|n3; invoke c1 delete db-0; settle");
    cluster.run("crash n2; settle; fire n5 retry; deliver n5>n3 List");
    assert!(cluster.in_flight("n3>n5", "Items").is_empty());
    cluster.run("heal n1|n3; fire n3 retry; deliver n3>n1 Read; deliver n1>n3 Snapshot; deliver n3>n5 Items");
    assert_eq!(running(cluster.world()), ["db-0 #2 on n6"]);
}

#[test]
fn the_answer_to_a_list_from_before_a_restart_is_not_used() {
    let mut cluster = after("", "crash n5; settle; restart n5; deliver n5>n3 List; deliver n3>n1 Read");
    cluster.run("crash n5; restart n5; crash n5; restart n5");
    // The first list's snapshot stays in flight until the third list has reached the same API server.
    while cluster.in_flight("n3>n1", "Read").is_empty() {
        let before = cluster.flights_listed();
        cluster.run_what_can("disconnect n5>n3; disconnect n3>n5; deliver n5>n3 List");
        if before == cluster.flights_listed() {
            cluster.run("fire n5 retry; fire n5 retry");
        }
    }
    cluster.run("deliver n1>n3 Snapshot");
    assert!(cluster.in_flight("n3>n5", "Items").is_empty());
    cluster.run("deliver n3>n1 Read; deliver n1>n3 Snapshot");
    assert_eq!(cluster.in_flight("n3>n5", "Items").len(), 1);
}

#[test]
fn containers_outlive_their_kubelet() {
    let cluster = after("", "invoke c1 scale db 1; settle; crash n5; settle");
    assert_eq!(running(cluster.world()), ["db-0 #1 on n5"]);
}

#[test]
fn requests_with_unknown_sets_or_too_many_pods_are_rejected() {
    for request in ["scale web 10", "scale cache 1", "delete db", "delete db-x", "force-delete"] {
        assert!(request.parse::<Request>().is_err(), "{request}");
    }
}

#[test]
fn conditions_tell_a_healthy_cluster_from_one_with_an_evicted_node() {
    let healthy = after("", BOTH_SETS);
    let evicted = after("", &format!("{BOTH_SETS}; cut n1|n3; {EVICT_N5}"));
    for (condition, before, afterward) in [
        (r#"{"runs": {"node": "n6", "pod": "web-4"}}"#, false, true),
        (r#"{"web-containers": 2}"#, true, false),
        (r#"{"db-containers": 1}"#, true, true),
        (r#"{"db-containers": 0}"#, false, false),
        (r#"{"stored-pod": {"pod": "db-0", "node": "n5", "terminating": true}}"#, false, true),
        (r#"{"not-ready": {"node": "n5"}}"#, false, true),
        (r#"{"cache-behind": {"node": "n3"}}"#, false, true),
        (r#"{"listed": {"node": "n99"}}"#, false, false),
        (r#"{"converged": {}}"#, true, false),
    ] {
        assert_eq!((healthy.holds(condition), evicted.holds(condition)), (before, afterward), "{condition}");
    }
}
