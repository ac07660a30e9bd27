//! A download that fails is repeated, without an `online` event. If it keeps failing, the page says so.

use quorum_e2e::{Failure, LAPTOP, Page, browser_test, site_path, visit};
use serde_json::Value;

use crate::{finding::ask, first_visit::make_a_move, labs::wait_for_code};

const LESSON_PAGE: &str = "lessons/what-can-go-wrong/";
const BUSY: Failure = Failure::Status(503);
const FAILURES: [Failure; 4] = [Failure::CutOff, BUSY, Failure::Dropped, Failure::Status(429)];
/// How often the page tries to download a file that the reader waits for.
const TRIES: usize = 4;
/// The files that the first lesson starts with.
const FIRST_FILES: [&str; 8] = [
    "/page-play_bg.wasmz",
    "/page-play.js",
    "/src/platform/site.js",
    "/engine.js",
    "/engine-board-rpc_bg.wasmz",
    "/engine-board-rpc.js",
    "/what-can-go-wrong/en.bin",
    "/languages.json",
];

/// Each file fails once, in a different way than its neighbors. `round` shifts the ways.
fn fail_each(page: &Page, files: &[&str], round: usize) {
    for (file, failure) in files.iter().zip(FAILURES.into_iter().cycle().skip(round)) {
        page.host_fails_once(file, failure);
    }
}

fn keep_failing(page: &Page, file: &str, tries: usize) {
    (0..tries).for_each(|_| page.host_fails_once(file, BUSY));
}

#[browser_test(LAPTOP.still())]
fn a_lesson_starts_although_each_of_its_downloads_fails_once(page: &Page) {
    fail_each(page, &FIRST_FILES, 0);
    page.go(LESSON_PAGE);
    make_a_move(page);
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_first_visit_gets_the_translation_and_the_offline_copy_after_any_failure() {
    const LATER_FILES: [&str; 6] = [
        "/page-full_bg.wasmz",
        "/board-rpc.zh.txt",
        "/what-can-go-wrong/zh.bin",
        "/zh.ftl",
        "/offline.js",
        "/service-worker.js",
    ];
    for round in 0..FAILURES.len() {
        visit("retries-first-visit", LAPTOP.still().chinese(), |page| {
            let files = FIRST_FILES.into_iter().filter(|file| !file.ends_with("en.bin")).chain(LATER_FILES);
            fail_each(page, &Vec::from_iter(files), round);
            crate::offline::first_visit(page, LESSON_PAGE);
            page.until("the lesson in Chinese", "/[一-龥]{4}/.test(one('.talk').textContent)", Value::Null);
            make_a_move(page);
            page.see_no("#broken");
        });
        visit("retries-guided", LAPTOP.still(), |page| {
            fail_each(page, &["/page-guided_bg.wasmz", "/engine-raft_bg.wasmz", "/majorities/en.md"], round);
            crate::offline::first_visit(page, "lessons/majorities/");
            page.open_drawer("state");
            page.see_no("#broken");
        });
    }
}

#[browser_test(LAPTOP.still())]
fn the_full_program_is_downloaded_again(page: &Page) {
    page.go(LESSON_PAGE);
    fail_each(page, &["/page-full_bg.wasmz", "/page-full.js", "/editor.css"], 0);
    page.value("location.hash = '#/edit'", Value::Null);
    page.see("[data-action=open-sandbox]");
}

#[browser_test(LAPTOP.still())]
fn scripts_and_styles_that_load_later_arrive_after_a_failure(page: &Page) {
    const IS_STYLED: &str = "all('link[rel=stylesheet]').every(link => link.sheet?.cssRules.length)";
    fail_each(page, &["/workshop.js", "/workshop-editor.js", "/engine-node_bg.wasmz"], 0);
    page.go("#/lesson/lab-lock");
    page.show("Code");
    wait_for_code(page, "TODO");

    fail_each(page, &["/playground.js", "/ring.css"], 1);
    page.go("#/lesson/test-ring?step=thousand-keys");
    page.see("ring-playground .servers");
    page.until("the styles", IS_STYLED, Value::Null);
}

#[browser_test(LAPTOP.still())]
fn a_chapters_figure_and_its_search_arrive_after_a_failure(page: &Page) {
    // A figure's frame has the start page.
    page.host_fails_once(&site_path(), BUSY);
    page.go("chapters/paxos/#figure-run");
    page.see("[data-live]");

    fail_each(page, &["/invent-lock/en.md", "/site-search.js", "/site-search.css", "/site-search-index.js"], 0);
    ask(page, "redis lock");
    page.see("[data-page='chapter/redis-lock']");
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_download_that_keeps_failing_ends_in_an_error_and_works_on_the_next_try() {
    for (file, error) in [
        ("/page-play_bg.wasmz", "#boot-words"),
        ("/page-play.js", "#boot-words"),
        ("/engine.js", ".screen [role=alert]"),
        ("/engine-board-rpc_bg.wasmz", ".screen [role=alert]"),
        ("/what-can-go-wrong/lesson.json", ".notice"),
    ] {
        visit("retries-error", LAPTOP.still(), |page| {
            // The page only reads a game's sources if it has no compiled file.
            page.host_loses(file.ends_with(".json").then_some("/en.bin"));
            keep_failing(page, file, TRIES);
            page.expect_in_console("the server answered 503");
            page.go(LESSON_PAGE);
            page.read(error, "Check your connection and reload the page");
            page.reload();
            page.see("[data-node=n1]");
        });
    }
    for path in ["#/nowhere", "chapters/"] {
        visit("retries-search", LAPTOP.still(), |page| {
            keep_failing(page, "/site-search.js", TRIES);
            page.go(path);
            page.click("[data-site-search]");
            let says_so = "one('[data-site-search]').validationMessage.includes('Check your connection')";
            page.until("the error", says_so, Value::Null);
            page.value("document.activeElement.blur()", Value::Null);
            ask(page, "redis lock");
        });
    }
}

#[browser_test(LAPTOP.still())]
fn a_download_that_stays_silent_is_repeated(page: &Page) {
    // The first answer for this file begins, and never ends. The page's patience is shortened.
    const STALL: &str = "((download, wait) => {
        let hasStalled = false;
        window.fetch = async (url, ...rest) => {
            if (hasStalled || !String(url).includes('/lesson.json')) return download(url, ...rest);
            hasStalled = true;
            window.setTimeout = (callback, ms, ...args) => {
                if (ms !== 30_000) return wait(callback, ms, ...args);
                window.setTimeout = wait;
                return wait(callback, 200);
            };
            return new Response(new ReadableStream({ start: stream => stream.enqueue(new Uint8Array([123])) }));
        };
    })(fetch, setTimeout)";
    page.go("#/nowhere");
    page.value(STALL, Value::Null);
    page.go("#/lesson/what-can-go-wrong");
    page.see("[data-node=n1]");
}
