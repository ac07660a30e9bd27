//! Every message ID that two-phase commit uses has a text, and no text is unused.

use quorum_protocols::two_phase_commit::TwoPhaseCommit;

use crate::common::texts;

#[test]
fn no_text_is_missing_or_unused() {
    texts::check::<TwoPhaseCommit>("two_phase_commit", "tpc-");
}
