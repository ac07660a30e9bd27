//! The functions of some protocols, without their types.

use core::ops::Deref;

use quorum_checker::{CompiledProtocol, Searcher};
use quorum_game::AnyBoard;
use quorum_lesson_runner::{AnyProtocol, BeginSearch};

/// The work that can be done with some protocols. Collect several families' jobs to get all of their protocols.
pub struct Jobs {
    searcher: Searcher,
    entries: Vec<Entry>,
}

/// What a lesson needs from its protocol.
pub(crate) struct Entry {
    pub protocol: AnyProtocol,
    pub begin: BeginSearch,
}

impl Jobs {
    /// Lets the check and the grader play games on this board.
    #[must_use]
    pub fn with_board(mut self, board: AnyBoard) -> Self {
        for entry in self.entries.iter_mut().filter(|entry| entry.protocol.id == board.id) {
            entry.protocol = entry.protocol.clone().with_board(board);
        }
        self
    }

    /// The same for each of these boards.
    #[must_use]
    pub fn with_boards(self, boards: &[AnyBoard]) -> Self {
        boards.iter().copied().fold(self, Self::with_board)
    }

    /// The protocol with this ID.
    pub fn protocol(&self, id: &str) -> Option<&AnyProtocol> {
        Some(&self.entry(id)?.protocol)
    }

    pub(crate) fn entry(&self, id: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.protocol.id == id)
    }

    pub(crate) fn ids(&self) -> Vec<&'static str> {
        self.entries.iter().map(|entry| entry.protocol.id).collect()
    }
}

impl From<Searcher> for Jobs {
    fn from(searcher: Searcher) -> Self {
        let entry = |compiled: &CompiledProtocol| Entry {
            protocol: AnyProtocol::from_parts(compiled.info, compiled.parse_condition),
            begin: compiled.begin,
        };
        Self { entries: searcher.compiled().iter().map(entry).collect(), searcher }
    }
}

/// Jobs can do everything that a [`Searcher`] can.
impl Deref for Jobs {
    type Target = Searcher;

    fn deref(&self) -> &Searcher {
        &self.searcher
    }
}

impl FromIterator<Jobs> for Jobs {
    fn from_iter<I: IntoIterator<Item = Jobs>>(families: I) -> Self {
        let (searchers, entries): (Vec<_>, Vec<_>) = families.into_iter().map(|it| (it.searcher, it.entries)).unzip();
        Self { searcher: searchers.into_iter().collect(), entries: entries.into_iter().flatten().collect() }
    }
}
