//! Every message ID that consistent hashing uses has a text, and no text is unused.

use quorum_protocols::hash_ring::HashRing;

use crate::common::words;

#[test]
fn no_text_is_missing_or_unused() {
    words::check::<HashRing>("hash_ring", "hash-ring-");
}
