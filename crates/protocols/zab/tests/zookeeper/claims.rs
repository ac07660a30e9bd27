//! What the paper and the recipes say. Section numbers refer to the paper.

use quorum_kernel::{NodeId, TraceEvent};
use quorum_zab::zookeeper::{Note, Op, Outcome, Request};

use super::harness::{Cluster, ensemble, events};

/// Runs a script in a correct cluster, which has to stay safe, and returns its replies.
fn replies(script: &str) -> Vec<String> {
    let cluster = ensemble("").after(script);
    assert_eq!(cluster.violated, None);
    cluster.replies
}

/// §2.2.
#[test]
fn a_conditional_write_needs_the_current_version() {
    let script = "ask c1 create /x a; ask c2 set-if /x b 0; ask c1 set-if /x c 0; ask c1 delete-if /x 0; ask c3 get /x";
    assert_eq!(replies(script), ["/x", "v1", "bad-version", "bad-version", "b (v1)"]);
}

/// §2.1.
#[test]
fn a_sequence_number_is_never_used_again() {
    let script = "ask c1 create /q a; ask c1 create-sequential /q/n a; ask c1 delete /q/n0000000000; ask c2 create-sequential /q/n a";
    assert_eq!(replies(script)[3], "/q/n0000000001");
}

/// §2.1.
#[test]
fn an_ephemeral_znode_ends_with_its_session() {
    for end in ["ask c1 close", "crash c1; settle; fire n3 session c1.1; settle"] {
        let script = format!("ask c1 create-ephemeral /e a; ask c1 create /p a; {end}; ask c2 children /");
        assert_eq!(replies(&script).last().expect("an answer"), "[election lock p]");
    }
}

/// §2.1.
#[test]
fn a_watch_fires_once() {
    let transcript = ensemble("").run("ask c1 create /x a; ask c2 get-watch /x; ask c1 set /x b; ask c1 set /x c");
    assert_eq!(events(&transcript), ["c2 data-changed /x"]);
}

#[test]
fn a_client_that_reconnects_gets_missed_events_and_keeps_its_other_watches() {
    let mut cluster = ensemble("");
    cluster.run("ask c2 create /x a; ask c1 get-watch /x; ask c1 exists-watch /y; fire c1 silence; ask c2 set /x b");
    assert_eq!(events(&cluster.run("fire c1 reconnect; settle")), ["c1 data-changed /x"]);
    assert_eq!(events(&cluster.run("ask c2 set /x c; ask c2 create /y a")), ["c1 created /y"]);
}

/// c3's write is committed and answered, but n1 hasn't got the Commit.
const N1_LAGS: &str = "ask c3 create /x old; invoke c3 set /x new; deliver c3>n3 Call
    deliver n3>n2 Proposal; deliver n2>n3 Ack; deliver n3>c3 Answer";

/// §4.4.
#[test]
fn a_read_can_be_stale_until_the_client_calls_sync() {
    let read = "invoke c1 get /x; deliver c1>n1 Call; deliver n1>c1 Answer";
    let mut cluster = ensemble("");
    cluster.run(&format!("{N1_LAGS}; {read}; invoke c1 sync; deliver c1>n1 Call; deliver n1>n3 Sync"));
    assert!(cluster.command("deliver n3>n1 Synced").is_err(), "the answer is behind the Commit");
    cluster.run(&format!("settle; {read}"));
    assert_eq!(cluster.replies, ["/x", "v1", "old (v0)", "ok", "new (v1)"]);
}

/// §4.4.
#[test]
fn sync_waits_for_the_leaders_proposals() {
    let mut cluster = ensemble("");
    cluster.run("invoke c3 create /x a; deliver c3>n3 Call; invoke c1 sync; deliver c1>n1 Call; deliver n1>n3 Sync");
    assert_eq!(cluster.in_flight("n3>n1", "Synced"), []);
    cluster.run("deliver n3>n2 Proposal; deliver n2>n3 Ack");
    assert_eq!(cluster.in_flight("n3>n1", "Synced").len(), 1);
}

/// §4.4: `sync` sends no null transaction.
#[test]
fn a_replaced_leader_answers_sync_and_a_stale_read() {
    let mut cluster = ensemble("");
    cluster.run("ask c3 create /x old");
    for script in [
        "fire n1 patience; fire n2 patience; disconnect n1>c1",
        "fire n1 decide; fire n2 decide",
        "fire c1 reconnect; invoke c1 set /x new",
    ] {
        cluster.run(script);
        // n3 doesn't hear any of this.
        while let Some(flight) = cluster.flights_listed().lines().find(|flight| !flight.contains("n3")) {
            cluster.run(&format!("deliver {flight}"));
        }
    }
    cluster.run("invoke c3 sync; invoke c3 get /x; deliver c3>n3 Call; deliver n3>c3 Answer");
    cluster.run("deliver c3>n3 Call; deliver n3>c3 Answer");
    assert_eq!(cluster.replies, ["/x", "v1", "ok", "old (v0)"]);
}

#[test]
fn a_lost_connection_hides_whether_a_write_happened() {
    let lost = |message: &str| replies(&format!("invoke c3 create /x a; {message}; settle; ask c1 exists /x"));
    assert_eq!(lost("drop c3>n3 Call"), ["connection-loss", "no-node"]);
    let answer = "deliver c3>n3 Call; deliver n3>n1 Proposal; deliver n1>n3 Ack; drop n3>c3 Answer";
    assert_eq!(lost(answer), ["connection-loss", "v0"]);
}

#[test]
fn a_create_from_an_old_connection_is_dropped() {
    let mut cluster = ensemble("");
    cluster.run(
        "invoke c1 lock; deliver c1>n1 Call; fire c1 silence; fire c1 reconnect
        deliver c1>n2 Connect; deliver n2>n3 Sync; deliver n3>n2 Synced; deliver n2>c1 Connected
        deliver c1>n2 Call; deliver n2>c1 Answer",
    );
    assert!(cluster.run("deliver n1>n3 Forward; settle").contains("zookeeper-moved"));
    assert_eq!((cluster.violated, cluster.replies), (None, vec!["token 1".to_owned()]));
}

#[test]
fn a_session_and_its_lock_survive_a_new_leader() {
    let script = "ask c1 lock; crash n3; settle; fire n1 decide; fire n2 decide; settle; fire c1 reconnect; settle
        ask c1 children /lock";
    assert_eq!(replies(script), ["token 1", "[c1.1-0000000000]"]);
}

/// §2.4.
#[test]
fn a_release_wakes_only_the_next_client() {
    for (take, release) in [("lock", "unlock"), ("lead", "resign")] {
        let mut cluster = ensemble("");
        let transcript = cluster.run(&format!("ask c3 {take}; ask c2 {take}; ask c1 {take}; ask c3 {release}"));
        assert!(matches!(&events(&transcript)[..], [event] if event.starts_with("c2 deleted")));
        cluster.replies.sort();
        assert_eq!(cluster.replies, ["ok", "token 1", "token 2"]);
    }
}

/// §2.4.
#[test]
fn a_client_whose_predecessor_gives_up_keeps_waiting() {
    let script = "ask c1 lock; ask c2 lock; ask c3 lock; crash c2; settle; fire n3 session c2.1; settle";
    assert_eq!(replies(script), ["token 1"]);
    assert_eq!(replies(&format!("{script}; ask c1 unlock")).last().expect("an answer"), "token 3");
}

#[test]
fn only_fencing_stops_a_holder_whose_session_has_expired() {
    let late_write = |args| {
        let mut cluster = ensemble(args);
        cluster.run("ask c1 increment; fire n3 session c1.1; settle; ask c2 increment; fire c2 work; settle");
        cluster.run("fire c1 work; settle; fire c1 reconnect; settle");
        (cluster.run("check").contains("no-lost-update BROKEN"), cluster.replies)
    };
    assert_eq!(late_write("fencing=0"), (true, vec!["ok".to_owned(), "ok".to_owned()]));
    assert_eq!(late_write("fencing=1"), (false, vec!["ok".to_owned(), "fenced".to_owned()]));
}

#[test]
fn requests_that_would_break_a_recipe_fail() {
    let script = "ask c1 lock; ask c1 lock; ask c1 increment; ask c2 delete /lock/c1.1-0000000000; ask c2 unlock
        ask c2 delete /; ask c2 create / a; ask c2 create /locker a";
    let expected = ["token 1", "token 1", "already-held", "reserved", "ok", "not-empty", "node-exists", "/locker"];
    assert_eq!(replies(script), expected);
    for request in ["get x", "get /a/", "get /a//b", "get /..", "set-if /x a -1"] {
        assert!(request.parse::<Request>().is_err(), "{request}");
    }
}

#[test]
fn a_single_server_restores_its_sessions_and_times_them_again() {
    let mut cluster = Cluster::of(2, 2);
    cluster.run("ask c1 lock; crash n1; restart n1; settle; ask c2 lock; fire n1 session c1.1; settle");
    assert_eq!(cluster.replies, ["token 1", "token 2"]);
}

#[test]
fn a_lost_disk_breaks_the_order_of_writes() {
    let mut cluster = Cluster::of(2, 2);
    cluster.run("ask c1 create /x a; wipe n1; restart n1; settle; ask c2 create /x b");
    assert_eq!(cluster.violated, Some("write-order"));
}

#[test]
fn an_answer_that_shows_a_change_before_its_event_is_a_violation() {
    let cluster = ensemble("").after("ask c1 create /x a; ask c1 get-watch /x");
    let violation_after = |version| {
        let (op, mut monitor) = ("exists /x".parse::<Op>().expect("a call"), cluster.monitor().clone());
        let note = Note::Answered { op, outcome: Outcome::Version { version }, position: 9 };
        monitor.observe(cluster.world(), &[TraceEvent::Noted { node: NodeId::client(1), note }]);
        monitor.violation(cluster.world()).map(|(property, _)| property.id)
    };
    assert_eq!([0, 1].map(violation_after), [None, Some("events-first")]);
}
