//! Every text that the protocol uses is defined, and every defined text is used.

use quorum_protocols::rpc::Rpc;

use crate::common::texts;

#[test]
fn every_text_exists_and_is_used() {
    texts::check::<Rpc>("rpc", "rpc-");
}
