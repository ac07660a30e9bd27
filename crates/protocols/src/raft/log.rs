//! The log. As in the paper, indices start at 1, and every entry has a term (§5.3).

use std::sync::Arc;

use serde::Serialize;

pub use crate::log::Index;
use crate::{log, machine::Command, session::Call};

/// A term's number. "Terms are numbered with consecutive integers" (§5.1). 0 means that there hasn't been an election
/// yet.
pub type Term = u64;

/// One entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Entry {
    /// "The term in which it was created" (§5.3).
    pub term: Term,
    /// The client's command, or `None` for a no-op. It's shared, because all logs and many messages contain the same
    /// command.
    #[serde(flatten)]
    pub call: Option<Arc<Call<Command>>>,
}

/// The last entry's term and index. A larger `LogEnd` is more up-to-date, as §5.4.1 defines it: the later last term
/// wins, and if the terms are equal, the longer log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct LogEnd {
    /// The term of the last entry; 0 for an empty log.
    #[serde(rename = "last_log_term")]
    pub term: Term,
    /// The index of the last entry; 0 for an empty log.
    #[serde(rename = "last_log_index")]
    pub index: Index,
}

/// The entries in a message or a write.
pub type Entries = log::Entries<Entry>;

/// A server's log.
pub type Log = log::Log<Entry>;

impl Log {
    /// The last entry's term and index.
    pub fn end(&self) -> LogEnd {
        LogEnd { term: self.last().map_or(0, |entry| entry.term), index: self.last_index() }
    }

    /// The term of the entry at `index`, or `None` if there isn't one. Index 0 has term 0, so that all logs match
    /// before their first entry.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == 0 { Some(0) } else { self.get(index).map(|entry| entry.term) }
    }

    /// Returns the first index whose term is at least `term`, or the index after the last entry if there's none.
    pub fn first_at_or_after(&self, term: Term) -> Index {
        self.last_where(|entry| entry.term < term) + 1
    }

    /// Returns the last index with this term, or `None` if the log has no entry from it.
    pub fn last_of(&self, term: Term) -> Option<Index> {
        let last = self.last_where(|entry| entry.term <= term);
        (self.term_at(last) == Some(term)).then_some(last)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[Term]) -> Log {
        let mut log = Log::default();
        terms.iter().for_each(|term| log.push(Entry { term: *term, call: None }));
        log
    }

    #[test]
    fn the_last_term_counts_more_than_the_length() {
        assert!(log(&[1, 2]).end() > log(&[1, 1, 1]).end(), "a later last term wins over length");
        assert!(log(&[1, 1, 1]).end() > log(&[1, 1]).end(), "with equal last terms, the longer log wins");
        assert!(log(&[]).end() < log(&[1]).end());
    }

    #[test]
    fn finds_the_first_and_last_entry_of_a_term() {
        let log = log(&[1, 1, 4, 4, 4, 6]);
        assert_eq!([0, 1, 2, 4, 5, 6, 7].map(|term| log.first_at_or_after(term)), [1, 1, 3, 3, 6, 6, 7]);
        assert_eq!(
            [0, 1, 2, 4, 5, 6, 7].map(|term| log.last_of(term)),
            [Some(0), Some(2), None, Some(5), None, Some(6), None]
        );
    }
}
