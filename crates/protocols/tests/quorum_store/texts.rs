//! Every text that the protocol uses exists, and no other.

use quorum_protocols::quorum_store::QuorumStore;

use crate::common::texts;

#[test]
fn every_text_exists_and_is_used() {
    texts::check::<QuorumStore>("quorum_store", "quorum-store-");
}
