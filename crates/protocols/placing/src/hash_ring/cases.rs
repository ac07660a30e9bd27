//! The owners during a handover and the choice between two versions, as tables of cases. The real rules are in
//! `membership.rs` and `store.rs`.

use core::cmp::Ordering;

use quorum_kernel::{CaseTable, Options};

use super::View;

pub const TABLES: &[CaseTable] = &[OWNERS, VERSION];

/// The [`Owners`] that a client asks for a read, asks for the last version before a write, and stores a value on.
const OWNERS: CaseTable = CaseTable { cases: &["owners-read", "owners-look", "owners-save"], max: 2 };

/// The [`Winner`] if the version that arrives has a lower, the same or a higher number than the node's own.
const VERSION: CaseTable = CaseTable { cases: &["version-lower", "version-same", "version-higher"], max: 2 };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owners {
    Old,
    New,
    Both,
}

#[derive(Clone, Copy, Debug)]
enum Winner {
    Held,
    Arrived,
    /// The version whose writer has the higher ID.
    LaterWriter,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Cases {
    pub(super) read: Option<Owners>,
    pub(super) look: Option<Owners>,
    pub(super) save: Option<Owners>,
    version: [Option<Winner>; 3],
}

impl View {
    /// This view with only the members that count in a case.
    pub(super) fn narrowed(self, case: Option<Owners>) -> Self {
        match case {
            Some(Owners::Old) => Self { next: None, ..self },
            Some(Owners::New) => Self { members: self.next.unwrap_or(self.members), next: None, ..self },
            Some(Owners::Both) | None => self,
        }
    }
}

impl Cases {
    pub(super) fn of(options: &Options) -> Self {
        let [read, look, save] = OWNERS.read(options, &[Owners::Old, Owners::New, Owners::Both]);
        Self { read, look, save, version: VERSION.read(options, &[Winner::Held, Winner::Arrived, Winner::LaterWriter]) }
    }

    /// `number` compares the version that has arrived to the node's own.
    pub(super) fn replaces(&self, number: Ordering, has_later_writer: bool) -> Option<bool> {
        Some(match self.version[(number as isize + 1) as usize]? {
            Winner::Held => false,
            Winner::Arrived => true,
            Winner::LaterWriter => has_later_writer,
        })
    }
}
