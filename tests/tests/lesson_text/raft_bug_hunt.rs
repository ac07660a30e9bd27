//! What the text of `raft-bug-hunt` says about the runs that its searches find.

use quorum_protocols::raft::Raft;
use quorum_sim::{History, Scenario};
use serde_json::{Value, json};

use super::{act, holds, play};

/// Plays a run of a variant from the start, and checks what is true after each part of it.
fn check_run(mutant: &str, parts: &[(&[&str], Value)]) {
    let scenario = json!({"protocol": "raft", "servers": 3, "clients": 0, "seed": "11", "mutant": mutant});
    let scenario: Scenario = serde_json::from_value(scenario).expect("a scenario");
    let mut history = History::<Raft>::new(scenario).expect("a good scenario");
    for (acts, expected) in parts {
        let moves: Vec<_> = acts.iter().map(|label| act(label)).collect();
        play(&moves, &mut history).unwrap_or_else(|error| panic!("{mutant}: {error}"));
        assert!(holds(expected, &history), "{mutant}: after {acts:?}, {expected} is false");
    }
}

#[test]
fn a_winner_that_forgets_its_vote_votes_for_its_rival() {
    let requests = ["fire n1 election", "deliver n1>n2 RequestVote#1", "fire n3 election"];
    let wins = "deliver n2>n1 Vote#1";
    check_run(
        "forgets-vote",
        &[(&requests, json!({"candidate": {"node": "n3"}})), (&[wins], json!({"leader": {"node": "n1"}}))],
    );
    // The crash comes before n1 has written its no-op. With that in its log, it would refuse to vote for n3.
    let crash = format!("crash after 1 of {wins}");
    let votes_again = [&crash, "restart n1", "deliver n3>n1 RequestVote#1", "deliver n1>n3 Vote#1"];
    check_run(
        "forgets-vote",
        &[(&requests, json!({"no-leader": {}})), (&votes_again, json!({"leader": {"node": "n3", "term": 1}}))],
    );
}

#[test]
fn a_leader_without_a_committed_entry_wins_with_the_old_leaders_vote() {
    let empty = json!({"not": {"log-length": {"node": "n2", "at-least": 1}}});
    check_run(
        "no-log-check",
        &[
            (
                &["fire n1 election", "deliver n1>n2 RequestVote#1", "deliver n2>n1 Vote#1"],
                json!({"leader": {"node": "n1", "term": 1}}),
            ),
            (
                &["deliver n1>n3 AppendEntries#1", "deliver n3>n1 AppendResponse#1"],
                json!({"all": [{"committed": {"node": "n1", "index": 1}}, empty]}),
            ),
            (
                &["fire n2 election", "deliver n2>n1 RequestVote#1", "deliver n1>n2 Vote#1"],
                json!({"leader": {"node": "n2", "term": 2}}),
            ),
        ],
    );
}
