//! Events that no variant and no fault causes. They show that the properties about them can fail.

use quorum_commitment::{
    three_phase_commit::{ThreePhaseCommit, Write},
    two_phase_commit::{Decision, Note, TwoPhaseCommit},
};
use quorum_kernel::TraceEvent::{Noted, Wrote};
use quorum_testing::audit::forged;

const TRANSFER: &str = "invoke c1 transfer A B 30; 100";

pub fn abort_instead(property: &str) -> bool {
    forged::<TwoPhaseCommit>(property, TRANSFER, |events| {
        for event in events {
            if let Noted { note: Note::Decided { decision, .. }, .. } = event {
                *decision = Decision::Abort;
            }
        }
    })
}

pub fn hide_votes(property: &str) -> bool {
    forged::<ThreePhaseCommit>(property, TRANSFER, |events| {
        events.retain(|event| !matches!(event, Wrote { write: Write::VoteYes(..), .. }))
    })
}
