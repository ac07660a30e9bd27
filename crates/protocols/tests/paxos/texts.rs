//! Every text that Paxos uses is defined, and every defined text is used.

use quorum_protocols::paxos::Paxos;

use crate::common::texts;

#[test]
fn every_text_exists_and_is_used() {
    texts::check::<Paxos>("paxos", "paxos-");
}
