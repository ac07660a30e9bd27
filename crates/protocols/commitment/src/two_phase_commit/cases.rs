//! How a transaction in doubt ends, as tables of cases. The papers' rules are in `participant.rs` and `coordinator.rs`.

use quorum_kernel::{CaseTable, Options};

use super::{Decision, TransactionState};

pub const TABLES: &[CaseTable] = &[DOUBT, HELP];

/// The [`Verdict`] of a participant in doubt whose timer expires, and the coordinator's when it's asked.
const DOUBT: CaseTable =
    CaseTable { cases: &["doubt-silence", "doubt-collecting", "doubt-recorded", "doubt-unknown"], max: 2 };

/// What a participant tells the other one, by its own log.
const HELP: CaseTable = CaseTable { cases: &["help-committed", "help-aborted", "help-voted", "help-unasked"], max: 2 };

/// A decision, or `None` to wait.
pub type Verdict = Option<Decision>;

const VERDICTS: [Verdict; 3] = [Some(Decision::Commit), Some(Decision::Abort), None];

#[derive(Clone, Copy, Debug, Default)]
pub struct Cases {
    /// What a participant in doubt decides by itself.
    pub(super) silence: Verdict,
    pub(super) collecting: Option<Verdict>,
    pub(super) recorded: Option<Verdict>,
    pub(super) unknown: Option<Verdict>,
    help: [Option<Verdict>; 4],
}

impl Cases {
    pub(super) fn of(options: &Options) -> Self {
        let [silence, collecting, recorded, unknown] = DOUBT.read(options, &VERDICTS);
        Self { silence: silence.flatten(), collecting, recorded, unknown, help: HELP.read(options, &VERDICTS) }
    }

    pub(super) fn help(&self, state: Option<TransactionState>) -> Option<Verdict> {
        self.help[match state {
            Some(TransactionState::Ended(Decision::Commit)) => 0,
            Some(TransactionState::Ended(Decision::Abort)) => 1,
            Some(TransactionState::InDoubt(_)) => 2,
            None => 3,
        }]
    }
}
