//! The glossary: definitions in a lesson's text, and the page with all terms.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

use crate::walk::screen::go_on_until;

const TERM: &str = "a.term[data-term=leader]";
const DEFINITION: &str = "[data-definition=leader]";

#[browser_test(LAPTOP.still())]
fn hovering_or_focusing_a_term_shows_its_definition(page: &Page) {
    page.go("#/lesson/test-election");
    page.point_at(TERM);
    page.see(DEFINITION);
    page.read(DEFINITION, "A server that");
    page.must_be_accessible("a definition");
    page.point_at(&format!("{DEFINITION} a"));
    page.point_at(&format!("{DEFINITION} b"));
    page.see(DEFINITION);
    page.point_at("[data-main]");
    page.see_no(DEFINITION);

    page.tab_to(TERM);
    page.see(DEFINITION);
    let described = "document.getElementById(one(arg).getAttribute('aria-describedby')).textContent";
    assert_eq!(page.value(described, TERM), page.value("one(arg).textContent", format!("{DEFINITION} p").as_str()));
    page.press("Escape");
    page.see_no(DEFINITION);
    page.focus_on(TERM);

    go_on_until(page, "another term", "one('a.term[data-term=election-timeout]') != null");
    page.tab_to("a.term[data-term=election-timeout]");
    page.see("[data-definition=election-timeout]");
    assert_eq!(page.count(".term-card:popover-open"), 1, "one definition at a time");
}

#[browser_test(PHONE.still())]
fn a_tap_shows_the_whole_definition_on_a_phone(page: &Page) {
    page.go("#/lesson/test-election");
    page.click(TERM);
    page.see(DEFINITION);
    const INSIDE: &str =
        "(({ left, right, top, bottom }) => left >= 0 && right <= innerWidth && top >= 0 && bottom <= innerHeight)
        (one(arg).getBoundingClientRect())";
    page.until("the whole definition", INSIDE, DEFINITION);
    assert_eq!(page.value("location.hash", Value::Null), "#/lesson/test-election");
    page.must_be_accessible("a definition on a phone");
    page.click(".lesson-bar > b");
    page.see_no(DEFINITION);
}

#[browser_test(LAPTOP.still(), PHONE.dark().still())]
fn the_glossary_finds_terms_and_links_to_lessons(page: &Page) {
    page.click(".places a[href$='/glossary/']");
    page.see("[data-entry=quorum]");
    page.must_be_accessible("the glossary");
    page.type_into(".glossary input", "fencing");
    page.see_no("[data-entry=quorum]");
    page.read("[data-entry=fencing-token] a[href$='/lessons/invent-lock/']", "Invent the distributed lock");

    page.go("#/glossary/quorum");
    page.focus_on("[data-entry=quorum]");
    let shown = "(({ top, bottom }) => top >= 0 && bottom <= innerHeight)(one(arg).getBoundingClientRect())";
    page.until("the term on the screen", shown, "[data-entry=quorum]");
}
