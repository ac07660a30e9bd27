//! Replies are linearizable even under faults: each request takes effect once, even if its client retried, crashed and
//! restarted, or switched to a new leader.

use quorum_checker::linear::{MachineCall, PartVerdict, check_calls};
use quorum_kernel::{Choice, LabProtocol};
use quorum_protocols::{hash_ring::HashRing, raft::Raft, zab::Zab};
use quorum_sim::swept_run;

/// The requests in one run of a sweep, with their replies.
fn calls<P: LabProtocol>(choice: &Choice, seed: u64) -> Vec<MachineCall> {
    let calls = swept_run::<P>(choice, seed).activity_log().calls();
    Vec::from_iter(calls.into_iter().filter_map(|call| {
        let meaning = P::meaning(call.client, &call.request, call.reply.as_ref().map(|(_, reply)| reply))?;
        let returned = call.reply.map(|(at, _)| at);
        Some(MachineCall { client: call.client.to_string(), call: call.call, returned, meaning })
    }))
}

/// Checks that the replies are linearizable. Returns how many there were.
fn check_linearizable<P: LabProtocol>(calls: &[MachineCall], seed: u64) -> Result<usize, String> {
    let parts = check_calls(calls, 1_000_000).expect("a client has one open request at a time");
    match parts.into_iter().find(|part| !matches!(part.found, PartVerdict::Order(_))) {
        None => Ok(calls.iter().filter(|call| call.returned.is_some()).count()),
        Some(part) => Err(format!("{} seed {seed}: {part:?}", P::ID)),
    }
}

fn assert_always_linearizable<P: LabProtocol>() {
    let choice = Choice { clients: 2, ..P::default_choice() };
    let answers: usize = (0..240)
        .map(|seed| check_linearizable::<P>(&calls::<P>(&choice, seed), seed).unwrap_or_else(|bad| panic!("{bad}")))
        .sum();
    assert!(answers > 2_000, "{}: only {answers} answers were checked", P::ID);
}

#[test]
#[ignore = "takes several seconds"]
fn replies_are_linearizable() {
    assert_always_linearizable::<Raft>();
    assert_always_linearizable::<Zab>();
    assert_always_linearizable::<HashRing>();
}

/// Shows that the check can fail: it swaps the first and the last answered request.
#[test]
#[ignore = "takes several seconds"]
fn swapped_replies_are_detected() {
    let choice = Choice { clients: 2, ..Raft::default_choice() };
    let is_noticed = |seed: &u64| {
        let mut calls = calls::<Raft>(&choice, *seed);
        let ends = calls.iter().position(|call| call.returned.is_some());
        let ends = ends.zip(calls.iter().rposition(|call| call.returned.is_some()));
        let (first, last) = ends.expect("a sweep's requests are answered");
        let meaning = calls[first].meaning.clone();
        calls[first].meaning = std::mem::replace(&mut calls[last].meaning, meaning);
        check_linearizable::<Raft>(&calls, *seed).is_err()
    };
    assert!((0..240).filter(is_noticed).count() > 50);
}
