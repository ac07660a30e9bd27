//! The checkout's outboxes, inboxes and compensations, in runs with time.

use quorum_kernel::{Budget, Fault, LabProtocol, SearchPlan};
use quorum_messaging::checkout::Checkout;
use quorum_testing::search::{complete, space};

type Cluster = quorum_testing::timed::Cluster<Checkout>;

fn has_status(cluster: &Cluster, customer: &str, status: &str) -> bool {
    cluster.holds(&format!(r#"{{"order": {{"customer": "{customer}", "status": "{status}"}}}}"#))
}

#[test]
fn an_order_waits_in_the_outbox_through_a_crash_of_both_ends() {
    let mut cluster = Cluster::with("5").after("5; crash n1; invoke c1 buy; 50; crash n2; 50");
    assert_eq!(cluster.fact("n2", "outbox"), ["reserve"]);
    cluster.play("restart n2; restart n1; 500");
    assert_eq!([cluster.fact("n3", "shipped"), cluster.fact("n5", "statement")], [["c1"], ["charge"]]);
}

#[test]
fn a_crash_of_any_server_at_any_moment_ends_with_one_ticket_and_one_charge() {
    for (node, ms) in (1..=5).flat_map(|node| (0..20).map(move |ms| (node, ms))) {
        let mut cluster = Cluster::with("5");
        cluster.play(&format!("5; invoke c1 buy; {ms}; crash n{node}; 10; restart n{node}; 2000"));
        let result = [cluster.fact("n3", "shipped"), cluster.fact("n5", "statement")];
        assert_eq!(result, [["c1"], ["charge"]], "n{node} crashes after {ms} ms");
    }
}

#[test]
fn a_reservation_is_visible_to_other_orders_until_it_is_released() {
    let mut cluster = Cluster::with("5 tickets=1").after("5; invoke c1 buy-with-bad-card; 1; invoke c2 buy; 100");
    assert!(has_status(&cluster, "c1", "declined") && has_status(&cluster, "c2", "sold-out"));
    cluster.play("invoke c2 buy; 100");
    assert_eq!(cluster.fact("n3", "shipped"), ["c2"]);
}

#[test]
fn a_deadline_frees_the_ticket_while_the_payment_service_is_down() {
    let mut cluster = Cluster::with("5 tickets=1").after("5; crash n4; invoke c1 buy; 1100");
    assert!(has_status(&cluster, "c1", "timed-out") && cluster.holds(r#"{"free": 1}"#));
    cluster.play("restart n4; 500");
    assert_eq!(cluster.fact("n5", "statement"), ["charge", "refund"]);
}

#[test]
fn a_full_queue_leaves_messages_in_the_outbox() {
    let mut cluster = Cluster::with("5 deadline=100");
    cluster.play("5; crash n4").play(&["invoke c1 buy"; 7].join(";")).play("2000");
    assert!(!cluster.receivers("Rejected").is_empty() && !cluster.fact("n2", "outbox").is_empty());
    cluster.play("restart n4; 3000");
    assert!(cluster.holds(r#"{"all": [{"at-rest": {}}, {"answered": {"client": "c1", "times": 7}}]}"#));
    assert_eq!(cluster.fact("n5", "paid c1"), [cluster.fact("n3", "shipped").len().to_string()]);
}

#[test]
fn no_order_of_events_sells_the_last_ticket_twice() {
    let plan = SearchPlan {
        clients: 2,
        requests: &["c1 buy", "c2 buy"],
        options: &[("tickets", 1)],
        budget: Budget::NONE.with(Fault::Fire, 1),
        ..Checkout::SEARCH
    };
    complete(space::<Checkout>(&plan, None));
}
