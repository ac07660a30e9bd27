//! What the browser requests before each kind of page can be used stays within its limit in `www/built/budget.json`.

use std::collections::{BTreeMap, BTreeSet};

use quorum_e2e::{PHONE, Page, compressed_size, site_file, visit};
use serde_json::Value;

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

/// It leaves out what a page only asks for once it can be used: the glossary, and a whole translation after a short one.
fn kilobytes(page: &Page) -> u64 {
    let has_short_translation = page.requested().iter().any(|path| path.contains("/locales/first/"));
    let is_later = |path: &str| {
        path.contains("/glossary/") || path.ends_with("/offline.js") || has_short_translation && path.ends_with(".ftl")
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
    let mut visits = vec![("first-lesson", String::new(), ".live .move")];
    for (engine, lesson) in lesson_of_each_engine() {
        let kind = match &*engine {
            "board-rpc" => "first-lesson",
            "node" => "lab",
            _ if engine.starts_with("board-") => "game",
            _ => "guided-lesson",
        };
        visits.push((kind, format!("lessons/{lesson}/"), ".narration, .lanes"));
    }
    for screen in [PHONE, PHONE.chinese()] {
        for (kind, path, ready) in &visits {
            visit("downloads", screen.still(), |page| {
                page.go(path);
                page.see(ready);
                let (size, limit, name) = (kilobytes(page), limits[*kind], format!("/{path} in {}", screen.language));
                println!("{size:>6} {limit:>6}  {name}");
                too_large.extend((size > limit).then(|| format!("{name}: {size} KB")));
            });
        }
    }
    assert_eq!(too_large, [""; 0], "these are over their limits in www/built/budget.json");
}
