//! If a small program meets something that it doesn't have, the full one takes over without loading the page again.

use quorum_e2e::{LAPTOP, Page, browser_test, visit};
use serde_json::json;

use crate::{first_visit::make_a_move, offline::first_visit};

const GAME_PAGE: &str = "lessons/what-can-go-wrong/";
const GUIDED_PAGE: &str = "lessons/majorities/";
const FULL: &str = "page-full_bg.wasmz";

fn has_requested(page: &Page, file: &str) -> bool {
    page.requested().iter().any(|path| path.ends_with(file))
}

#[browser_test(LAPTOP.still())]
fn teach_opens_in_the_full_program_and_the_game_goes_on(page: &Page) {
    page.go(GAME_PAGE);
    make_a_move(page);
    assert!(!has_requested(page, FULL));
    page.value("window.stayed = true", "");

    page.use_menu("teach");
    page.see("dialog[open] [data-action=check]");
    assert!(has_requested(page, FULL));
    page.click("dialog[open] .icon-btn");
    page.see_no("dialog[open]");
    // If the first program still listened, this would make two moves.
    page.click("[data-action=undo]");
    make_a_move(page);
    assert_eq!(page.value("[window.stayed, all('.screen').length]", ""), json!([true, 1]));
}

#[browser_test(LAPTOP.still())]
fn a_guided_lesson_has_its_details_and_leads_back_to_the_start_page(page: &Page) {
    page.go(GUIDED_PAGE);
    page.open_drawer("timeline");
    page.see("[data-open-view=space-time] svg");
    assert!(!has_requested(page, FULL));
    page.close_drawer();

    page.click(".brand");
    page.see(".live [data-node]");
    page.value("history.back()", "");
    page.see("[data-lesson=majorities] .seat");
}

#[browser_test(LAPTOP.still())]
fn a_dialog_that_could_not_be_downloaded_says_so_and_works_on_the_next_try(page: &Page) {
    page.host_loses(Some(FULL));
    page.go(GAME_PAGE);
    page.use_menu("teach");
    page.read(".page-toast .toast", "Check your connection");
    page.click(".page-toast .icon-btn");
    make_a_move(page);
    page.use_menu("teach");
    page.read(".page-toast .toast", "Check your connection");

    page.host_loses(None);
    page.click("[data-action=download-again]");
    page.see("dialog[open] [data-action=check]");
    page.see_no("#broken");
}

#[browser_test(LAPTOP.still())]
fn a_tool_that_could_not_be_downloaded_says_so_and_works_on_the_next_try(page: &Page) {
    page.host_loses(Some(FULL));
    page.go("");
    page.drop_text("history.edn", include_str!("../../histories/stale-read.edn"));
    page.read(".page-toast .toast", "Check your connection");
    page.value("location.hash = '#/edit'", "");
    page.read("main [role=alert]", "Check your connection");

    page.host_loses(None);
    page.click("main [data-action=download-again]");
    page.see("[data-action=open-sandbox]");
}

#[browser_test(LAPTOP.still())]
fn a_file_that_is_dropped_on_a_small_program_opens_in_the_full_one(page: &Page) {
    for path in ["", GUIDED_PAGE] {
        page.go(path);
        page.drop_text("history.edn", include_str!("../../histories/stale-read.edn"));
        page.read("main > .finding.faulty", "read → 1");
    }
}

#[test]
fn a_game_without_a_sound_compiled_file_is_read_from_its_sources() {
    let faults: [fn(&Page); 2] =
        [|page| page.host_loses(Some("/en.bin")), |page| page.host_gives("/en.bin", "damaged")];
    for fault in faults {
        visit("switching-compiled", LAPTOP.still(), |page| {
            fault(page);
            page.go(GAME_PAGE);
            make_a_move(page);
            assert!(has_requested(page, "/what-can-go-wrong/en.md"));
        });
    }
}

#[browser_test(LAPTOP.still())]
fn an_authors_draft_comes_before_the_compiled_game(page: &Page) {
    let text = page.site_file(&format!("{GAME_PAGE}en.md")).replacen("# ", "# My own ", 1);
    let draft = json!({ "json": page.site_file(&format!("{GAME_PAGE}lesson.json")), "texts": { "en": text } });
    page.store("quorum.draft.what-can-go-wrong", &draft.to_string());
    page.go(GAME_PAGE);
    page.read("#app .lesson-bar", "My own");
}

#[browser_test(LAPTOP.still())]
fn the_offline_copy_has_the_details_and_the_tools(page: &Page) {
    first_visit(page, GUIDED_PAGE);
    page.host_is_down(true);
    page.open_drawer("timeline");
    page.see("[data-open-view=space-time] svg");
    page.value("location.hash = '#/edit'", "");
    page.see("[data-action=open-sandbox]");
}

#[browser_test(LAPTOP.still())]
fn a_tool_opens_without_a_reload_and_then_works_offline(page: &Page) {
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
}

#[test]
fn each_tool_opens_at_its_address() {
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
            page.see_no(".first-screen");
        });
    }
}

#[browser_test(LAPTOP.still())]
fn a_lesson_from_a_file_can_be_printed_even_if_the_tab_cannot_store_it(page: &Page) {
    page.before_each_page("Object.defineProperty(window, 'sessionStorage', { get() { throw new Error('blocked'); } })");
    let mut lesson: serde_json::Value = page.site_file("lessons/majorities/lesson.json").parse().expect("JSON");
    lesson["text"]["en"] = page.site_file("lessons/majorities/en.md").replacen("# ", "# My own ", 1).lines().collect();
    page.drop_text("mine.json", &lesson.to_string());
    page.read(".lesson-bar", "My own");
    page.go("lessons/majorities/#/lesson/majorities?handout");
    page.read(".paper h1", "My own");
}
