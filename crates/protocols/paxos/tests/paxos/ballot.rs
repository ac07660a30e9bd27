//! Ballots and their order.

use quorum_kernel::NodeId;
use quorum_paxos::paxos::*;

use crate::paxos::harness::ballot;

#[test]
fn ballots_are_ordered_by_round_and_then_by_proposer() {
    assert!(ballot("1.n2") > ballot("1.n1"));
    assert!(ballot("2.n1") > ballot("1.n9"));
    assert!(ballot("10.n1") > ballot("9.n1"));
}

#[test]
fn the_next_ballot_is_new_and_only_as_high_as_needed() {
    let next = |number, tried, above: Option<&str>| Ballot::next(NodeId::server(number), tried, above.map(ballot));
    assert_eq!(next(1, 0, None), ballot("1.n1"));
    assert_eq!(next(1, 4, None), ballot("5.n1"));
    assert_eq!(next(2, 0, Some("3.n1")), ballot("3.n2"));
    assert_eq!(next(2, 0, Some("3.n2")), ballot("4.n2"));
    assert_eq!(next(2, 0, Some("3.n3")), ballot("4.n2"));
    assert_eq!(next(2, 7, Some("3.n3")), ballot("8.n2"));
}

#[test]
fn a_ballot_has_one_spelling() {
    assert_eq!(ballot("12.n3").to_string(), "12.n3");
    for text in ["", "1", "n1", "0.n1", "01.n1", "+1.n1", "1.c1", "1.n0", "1.n1.n2", "99999999999.n1"] {
        assert!(text.parse::<Ballot>().is_err(), "{text}");
    }
}
