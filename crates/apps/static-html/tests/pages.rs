//! The pages of the project's own lessons.

use std::{collections::BTreeMap, process::Command};

use serde_json::Value;

fn run(arguments: &[&str]) -> Vec<u8> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorum-static-html"));
    let output = command.args(arguments).current_dir("../../..").output().expect("it runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert!(!String::from_utf8_lossy(&output.stdout).contains('⟦'), "a message or an argument is missing");
    output.stdout
}

#[test]
fn a_lessons_page_has_its_steps_but_not_their_results() {
    let pages: Vec<Value> = serde_json::from_slice(&run(&[])).expect("JSON");
    let page = pages.iter().find(|page| page["path"] == "lessons/modulo-vs-ring/").expect("the lesson has a page");
    assert_eq!(page["engine"], "placing");
    let body = page["body"].as_str().expect("HTML");
    assert!(body.contains("<h2>A quiet night</h2>") && !body.contains("Phones now divide by 3"), "{body}");
}

#[test]
fn the_start_page_has_the_games_before_the_map_and_no_replaced_lesson() {
    let pages: Vec<Value> = serde_json::from_slice(&run(&[])).expect("JSON");
    let body = pages[0]["body"].as_str().expect("HTML");
    let (top, map) = body.split_once("class=\"journey\"").expect("the page has a map");
    assert_eq!((top.matches("<li>").count(), top.matches(" levels</p>").count()), (6, 6), "{top}");
    assert!(map.contains("lessons/majorities/") && !body.contains("lessons/raft-election/"));
    assert!(pages.iter().any(|page| page["path"] == "lessons/raft-election/"), "its address still works");
}

#[test]
fn every_program_that_a_lesson_starts_with_has_a_short_translation() {
    let pages: Vec<Value> = serde_json::from_slice(&run(&[])).expect("JSON");
    let engines = Vec::from_iter(pages.iter().filter_map(|page| page["engine"].as_str()).filter(|it| *it != "node"));
    assert!(engines.contains(&"board-hash-ring"));
    for engine in engines {
        assert!(pages[0]["generated"][format!("locales/first/{engine}.zh.txt")].is_string(), "{engine}");
    }
}

#[test]
fn a_background_chapter_has_a_page_and_comes_before_the_chapter_that_it_leads_to() {
    let pages: BTreeMap<String, String> = serde_json::from_slice(&run(&["chapters"])).expect("JSON");
    for folder in ["chapters", "chapters-zh"] {
        let page = |path: &str| &pages[&format!("{folder}/{path}")];
        assert!(page("transactions/").contains("ARIES") && !page("transactions/").contains("#/sandbox/"));
        assert!(page("raft/").contains("#/lesson/invent-raft") && !page("raft/").contains("#/lesson/raft-election"));
        let index = Vec::from_iter(page("").split("<li><a href=\"").filter_map(|item| item.split('/').next()));
        assert!(index.windows(2).any(|pair| pair == ["consistent-hashing", "hash-ring"]), "{index:?}");
        // The site search reads this page, and the offline copy leads to the first of these anchors.
        for anchor in ["transactions-problem", "transactions-part-2", "transactions-sources"] {
            assert!(page("all/").contains(&format!("id=\"{anchor}\"")), "{anchor}");
        }
    }
}
