//! The code of the instructors' tools and of the experts' details is downloaded when they're opened.

use std::time::Duration;

use quorum_e2e::{LAPTOP, Page, browser_test, visit};

use crate::offline::first_visit;

const LESSON_PAGE: &str = "lessons/what-can-go-wrong/";
/// A game has no drawer.
const PAGE_WITH_DRAWER: &str = "lessons/what-can-go-wrong/?edition=2";
const TOOLS: &str = "split_tools.wasmz";
const DETAILS: &str = "split_details.wasmz";

fn has_requested(page: &Page, file: &str) -> bool {
    page.requested().iter().any(|path| path.ends_with(file))
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn the_details_are_downloaded_when_they_are_opened(page: &Page) {
    // Some hosts don't know the type of WebAssembly, so the page has to pass that on itself.
    page.before_each_page(
        "(download => { window.fetch = async (url, ...rest) => {
            const response = await download(url, ...rest);
            return String(url).includes('/on-demand/') ? new Response(response.body, { status: response.status }) : response;
        }; })(fetch)",
    );
    page.go(PAGE_WITH_DRAWER);
    page.value("quorumParts.complete", "");
    assert!(!has_requested(page, DETAILS));

    page.open_drawer("timeline");
    page.see("[data-open-view=space-time] svg");
    assert!(has_requested(page, DETAILS));
    assert!(!has_requested(page, TOOLS));
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn details_that_could_not_be_downloaded_say_so_and_work_on_the_next_try(page: &Page) {
    page.host_loses(Some(DETAILS));
    page.expect_in_console("the server answered 404");
    page.go(PAGE_WITH_DRAWER);
    page.use_menu("share");
    page.read(".page-toast .toast", "Check your connection");
    page.click(".page-toast .icon-btn");
    page.click("[data-action=details]");
    page.read(".drawer [role=alert]", "Check your connection");

    page.host_loses(None);
    page.click(".drawer [data-action=download-again]");
    page.see_no(".drawer [role=alert]");
    page.open_drawer("state");
    page.see_no("#broken");
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn a_tool_that_could_not_be_downloaded_says_so_and_works_on_the_next_try(page: &Page) {
    page.host_loses(Some(TOOLS));
    page.expect_in_console("the server answered 404");
    page.go("");
    page.drop_text("history.edn", include_str!("../../histories/stale-read.edn"));
    page.read("main [role=alert]", "Check your connection");

    page.host_loses(None);
    page.click("main [data-action=download-again]");
    page.read("main > .finding.faulty", "read → 1");
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn a_problem_set_downloads_its_diagram_while_the_student_types_their_name(page: &Page) {
    page.go("lessons/problems-time/");
    let has_arrived = "performance.getEntriesByType('resource').some(entry => entry.name.endsWith(arg))";
    page.until("the download", has_arrived, DETAILS);
    crate::class::enter_name(page, "Ada");
    page.see(".scene [data-open-view=space-time] svg");
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn a_tool_that_is_opened_early_waits_for_the_rest_of_the_player(page: &Page) {
    // Opening a tool doesn't run this part, but the tool's code can.
    page.host_delays("quorum-web_home.wasmz", Duration::from_secs(3));
    page.go(LESSON_PAGE);
    page.value("location.hash = '#/edit'", "");
    page.see("[data-action=open-sandbox]");
    page.see_no("#broken");
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn the_offline_copy_has_the_details_but_not_the_tools(page: &Page) {
    first_visit(page, PAGE_WITH_DRAWER);
    assert!(!has_requested(page, TOOLS));

    page.host_is_down(true);
    page.open_drawer("timeline");
    page.see("[data-open-view=space-time] svg");
    page.expect_in_console("net::ERR_FAILED");
    page.expect_in_console("Failed to fetch");
    page.value("location.hash = '#/edit'", "");
    page.read("main [role=alert]", "Check your connection");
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

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn an_author_with_drafts_has_the_editor_offline(page: &Page) {
    page.store("quorum.draft.mine", "{}");
    first_visit(page, "glossary/");
    assert!(has_requested(page, TOOLS));
}
