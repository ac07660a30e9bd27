//! Every text that Zab uses is defined, and every defined text is used.

use quorum_protocols::zab::Zab;

use crate::common::texts;

#[test]
fn every_text_exists_and_is_used() {
    texts::check::<Zab>("zab", "zab-");
}
