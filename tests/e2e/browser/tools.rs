//! The editor, grading, printing and histories are in a program of their own, which takes over when one is opened.

use quorum_e2e::{LAPTOP, Page, visit};

use crate::offline::first_visit;

const TOOLS: &str = "quorum-tools_bg.wasm";

fn has_requested(page: &Page, file: &str) -> bool {
    page.requested().iter().any(|path| path.ends_with(file))
}

#[test]
fn a_learner_does_not_download_the_tools_even_for_offline_use() {
    visit("tools-learner", LAPTOP.still(), |page| {
        first_visit(page, "lessons/what-can-go-wrong/");
        assert!(!has_requested(page, TOOLS));

        page.host_is_down(true);
        page.expect_in_console("net::ERR_FAILED");
        page.value("location.hash = '#/edit'", "");
        page.read("main [role=alert]", "Check your connection");
    });
}

#[test]
fn the_tools_take_over_without_a_reload_and_then_work_offline() {
    visit("tools-take-over", LAPTOP.still(), |page| {
        first_visit(page, "");
        page.value("window.stayed = true", "");
        page.drop_text("history.edn", include_str!("../../histories/stale-read.edn"));
        page.read("main > .finding.faulty", "read → 1");
        assert_eq!(page.value("window.stayed", ""), true);

        page.click(".brand");
        page.see(".live [data-node]");

        page.host_is_down(true);
        page.in_new_tab("#/grade");
        page.see("main.grades");
    });
}

#[test]
fn the_address_of_a_tool_does_not_download_the_player_first() {
    for (address, css) in [
        ("#/edit", "[data-action=open-sandbox]"),
        ("#/grade", "main.grades"),
        ("#/history", "main.grades"),
        ("lessons/majorities/?handout", "[data-printed]"),
        ("#/lesson/majorities?answer-key", "[data-printed]"),
    ] {
        visit("tools-address", LAPTOP.still(), |page| {
            page.go(address);
            page.see(css);
            assert!(!has_requested(page, "quorum-web_bg.wasm"), "{address}");
        });
    }
}

#[test]
fn a_lesson_from_a_file_can_be_printed_even_if_the_tab_cannot_store_it() {
    visit("tools-lesson", LAPTOP.still(), |page| {
        page.before_each_page(
            "Object.defineProperty(window, 'sessionStorage', { get() { throw new Error('blocked'); } })",
        );
        let mut lesson: serde_json::Value = page.site_file("lessons/majorities/lesson.json").parse().expect("JSON");
        lesson["text"]["en"] =
            page.site_file("lessons/majorities/en.md").replacen("# ", "# My own ", 1).lines().collect();
        page.drop_text("mine.json", &lesson.to_string());
        page.read(".lesson-bar", "My own");
        page.go("lessons/majorities/#/lesson/majorities?handout");
        page.read(".paper h1", "My own");
    });
}

#[test]
fn an_author_with_drafts_has_the_editor_offline() {
    visit("tools-author", LAPTOP.still(), |page| {
        page.store("quorum.draft.mine", "{}");
        first_visit(page, "glossary/");
        assert!(has_requested(page, TOOLS));
    });
}
