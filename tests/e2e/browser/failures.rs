//! The error messages that a learner sees when something fails to load.

use quorum_e2e::{LAPTOP, Page, browser_test};
use serde_json::Value;

#[browser_test(LAPTOP.still())]
fn missing_webassembly_shows_an_error_and_a_retry_button(page: &Page) {
    page.see("[data-action=theme]");
    page.host_loses(Some(".wasmz"));
    page.reload();
    page.read("#boot-words", "couldn’t be loaded");
    page.see("#boot-retry");
    page.host_loses(None);
    page.click("#boot-retry");
    page.see(".hero");
    page.see_no("#boot");
}

#[browser_test(LAPTOP.still())]
fn a_missing_lesson_shows_an_error(page: &Page) {
    page.see(".hero");
    page.host_loses(Some("/lesson.json"));
    page.go("#/lesson/no-such-lesson");
    page.read(".notice", "This lesson couldn’t be opened");
    page.read(".notice", "404");
    page.host_loses(None);
    page.click(".notice a.btn");
    page.see(".hero");
}

#[browser_test(LAPTOP)]
fn the_start_page_leads_to_the_sandbox_without_the_lesson_index(page: &Page) {
    page.see(".hero");
    page.host_loses(Some("/index.json"));
    page.reload();
    page.read(".sec [role=alert]", "lessons/index.json couldn’t be loaded (error 404)");
    page.click(".sec a[href$='#/board/raft']");
    page.see(".by-hand");
}

#[browser_test(LAPTOP.still())]
fn an_unknown_address_shows_page_not_found(page: &Page) {
    page.see(".hero");
    page.go("#/nowhere/at/all");
    page.read(".notice h1", "Page not found");
    page.click(".notice a.btn");
    page.see(".hero");
}

/// This test and the next two check the test harness itself.
#[browser_test(LAPTOP.still())]
#[should_panic(expected = "the console is not empty")]
fn a_console_warning_fails_the_test(page: &Page) {
    page.see(".hero");
    page.value("console.warn('a warning')", Value::Null);
}

#[browser_test(LAPTOP.still())]
#[should_panic(expected = "these files are not there: /lab/no-such-file")]
fn a_missing_file_fails_the_test(page: &Page) {
    page.see(".hero");
    page.until(
        "an answer",
        "(window.asked ??= fetch('no-such-file').then(() => window.answered = true)) && window.answered",
        Value::Null,
    );
}

#[browser_test(LAPTOP.still())]
#[should_panic(expected = "critical image-alt")]
fn an_image_without_alt_text_fails_the_test(page: &Page) {
    page.see(".hero");
    page.value("one('.hero').append(document.createElement('img'))", Value::Null);
    page.must_be_accessible("a picture");
}
