//! The seven steps of <https://github.com/kubernetes/kubernetes/issues/59848>. Its `pod-0` is db-0, and its `node-1` and
//! `node-2` are n5 and n6.

use crate::orchestrator::harness::{Harness, after, broken, running, stored};

#[track_caller]
fn expect(cluster: &Harness, in_store: &[&str], on_nodes: &[&str]) {
    assert_eq!(stored(cluster.world()), in_store);
    assert_eq!(running(cluster.world()), on_nodes);
}

/// Plays steps 1 to 5, and step 6 up to the moment when the list reaches the partitioned API server.
fn until_the_list(args: &str) -> Harness {
    // 1. The controller creates the pod with UID 1 on the first node.
    let mut cluster = after(args, "invoke c1 scale db 1; settle");
    expect(&cluster, &["db-0 #1 on n5"], &["db-0 #1 on n5"]);
    // 2. The pod is deleted. The second API server is already partitioned.
    cluster.run("cut n1|n3; invoke c1 delete db-0; deliver c1>n2 Request; deliver n2>n1 Request");
    expect(&cluster, &["db-0 #1 on n5 marked"], &["db-0 #1 on n5"]);
    // 3. The first node stops the pod, and then removes it through the API.
    cluster.run("deliver n1>n2 Event; deliver n2>n5 Event");
    expect(&cluster, &["db-0 #1 on n5 marked"], &[]);
    cluster.run("deliver n5>n2 Delete; deliver n2>n1 Delete");
    expect(&cluster, &[], &[]);
    // 4. The controller creates a pod with the same name and UID 2 on the second node.
    cluster.run("deliver n1>n2 Reply; deliver n1>n2 Event; deliver n2>n4 Event; deliver n2>n4 Event");
    cluster.run("deliver n4>n2 Create; deliver n2>n1 Create");
    expect(&cluster, &["db-0 #2 on n6"], &[]);
    // 5. The second node starts it.
    cluster.run("settle");
    expect(&cluster, &["db-0 #2 on n6"], &["db-0 #2 on n6"]);
    // 6. The first node's kubelet restarts, and lists its pods at the partitioned API server.
    cluster.run("crash n5; settle; restart n5; deliver n5>n3 List");
    assert!(cluster.holds(r#"{"cache-behind": {"node": "n3"}}"#));
    cluster
}

#[test]
fn a_list_from_a_cache_runs_the_pod_twice() {
    let mut cluster = until_the_list("lists-from-cache");
    assert!(broken(&cluster).is_empty());
    // 7. The first node starts the pod with UID 1, while the second one runs the pod with UID 2.
    cluster.run("deliver n3>n5 Items");
    expect(&cluster, &["db-0 #2 on n6"], &["db-0 #1 on n5", "db-0 #2 on n6"]);
    assert_eq!(broken(&cluster), ["at-most-one"]);
}

#[test]
fn a_list_from_the_store_waits_for_an_api_server_that_reaches_it() {
    let mut cluster = until_the_list("").after("settle");
    assert!(!cluster.holds(r#"{"listed": {"node": "n5"}}"#));
    cluster.run("fire n5 retry; settle");
    assert!(cluster.holds(r#"{"listed": {"node": "n5"}}"#));
    expect(&cluster, &["db-0 #2 on n6"], &["db-0 #2 on n6"]);
}
