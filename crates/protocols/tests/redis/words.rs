//! Every message ID that the locks use has a text, and no text is unused.

use quorum_protocols::redis::{RedisLock, Redlock};

use crate::common::words;

#[test]
fn no_text_is_missing_or_unused() {
    // The text that both locks share is in the first lock's file.
    words::check::<RedisLock>("redis", "locks-");
    words::check::<Redlock>("redis", "redlock-");
}
