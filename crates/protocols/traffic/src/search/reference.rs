//! What the answers should be. It reads every document, and uses neither shards nor an index.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::World;

use super::{
    Goal, Page, Query, Search,
    corpus::{Document, FIRST_ADDED, Hit, shard_with},
    index::Statistics,
};

pub struct Reference {
    documents: BTreeMap<u8, Document>,
    shards: u8,
}

impl Reference {
    /// The documents that an answer has seen.
    pub fn of(world: &World<Search>, page: &Page) -> Self {
        let stored =
            |id| Document::dish(id).or_else(|| world.servers().find_map(|node| node.disk.documents.get(&id).cloned()));
        let documents = (0..FIRST_ADDED + page.added).filter_map(|id| Some((id, stored(id)?))).collect();
        Self { documents, shards: world.config().shards() }
    }

    pub fn document(&self, id: u8) -> Option<&Document> {
        self.documents.get(&id)
    }

    fn without<'a>(&'a self, shards: &'a [u8]) -> impl Iterator<Item = (&'a u8, &'a Document)> {
        self.documents.iter().filter(|(id, _)| !shards.contains(&shard_with(**id, self.shards)))
    }

    pub fn statistics(&self, without: &[u8]) -> Statistics {
        let mut statistics = Statistics::default();
        for (_, document) in self.without(without) {
            let frequencies = BTreeSet::from_iter(document.words()).into_iter().map(|word| (word.into(), 1)).collect();
            statistics.add(&Statistics {
                documents: 1,
                words: document.words().map(|_| 1).sum(),
                frequencies,
                error: 0,
            });
        }
        statistics
    }

    /// All hits in the shards that an answer claims, best first.
    pub fn hits(&self, query: &Query, page: &Page) -> Vec<Hit> {
        let statistics = (query.goal == Goal::Rank).then(|| self.statistics(&page.uncounted));
        let hit = |(id, document): (&u8, &Document)| {
            let count = |word| document.words().map(|other| u8::from(other == word)).sum::<u8>();
            let counts =
                Vec::from_iter(query.word.split(' ').map(|word| (word, count(word))).filter(|(_, count)| *count > 0));
            let &(_, first) = counts.first()?;
            let score = statistics
                .as_ref()
                .map_or(first, |all| all.score(counts.into_iter(), document.words().map(|_| 1).sum()));
            Some(Hit { document: *id, score })
        };
        let mut hits: Vec<Hit> = self.without(&page.missing).filter_map(hit).collect();
        hits.sort_by_key(Hit::rank);
        hits
    }
}
