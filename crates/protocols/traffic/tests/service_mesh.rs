//! The mesh's retries and deadlines, against the figures in chapter 22 of Google's *Site Reliability Engineering*.

use quorum_kernel::NodeId;
use quorum_traffic::service_mesh::{Message, ServiceMesh};

use crate::harness::HasUsers;

type Cluster = crate::harness::Cluster<ServiceMesh>;

fn quiet(args: &str) -> Cluster {
    Cluster::with(&format!("{args} load=0 retries=0 queue=100"))
}

/// How many calls one visit causes at n4, if the three sidecars above it make this many attempts.
fn calls_at_the_end(args: &str, fault: &str, attempts: [u32; 3]) -> u32 {
    let mut cluster = quiet(&format!("4 {args} deadlines=0 timeout=60000"));
    for (number, count) in (1..).zip(attempts) {
        cluster.play(&format!("invoke c1 attempts n{number} {count}"));
    }
    cluster.play(&format!("invoke c1 {fault}; 2; invoke c1 visit; 9000"));
    assert_eq!(cluster.score(), (0, 1));
    cluster.fact("n4", "calls")[0].parse().expect("a number")
}

fn all_attempts() -> impl Iterator<Item = [u32; 3]> {
    (0..64).map(|at| [at % 4 + 1, at / 4 % 4 + 1, at / 16 + 1])
}

const ERRORS: &str = "break n4";
const TIMEOUTS: &str = "work n4 10000";

/// The book's example has four attempts in each of three layers, and 64 at the database.
#[test]
fn without_a_budget_the_last_layer_gets_the_product_of_the_attempts() {
    for attempts in all_attempts() {
        let calls = |args, fault| calls_at_the_end(&format!("retries-multiply {args}"), fault, attempts);
        let product: u32 = attempts.iter().product();
        assert_eq!([calls("attempt-timeout=9000", ERRORS), calls("", TIMEOUTS)], [product; 2], "{attempts:?}");
    }
}

#[test]
fn with_a_budget_the_retries_add_up() {
    for attempts in all_attempts() {
        let sum = 1 + attempts.iter().map(|attempts| attempts - 1).sum::<u32>();
        assert_eq!([ERRORS, TIMEOUTS].map(|fault| calls_at_the_end("", fault, attempts)), [sum; 2], "{attempts:?}");
    }
}

#[test]
fn final_errors_do_not_help_against_timeouts() {
    let calls = |fault| calls_at_the_end("retries-multiply final-errors=1", fault, [3; 3]);
    assert_eq!([ERRORS, TIMEOUTS].map(calls), [3, 27]);
}

/// The book's example: of 30 seconds, A uses 7 and passes on 23, and B uses 4 and passes on 19.
#[test]
fn each_call_gets_the_time_that_is_left() {
    let deadlines = |args: &str| -> Vec<Option<u32>> {
        let mut cluster = quiet(&format!("3 {args} timeout=30000 attempt-timeout=60000"));
        cluster.play("invoke c1 work n1 7000; invoke c1 work n2 4000; 2; invoke c1 visit; 12000");
        cluster.find_in_sent(|message| if let Message::Call(it) = message { Some(it.ms) } else { None })
    };
    assert_eq!(deadlines(""), [30_000, 23_000, 19_000].map(Some));
    assert_eq!(deadlines("renews-deadline"), [30_000, 60_000, 60_000].map(Some));
}

/// n1 gets 300 ms, and works for 210. Then 250 ms are less than it had, but more than it has left.
#[test]
fn a_deadline_is_compared_with_the_time_that_is_left() {
    let holds = |args: &str| {
        let mut cluster = quiet(&format!("2 {args} timeout=300 attempt-timeout=250"));
        cluster.play("invoke c1 work n1 210; 2; invoke c1 visit; 250");
        let verdicts = cluster.run.verdicts();
        verdicts.iter().find(|(property, _)| property.id == "deadlines-shrink").expect("a property").1.holds
    };
    assert_eq!([holds(""), holds("renews-deadline")], [true, false]);
}

#[test]
fn a_deadline_saves_the_work_for_a_user_who_has_left() {
    let calls = |deadlines: u32| {
        let mut cluster = quiet(&format!("4 deadlines={deadlines} attempt-timeout=5000 work=250"));
        cluster.play("invoke c1 visit; 2000").fact("n4", "calls")
    };
    assert_eq!([0, 1].map(calls), [["1"], ["0"]]);
}

#[test]
fn a_request_takes_as_long_as_its_slowest_branch() {
    let cluster = quiet("6 fan-out=2").after("invoke c1 work n5 100; invoke c1 work n6 70; 2; invoke c1 visit; 500");
    // Three services on the path, and six messages.
    assert_eq!(cluster.users().score.total_ms, 10 + 10 + 100 + 6);
    assert_eq!(cluster.receivers("Call"), [1, 2, 3, 4, 5, 6].map(NodeId::server));
}

#[test]
fn a_lost_call_is_retried_and_a_request_for_no_service_is_harmless() {
    let mut cluster = quiet("4");
    cluster.play("invoke c1 break n9; invoke c1 work c1 0; cut n3|n4; invoke c1 visit; 100; heal n3|n4; 500");
    assert_eq!(cluster.score(), (1, 0));
}
