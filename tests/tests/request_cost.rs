//! The measured cost of a call matches the theory.

use quorum_kernel::Protocol;
use quorum_protocols::raft::Raft;
use quorum_sim::{History, RequestCost, Scenario};

/// A five-server Raft cluster after two requests. The first one makes sure that the client knows the leader.
fn after_request(request: &str) -> History<Raft> {
    let mut history = History::<Raft>::new(Scenario::of::<Raft>(5_401)).expect("a cluster");
    history.advance(600_000, 10_000).expect("room");
    for request in ["put y 1", request] {
        history.act(format!("invoke c1 {request}").parse().expect("an action")).expect("the client is up");
        history.advance(history.at() + 1_000_000, 10_000).expect("room");
    }
    history
}

fn request_cost(history: &History<Raft>) -> RequestCost<Raft> {
    history.request_cost().expect("it was answered")
}

#[test]
fn a_write_costs_two_round_trips_and_a_forced_write_at_a_majority() {
    let request_cost = request_cost(&after_request("put x 1"));
    let sent = |kind| request_cost.messages.get(&Raft::kind_named(kind).expect(kind)).copied().unwrap_or(0);
    assert_eq!(request_cost.call.request.to_string(), "put x 1");
    // Client to leader, leader to followers, and both back.
    assert_eq!(request_cost.hops, 4);
    assert_eq!((sent("Request"), sent("Reply")), (1, 1));
    assert!(sent("AppendEntries") >= 4 && sent("AppendResponse") >= 2, "{request_cost:?}");
    // The leader and at least two followers, each at most once.
    assert!((3..=5).contains(&request_cost.forced_writes), "{request_cost:?}");
    assert!(request_cost.bytes > 200, "{request_cost:?}");
    assert_eq!(sent("RequestVote") + sent("Vote"), 0, "there was no election");
}

#[test]
fn the_cost_is_for_the_last_call_before_the_cursor() {
    let mut history = after_request("put x 1");
    let whole = request_cost(&history);
    let answered = (1..=history.len()).rev().find(|index| {
        let event = history.event(history.branch(), *index).expect("within");
        event.at == whole.call.reply.as_ref().expect("answered").0
    });
    history.seek(answered.expect("an event") - 1);
    assert_eq!(request_cost(&history).call.request.to_string(), "put y 1");
    history.seek(0);
    assert_eq!(history.request_cost(), None);
}

#[test]
fn every_protocol_counts_its_calls() {
    for protocol in quorum_testing::protocols::of::<quorum_protocols::families::All>() {
        let (id, choice) = (protocol.id, (protocol.default_choice)());
        let mut history = History::of(protocol, Scenario::with_id(id, &choice, 3)).expect("a cluster");
        history.advance(1_000_000, 50_000).expect("room");
        let request = (protocol.sample_requests)().first().expect("a sample request");
        history.act(protocol.parse(&format!("invoke c1 {request}")).expect("an action")).expect("the client is up");
        history.advance(6_000_000, 50_000).expect("room");
        let request_cost = history.request_cost().unwrap_or_else(|| panic!("{id}: {request} is not answered"));
        // A stream's source only adds an order to its own log before it answers.
        if id == "stream" {
            assert_eq!((request_cost.hops, request_cost.forced_writes), (0, 1));
            continue;
        }
        // Without servers, a client can answer without waiting for a message.
        let hops_min = if choice.servers == 0 { 0 } else { 2 };
        assert!(request_cost.hops >= hops_min && request_cost.bytes > 0, "{id}: {request_cost:?}");
    }
}
