//! An inverted index, and the ranking of its hits.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use quorum_common::dice::{FRACTION_BITS, ln};
use serde::Serialize;

use super::corpus::{Document, Hit};

/// A score is BM25 times this, rounded.
pub const SCORE_SCALE: u64 = 16;

/// One copy's index. Lookups ignore the IDs from `end` on, because those documents might not have reached all copies yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Index {
    /// For each word: the documents that have it, and how often.
    pub postings: BTreeMap<Arc<str>, BTreeMap<u8, u8>>,
    /// Each document's number of words.
    pub lengths: BTreeMap<u8, u32>,
}

/// What ranking needs to know about the other documents.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Statistics {
    pub documents: u32,
    /// Their total length.
    pub words: u32,
    /// How many documents have each word.
    pub frequencies: BTreeMap<Arc<str>, u32>,
    /// How much higher any word's true frequency can be, because shards have left out their rarer words.
    pub error: u32,
}

impl Statistics {
    pub fn add(&mut self, other: &Self) {
        (self.documents, self.words, self.error) =
            (self.documents + other.documents, self.words + other.words, self.error + other.error);
        other.frequencies.iter().for_each(|(word, count)| *self.frequencies.entry(word.clone()).or_default() += count);
    }

    /// The most frequent words come first.
    pub fn ranked(&self) -> Vec<(Arc<str>, u32)> {
        let mut words = Vec::from_iter(self.frequencies.clone());
        words.sort_by_key(|(_, count)| Reverse(*count));
        words
    }

    /// Lucene's BM25, with k1 = 1.2 and b = 0.75. `counts` has each word of the query, and how often the document has it.
    pub fn score<'a>(&self, counts: impl Iterator<Item = (&'a str, u8)>, length: u32) -> u8 {
        let [all, total, length] = [self.documents, self.words, length].map(u64::from);
        let weight = |(word, count): (&str, u8)| {
            let frequency = self.frequencies.get(word).copied().unwrap_or(0);
            let (rarity, count) = (ln(2 * self.documents + 2, 2 * frequency + 1), u64::from(count));
            rarity * 22 * count * total / (10 * count * total + 3 * total + 9 * length * all)
        };
        let doubled = (SCORE_SCALE * counts.map(weight).sum::<u64>()) >> (FRACTION_BITS - 1);
        u8::try_from(doubled.div_ceil(2)).unwrap_or(u8::MAX)
    }
}

impl Index {
    /// Adds a document. It replaces an earlier one with this ID.
    pub fn add(&mut self, id: u8, document: &Document) {
        if self.lengths.insert(id, document.words().map(|_| 1).sum()).is_some() {
            self.postings.values_mut().for_each(|documents| documents.retain(|other, _| *other != id));
        }
        document.words().for_each(|word| *self.postings.entry(word.into()).or_default().entry(id).or_default() += 1);
    }

    /// The documents that have a word, and how often.
    pub fn lookup(&self, word: &str, end: u8) -> impl Iterator<Item = (u8, u8)> {
        self.postings
            .get(word)
            .into_iter()
            .flat_map(move |documents| documents.range(..end))
            .map(|(id, count)| (*id, *count))
    }

    pub fn statistics<'a>(&self, words: impl Iterator<Item = &'a str>, end: u8) -> Statistics {
        let frequencies = words.map(|word| (word.into(), self.lookup(word, end).map(|_| 1).sum()));
        let frequencies = frequencies.filter(|(_, count)| *count > 0).collect();
        let (documents, words) =
            self.lengths.range(..end).fold((0, 0), |(all, words), (_, length)| (all + 1, words + length));
        Statistics { documents, words, frequencies, error: 0 }
    }

    /// The most frequent words. One that's left out is at most as frequent as the last one.
    pub fn top_words(&self, size: usize, end: u8) -> Statistics {
        let all = self.statistics(self.postings.keys().map(|word| &**word), end);
        let ranked = all.ranked();
        let error = if ranked.len() > size { ranked[size - 1].1 } else { 0 };
        Statistics { frequencies: ranked.into_iter().take(size).collect(), error, ..all }
    }

    /// The documents that have any of these words, with their scores.
    pub fn rank(&self, words: &str, statistics: &Statistics, end: u8) -> Vec<Hit> {
        let mut counts = BTreeMap::<u8, Vec<(&str, u8)>>::new();
        for word in words.split(' ') {
            self.lookup(word, end).for_each(|(id, count)| counts.entry(id).or_default().push((word, count)));
        }
        let hit = |(document, counts): (u8, Vec<_>)| Hit {
            document,
            score: statistics.score(counts.into_iter(), self.lengths[&document]),
        };
        counts.into_iter().map(hit).collect()
    }
}
