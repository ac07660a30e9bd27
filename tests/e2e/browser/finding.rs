//! The site search: what it finds for model-labelled questions, and how its results are used.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::{Value, json};

const QUESTIONS: &str = include_str!("questions.json");
const FIELD: &str = "[data-site-search]";
const RESULTS: &str = "#site-search-results";
const FIRST: &str = "#site-search-results li:first-child a";

/// Replaces the text in the search field, and waits for the results.
fn enter(page: &Page, question: &str) {
    page.click(FIELD);
    page.until("the search to start", "one(arg).hasAttribute('aria-controls')", FIELD);
    page.value("(one(arg[0]).value = arg[1], one(arg[0]).dispatchEvent(new Event('input')))", json!([FIELD, question]));
    page.see(RESULTS);
}

/// Like [`enter`], but also waits until all pages are in the index.
pub fn ask(page: &Page, question: &str) {
    enter(page, question);
    // On a slow machine, indexing goes on long after the last download. Each indexed source sets this attribute.
    page.value(
        "new MutationObserver(() => reportProgress('work')).observe(one(arg), { attributeFilter: ['data-state'] })",
        RESULTS,
    );
    page.see(&format!("{RESULTS}[data-state=complete]"));
}

#[browser_test(LAPTOP.still())]
fn a_right_page_is_among_the_first_three_results(page: &Page) {
    let questions: Value = serde_json::from_str(QUESTIONS).expect("the questions are JSON");
    for (language, path, misses_max) in [("en", "chapters/", 2), ("zh", "chapters-zh/", 0)] {
        page.go(path);
        let mut misses = Vec::new();
        for case in questions[language].as_array().expect("the language has questions") {
            let question = case["question"].as_str().expect("it's a string");
            ask(page, question);
            let is_found = "all('[data-page]').slice(0, 3).some(link => arg.includes(link.dataset.page))";
            if page.value(is_found, case["pages"].clone()) != true {
                misses.push(question);
            }
        }
        assert_eq!(misses.get(misses_max), None, "too many questions without a right page: {misses:#?}");
    }
}

#[browser_test(LAPTOP.still(), PHONE.dark().still())]
fn a_definition_comes_first_in_both_languages(page: &Page) {
    page.go("guide/");
    for question in ["what is a fencing token?", "fencing tokens", "fencnig token"] {
        ask(page, question);
        page.see(&format!("{FIRST}[href$='glossary/#fencing-token']"));
    }
    page.read("[href$='lessons/invent-lock/'] mark", "token");
    assert_eq!(page.count("[data-page='lesson/fencing-tokens']"), 0, "a game has replaced it");
    page.must_be_accessible("the results");

    page.go("guide-zh/");
    ask(page, "什么是脑裂？");
    page.read(&format!("{FIRST}[data-page='term/split-brain']"), "定义");
}

#[browser_test(LAPTOP.still())]
fn the_keyboard_reaches_the_results_and_leaves_them(page: &Page) {
    page.go("");
    page.wait_while("#static");
    ask(page, "Is my Redis lock safe?");
    page.read(".site-search-status", "Results: 8");
    page.press("ArrowDown");
    page.see(&format!("{FIRST}:focus"));
    page.press("Escape");
    page.see_no(RESULTS);
    page.see(&format!("{FIELD}:focus"));

    ask(page, "what is a quorum");
    page.press("Enter");
    page.see(".chosen[data-entry=quorum]");
    page.see_no(RESULTS);
}

#[browser_test(LAPTOP.still())]
fn an_instructors_lesson_is_found_as_plain_text_and_without_its_hints(page: &Page) {
    let text =
        "# Otters\n\nOtters <img src=x> vote.\n\n## one\n### One\n\n<!-- walrus -->\n\n#### Hint\nAsk the walrus.\n";
    page.go("guide/");
    page.host_gives("lessons/index.json", r#"{ "units": [{ "id": "own", "lessons": ["otters"] }] }"#);
    page.host_gives("lessons/otters/en.md", text);
    ask(page, "otter");
    page.read(&format!("{FIRST}[href$='#/lesson/otters']"), "Otters <img src=x> vote.");
    ask(page, "walrus");
    page.read(RESULTS, "Nothing matches");
}

#[browser_test(LAPTOP.still())]
fn a_failed_download_can_be_retried(page: &Page) {
    page.go("chapters/");
    page.host_gives("lessons/index.json", "{");
    enter(page, "redis");
    page.read(RESULTS, "couldn’t be loaded");
    page.must_be_accessible("the failure");
    page.host_gives("lessons/index.json", r#"{ "units": [{ "id": "locks", "lessons": ["test-redlock"] }] }"#);
    page.click(&format!("{RESULTS} button"));
    page.see("[data-page='lesson/test-redlock']");
}
