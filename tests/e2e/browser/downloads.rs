//! What the browser requests before each kind of page can be used stays within its limit in `www/built/budget.json`.

use std::collections::{BTreeMap, BTreeSet};

use quorum_e2e::{PHONE, Page, compressed_size, site_file, visit};
use serde_json::Value;

/// A figure asks for its font at about the time that it starts to play, so the count would depend on timing.
const FIGURE_HAS_FONT: &str = "all('[data-live] iframe')
    .some(frame => [...frame.contentDocument.fonts].some(font => font.family === 'Figtree' && font.status === 'loaded'))";

/// The first lesson of each family, and the first lab, each with its engine. A problem set starts with a form instead.
pub fn lesson_of_each_engine() -> BTreeMap<String, String> {
    let index: Value = site_file("lessons/index.json").parse().expect("JSON");
    let ids = index["units"].as_array().into_iter().flatten().flat_map(|unit| unit["lessons"].as_array()).flatten();
    let mut lessons = BTreeMap::new();
    for id in ids.filter_map(Value::as_str).filter(|id| !id.starts_with("problems-")) {
        let page = site_file(&format!("lessons/{id}/index.html"));
        let engine = page.split("\"engine\":\"").nth(1).and_then(|rest| rest.split('"').next()).expect("it names one");
        lessons.entry(engine.to_owned()).or_insert_with(|| id.to_owned());
    }
    lessons
}

/// It leaves out what a page only asks for once it can be used: the glossary, and the programs' other parts. `first_visit.rs`
/// checks that lessons play without those parts.
fn kilobytes(page: &Page) -> u64 {
    let entry = page.value("window.quorumSite?.entry ?? ''", Value::Null);
    let is_later = |path: &str| {
        let is_other_part =
            ["home", "lesson", "rest"].iter().any(|part| entry != *part && path.ends_with(&format!("_{part}.wasmz")));
        path.contains("/glossary/")
            || path.ends_with("/offline.js")
            || entry != "" && (is_other_part || path.ends_with(".ftl"))
    };
    let needed: BTreeSet<String> = page.requested().into_iter().filter(|path| !is_later(path)).collect();
    needed.iter().map(|path| compressed_size(path)).sum::<u64>().div_ceil(1000)
}

#[test]
#[ignore = "needs the optimized site"]
fn no_first_visit_downloads_more_than_its_limit() {
    let limits: BTreeMap<String, u64> =
        serde_json::from_str(include_str!("../../../www/built/budget.json")).expect("JSON");
    let mut too_large = Vec::new();
    for (screen, suffix) in [(PHONE, ""), (PHONE.chinese(), "-zh")] {
        let mut visits = vec![
            ("start-page".to_owned(), String::new(), ".live .move"),
            ("sandbox".to_owned(), "#/sandbox".to_owned(), "[data-main]"),
            ("chapter".to_owned(), format!("chapters{suffix}/paxos/"), "article"),
            ("figure".to_owned(), format!("chapters{suffix}/paxos/#figure-run"), "[data-live]"),
        ];
        for (engine, lesson) in lesson_of_each_engine() {
            visits.push((format!("lesson-{engine}"), format!("lessons/{lesson}/"), ".narration, .playfield"));
        }
        for (kind, path, ready) in visits {
            visit("downloads", screen.still(), |page| {
                page.go(&path);
                page.see(ready);
                if kind == "figure" {
                    page.until("the figure's font", FIGURE_HAS_FONT, Value::Null);
                }
                let (name, size) = (format!("visit-{kind}{suffix}"), kilobytes(page));
                let limit = limits
                    .get(&name)
                    .or(limits.get(&format!("visit-lesson-*{suffix}")).filter(|_| kind.starts_with("lesson-")));
                println!("{size:>6} {:>6}  {name}", limit.unwrap_or(&0));
                too_large.extend(limit.is_none_or(|limit| size > *limit).then(|| format!("{name}: {size} KB")));
            });
        }
    }
    assert_eq!(too_large, [""; 0], "these are over their limits in www/built/budget.json");
}
