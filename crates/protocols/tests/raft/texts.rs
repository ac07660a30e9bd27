//! Every text that Raft uses is defined, and every defined text is used.

use quorum_protocols::raft::Raft;

use crate::common::texts;

#[test]
fn every_text_exists_and_is_used() {
    texts::check::<Raft>("raft", "raft-");
}
