//! Every message ID that consistent hashing uses has a text, and no text is unused.

use quorum_protocols::hash_ring::HashRing;

use crate::common::texts;

#[test]
fn no_text_is_missing_or_unused() {
    texts::check::<HashRing>("hash_ring", "hash-ring-");
}
