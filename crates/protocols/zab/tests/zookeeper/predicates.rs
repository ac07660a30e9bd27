//! The conditions and facts that lessons can use, and the legend.

use std::collections::BTreeSet;

use quorum_kernel::Inspect;
use quorum_zab::zookeeper::ZooKeeper;

use super::harness::{Cluster, ensemble};

#[test]
fn each_condition_becomes_true_with_its_step() {
    let mut cluster = Cluster::of(4, 2);
    for (script, json) in [
        ("settle", r#"{"leader": {"node": "n3"}}"#),
        ("ask c1 sync", r#"{"session": {"client": "c1"}}"#),
        ("ask c2 sync", r#"{"connected": {"client": "c2", "node": "n2"}}"#),
        ("ask c1 create /x a", r#"{"value": {"node": "n2", "path": "/x", "value": "a"}}"#),
        ("ask c2 get /x", r#"{"saw": {"client": "c2", "path": "/x", "value": "a"}}"#),
        ("ask c1 set /x b", r#"{"outdated": {"client": "c2"}}"#),
        ("ask c2 get-watch /x", r#"{"watching": {"client": "c2"}}"#),
        ("ask c1 delete /x", r#"{"notified": {"client": "c2"}}"#),
        ("invoke c2 get /x", r#"{"asks": {"client": "c2"}}"#),
        ("settle", r#"{"answered": {"client": "c2", "times": 4, "with": "no-node"}}"#),
        ("ask c2 lead", r#"{"leads": {"client": "c2"}}"#),
        ("ask c1 increment", r#"{"works": {"client": "c1"}}"#),
        ("ask c2 lock", r#"{"waits": {"client": "c2"}}"#),
        ("fire c1 work; settle", r#"{"counter": 1}"#),
        ("ask c1 lock; fire n3 session c2.1; settle", r#"{"holders-at-least": 2}"#),
        (
            "ask c1 unlock; ask c2 unlock; fire c2 reconnect; settle; ask c1 sync",
            r#"{"answered": {"client": "c1", "times": 8}}"#,
        ),
        ("ask c1 lock", r#"{"holds": {"client": "c1"}}"#),
    ] {
        assert!(!cluster.holds(json), "{json} is true too early");
        cluster.run(script);
        assert!(cluster.holds(json), "{json} is false");
    }
}

#[test]
fn facts_show_the_queue_and_the_data() {
    let mut cluster = ensemble("");
    cluster.run("ask c2 lock; ask c1 lock; ask c3 create /x a; ask c3 get /x; ask c3 set /x b");
    let fact = |node: &str, name, key| ZooKeeper::fact(&cluster.world().node(node.parse().expect("a node")), name, key);
    assert_eq!(fact("n1", "queue", ""), ["c2", "c1"]);
    assert_eq!(fact("n1", "value", "/x"), ["b"]);
    assert_eq!(fact("c3", "saw", "/x"), ["a"]);
    assert_eq!(fact("n4", "counter", ""), ["0"]);
}

#[test]
fn the_legend_has_no_duplicates() {
    let legend = ZooKeeper::legend();
    assert_eq!(legend.iter().map(|(look, _)| look).collect::<BTreeSet<_>>().len(), legend.len());
}
