//! SQLite's FTS5 has one inverted index of all documents. Lucene's BM25 is computed from that index, in floating point.

use std::process::Command;

use quorum_testing::random::Random;
use quorum_traffic::search::{Search, corpus::DOCUMENTS, index::SCORE_SCALE};

use crate::harness::{Cluster, HasUsers};

const WORDS: [&str; 8] = ["cheese", "tomato", "rice", "egg", "noodles", "beef", "lime", "soup"];

/// Each match's ID and score, best first.
fn sqlite(texts: &[String], words: &[&str]) -> Vec<(u8, f64)> {
    let rows = Vec::from_iter(texts.iter().enumerate().map(|(id, text)| format!("({id}, '{text}')"))).join(", ");
    let asked = Vec::from_iter(words.iter().map(|word| format!("('{word}')"))).join(", ");
    let sql = format!(
        "CREATE VIRTUAL TABLE texts USING fts5(body);
        INSERT INTO texts(rowid, body) VALUES {rows};
        CREATE VIRTUAL TABLE terms USING fts5vocab(texts, row);
        CREATE VIRTUAL TABLE uses USING fts5vocab(texts, instance);
        WITH asked(term) AS (VALUES {asked}),
            lengths AS (SELECT doc, count(*) AS length FROM uses GROUP BY doc),
            total AS (SELECT count(*) AS n, avg(length) AS mean FROM lengths),
            counts AS (SELECT doc, term, count(*) AS tf FROM uses GROUP BY doc, term)
        SELECT counts.doc, sum(ln(1 + (n - terms.doc + 0.5) / (terms.doc + 0.5)) * tf * 2.2 / (tf + 1.2 * (0.25 + 0.75 * length / mean)))
        FROM asked JOIN counts USING (term) JOIN terms USING (term) JOIN lengths ON lengths.doc = counts.doc, total
        GROUP BY counts.doc ORDER BY 2 DESC, 1;"
    );
    let output = Command::new("sqlite3").args([":memory:", &sql]).output().expect("sqlite3 is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let row = |line: &str| {
        line.split_once('|').and_then(|(id, score)| Some((id.parse().ok()?, score.parse().ok()?))).expect("two numbers")
    };
    String::from_utf8_lossy(&output.stdout).lines().map(row).collect()
}

/// Whether our page has SQLite's best matches and their scores, apart from rounding.
fn agrees(variant: &str, seed: u64) -> bool {
    let mut random = Random(seed);
    let mut cluster = Cluster::<Search>::with(&format!("{} load=0 slow-percent=0 {variant}", 2 + random.below(10)));
    let mut draw = |most| Vec::from_iter((0..=random.below(most)).map(|_| WORDS[random.below(WORDS.len())]));
    let mut texts = Vec::from_iter(DOCUMENTS.map(|(_, text)| text.to_owned()));
    for _ in 0..seed % 20 {
        let text = draw(8).join(" ");
        cluster.play(&format!("invoke c1 index {text}; 10"));
        texts.push(text);
    }
    let words = draw(3);
    cluster.play(&format!("invoke c1 search {}; 50", words.join(" ")));
    let ours = &cluster.users().last.as_ref().and_then(|visit| visit.answer.as_ref()).expect("an answer").hits;
    let theirs = sqlite(&texts, &words);
    let fits = |ours: u8, theirs: f64| (f64::from(ours) - SCORE_SCALE as f64 * theirs).abs() < 0.51;
    ours.len() == theirs.len().min(3)
        && ours.iter().zip(&theirs).all(|(hit, (_, best))| fits(hit.score, *best))
        && ours.iter().all(|hit| theirs.iter().any(|(id, score)| *id == hit.document && fits(hit.score, *score)))
}

#[test]
#[ignore = "needs sqlite3"]
fn a_search_of_all_shards_equals_a_search_of_one_sqlite_index() {
    (0..500).for_each(|seed| assert!(agrees("", seed), "seed {seed}"));
    assert!((0..50).any(|seed| !agrees("local-statistics", seed)));
}
