//! Every text that Paxos uses is defined, and every defined text is used.

use quorum_protocols::paxos::Paxos;

use crate::common::words;

#[test]
fn every_text_exists_and_is_used() {
    words::check::<Paxos>("paxos", "paxos-");
}
