//! Every text that the protocol uses exists, and no other.

use quorum_protocols::gossip::Gossip;

use crate::common::texts;

#[test]
fn every_text_exists_and_is_used() {
    texts::check::<Gossip>("gossip", "gossip-");
}
