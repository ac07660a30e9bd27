//! Every message ID that the locks use has a text, and no text is unused.

use quorum_protocols::redis::{RedisLock, Redlock};

use crate::common::texts;

#[test]
fn no_text_is_missing_or_unused() {
    // The text that both locks share is in the first lock's file.
    texts::check::<RedisLock>("redis", "locks-");
    texts::check::<Redlock>("redis", "redlock-");
}
