//! A failure says what has happened in its run.

use quorum_text::say;

use super::{JOB, LOCK, PAXOS, Part, STORE};

#[track_caller]
fn assert_says(part: Part, test: &str, edit: (&str, &str), expected: &str) {
    let why = say(&part.test(Some(test), &part.edited(&[edit])).expect("it's wrong").why);
    assert!(why.contains(expected), "{why}");
}

#[test]
fn a_stuck_run_names_the_request_and_when_it_was_sent() {
    // Each request takes three events.
    let ignores_third = ("const isNew", "if (op.id === 3) return; const isNew");
    let expected = "“append x 2” never succeeded. It has been waiting for request 3 since event 7, at ";
    assert_says(STORE, "one-client", ignores_third, expected);
    assert_says(STORE, "random-network", ignores_third, "waiting for request 3 since event ");
    let ignores_late = ("const isNew", "if (op.id === 60) return; const isNew");
    assert_says(LOCK, "long-run", ignores_late, "“release” never succeeded. It has been waiting for request 60 since");
}

#[test]
fn a_stuck_job_names_its_task() {
    assert_says(JOB, "dead-worker", ("this.setTimer", "void "), "waiting for map 0, which c1 got in event 3 ");
    let repeats = ("request(client, op) {", "request(client, op) { return this.reply(client, TASKS[0]);");
    let expected =
        "c1 began “work” in event 1, at 0 ms, and still isn’t done. The job is waiting for map 1, which no worker";
    assert_says(JOB, "one-client", repeats, expected);
}

#[test]
fn a_crash_between_two_writes_is_told_apart_from_an_early_message() {
    let write = "this.disk.accepted = { ballot, value };";
    let apart = "this.disk.accepted.ballot = ballot; this.disk.at = ballot; this.disk.accepted.value = value;";
    assert_says(PAXOS, "unsaved", (write, apart), "crashed after it had saved this.disk.a");
    let early = format!("this.send(from, {{ kind: 'Accepted', ballot }}); {write}");
    assert_says(PAXOS, "unsaved", (write, &early), "crashed after it had sent “Accepted” to n");
}

#[test]
fn a_long_value_is_cut_down_to_where_it_differs() {
    let edit = ("old + op.value", "old + (old.length === 40 ? '!' : op.value)");
    let why = say(&STORE.test(Some("long-run"), &STORE.edited(&[edit])).expect("it's wrong").why);
    let (_, answer) = why.split_once("“…").expect("the start is left out");
    assert_eq!(answer.find('!'), Some(8), "{why}");
}
