//! Each condition for lessons becomes true when it should, and the facts follow the run.

use quorum_etcd::etcd::Etcd;
use quorum_kernel::Inspect;

use crate::etcd::harness::{Harness, elected};

#[test]
fn each_condition_is_false_before_its_step_and_true_after_it() {
    let steps: &[(&str, &[&str])] = &[
        ("fire n1 election", &[r#"{"leader": {}}"#, r#"{"leader": {"node": "n1"}}"#]),
        ("invoke c2 watch x", &[r#"{"result": {"client": "c2", "is": "ok"}}"#, r#"{"watches": {"client": "c2"}}"#]),
        (
            "invoke c1 put x 1",
            &[
                r#"{"value": {"node": "n3", "key": "x", "value": "1"}}"#,
                r#"{"revision": {"node": "n3", "at-least": 2}}"#,
                r#"{"applied": {"node": "n3", "at-least": 2}}"#,
                r#"{"saw": {"client": "c2", "revision": 2}}"#,
            ],
        ),
        ("invoke c1 get x", &[r#"{"read": {"client": "c1", "value": "1"}}"#]),
        ("invoke c1 delete x", &[r#"{"value": {"node": "n1", "key": "x", "value": null}}"#]),
        ("invoke c1 increment", &[r#"{"holds": {"client": "c1"}}"#, r#"{"works": {"client": "c1"}}"#]),
        ("invoke c2 lock", &[r#"{"queued": {"client": "c2"}}"#, r#"{"waits": {"client": "c2"}}"#]),
        ("fire n1 lease c1.1", &[r#"{"holders-at-least": 2}"#, r#"{"result": {"client": "c2", "is": "locked"}}"#]),
        ("fire c1 work", &[r#"{"counter": 1}"#]),
    ];
    let mut cluster = Harness::with("");
    for (action, conditions) in steps {
        conditions.iter().for_each(|json| assert!(!cluster.holds(json), "{json} before {action}"));
        cluster.run(&format!("{action}; settle"));
        conditions.iter().for_each(|json| assert!(cluster.holds(json), "{json} after {action}"));
    }
    assert!(!cluster.holds(r#"{"holds": {"client": "c9"}}"#) && !cluster.holds(r#"{"leader": {"node": "n4"}}"#));
}

#[test]
fn facts_show_the_data_the_queue_and_what_clients_have_seen() {
    let mut cluster = elected("");
    cluster.run("invoke c1 watch x; invoke c1 put x 1; invoke c1 delete x; invoke c1 put x 2; settle");
    cluster.run(
        "invoke c2 increment; settle; fire c2 work; invoke c2 lock; invoke c2 get x; settle; invoke c1 lock; settle",
    );
    let fact = |node: &str, name| Etcd::fact(&cluster.world().node(node.parse().unwrap()), name, "x").join(" ");
    let facts =
        [("n3", "value"), ("n3", "revision"), ("n3", "queue"), ("c1", "seen"), ("c2", "read"), ("n4", "counter")];
    assert_eq!(facts.map(|(node, name)| fact(node, name)), ["2", "8", "c2 c1", "1 - 2", "2", "1"]);
}
