//! The chapters: their figures, their search, and the ways to them.

use quorum_e2e::{LAPTOP, PHONE, visit};
use serde_json::Value;

use crate::finding::ask;

const FRAME: &str = "figure li[aria-current]";

#[test]
fn a_figure_is_stepped_through_and_leads_to_its_rules_and_its_run() {
    for screen in [LAPTOP, PHONE.dark()] {
        visit("chapter", screen.still(), |page| {
            page.go("chapters/raft/");
            page.read(FRAME, "n2 votes for n1 in term 1");
            page.must_be_accessible("a chapter");
            assert!(!page.requested().iter().any(|path| path.contains(".wasm")), "it's a plain page");
            page.click("[data-step='1']");
            page.read(FRAME, "n1 becomes leader of term 1");
            page.press_repeatedly("ArrowRight", 9);
            page.read(FRAME, "6/6");
            page.see("[data-step='1'][aria-disabled=true]");
            page.click(&format!("{FRAME} .fired a"));
            page.read(".sheet :target", "Append.");

            page.click(".keys a");
            page.see("[data-node=c1]");
            page.forward();
            page.at_event(1);
        });
    }
}

#[test]
fn every_chapter_fits_a_phone_in_both_languages() {
    visit("chapters-all", PHONE.still(), |page| {
        for folder in ["chapters", "chapters-zh"] {
            page.go(&format!("{folder}/all/"));
            assert!(page.count("article figure") >= 36);
            page.must_fit("all chapters");
            assert_eq!(page.value("all('use').every(icon => icon.getBBox().width > 0)", Value::Null), true);
            assert_eq!(page.value("document.body.textContent.match(/⟦.*?⟧|\\*\\*.{20}/g)", Value::Null), Value::Null);
        }
    });
}

#[test]
fn the_search_leads_to_a_section() {
    visit("chapters-search", LAPTOP.still(), |page| {
        page.go("chapters/");
        ask(page, "raft matchINDEX");
        page.read("[data-page='chapter/raft'] mark", "matchIndex");

        page.go("chapters-zh/");
        ask(page, "Raft 空操作");
        page.click("[data-page='chapter/raft']");
        page.see("[data-chapter=raft] section:target");
    });
}
