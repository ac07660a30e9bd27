//! Searches of a small hash ring: a node joins or leaves while a client writes.

use quorum_checker::Space;
use quorum_kernel::{Budget, Fault, Timing};
use quorum_placing::hash_ring::HashRing;
use quorum_testing::{
    scripted::choice_of,
    search::{asking, complete, property, started},
};

const CRASH: Budget = Budget::NONE.with(Fault::Crash, 1);

/// The space of a ring with three servers, each with one position. With a spare, n3 only joins later, and then owns
/// `a`. Each request names its client.
fn space(budget: Budget, spare: u32, requests: &[&str]) -> Space<HashRing> {
    let options = [("replicas", 1), ("virtual-nodes", 1), ("spare", spare)];
    asking(started(&choice_of(3, 2, None, &options), Timing::Asynchronous), budget, requests)
}

#[test]
fn a_correct_ring_has_no_violation_and_a_known_number_of_states() {
    for (budget, spare, requests, states, depth) in [
        (Budget::NONE, 0, &["c1 put a 1", "c2 leave n3"][..], 13_787, 27),
        (Budget::NONE.with(Fault::Drop, 1), 1, &["c1 put a 1", "c2 join n3"], 55_008, 27),
    ] {
        let space = space(budget, spare, requests).checking_all();
        let search = complete(space);
        assert_eq!((search.states(), search.depth()), (states, depth), "{requests:?}, {budget:?}");
    }
}

/// A node can crash at any point of the change.
#[test]
fn once_faults_are_healed_every_change_ends() {
    let space = space(CRASH, 1, &["c2 join n3"]).checking(property("changes-end"));
    complete(space);
}

/// Without this, the searches above could be clean because nothing happens in them.
#[test]
fn keys_move_in_some_run() {
    let space = space(Budget::NONE, 1, &["c1 put a 1", "c2 join n3"]).checking(property("keys-move"));
    let search = complete(space);
    assert!(search.sometimes().all(|(_, met)| met));
}
