//! Fencing and a key's owner as tables of cases. The real rules are in `resource.rs` and `server.rs`.

use core::cmp::Ordering::{self, Equal, Greater, Less};

use quorum_kernel::{CaseTable, Options};

use super::store::Token;

pub const TABLES: &[CaseTable] = &[FENCE, KEY];

/// The resource's [`Reaction`], by how a token compares to the highest one that it remembers.
const FENCE: CaseTable =
    CaseTable { cases: &["fence-read-higher", "fence-read-lower", "fence-write-same", "fence-write-lower"], max: 2 };

/// Whether Redis obeys a command, by whose key it has: this attempt's, another attempt's of the same client, or another client's.
const KEY: CaseTable =
    CaseTable { cases: &["key-delete-own", "key-delete-other", "key-delete-sibling", "key-set-sibling"], max: 1 };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    Reject,
    /// It serves the request, and goes on remembering the token that it had.
    Serve,
    /// It also remembers this token.
    Remember,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Cases {
    fence: [Option<Reaction>; 4],
    key: [Option<bool>; 4],
}

impl Cases {
    pub(super) fn of(options: &Options) -> Self {
        let fence = FENCE.read(options, &[Reaction::Reject, Reaction::Serve, Reaction::Remember]);
        Self { fence, key: KEY.read(options, &[false, true]) }
    }

    pub(super) fn fence(&self, is_read: bool, order: Ordering) -> Option<Reaction> {
        let cases = [(true, Greater), (true, Less), (false, Equal), (false, Less)];
        self.fence[cases.iter().position(|case| *case == (is_read, order))?]
    }

    pub(super) fn deletes(&self, held: Token, by: Token) -> Option<bool> {
        self.key[if held == by { 0 } else { 1 + usize::from(held.client == by.client) }]
    }

    pub(super) fn replaces(&self, held: Token, by: Token) -> bool {
        held != by && held.client == by.client && self.key[3] == Some(true)
    }
}
