//! The site without a network, and what happens when the host gets a new version.

use std::{collections::BTreeSet, time::Duration};

use quorum_e2e::{Failure, LAPTOP, Page, browser_test, visit};
use serde_json::Value;

use crate::{keyboard::step, walk::walk_from_start_page};

/// The manifest is in the site's root, and every page links to it.
const IS_STORED: &str = "(caches.match(new URL(arg, one('link[rel=manifest]').href))
    .then(copy => { if (copy) window.stored = arg; }), window.stored === arg)";

pub fn first_visit(page: &Page, path: &str) {
    page.allow_service_worker();
    page.go(path);
    page.until(
        "the offline copy",
        "quorumSite.offline?.state && navigator.serviceWorker.controller != null",
        Value::Null,
    );
}

#[browser_test(LAPTOP.still())]
fn after_one_visit_a_whole_lesson_works_offline(page: &Page) {
    first_visit(page, "lessons/what-can-go-wrong/");
    // The headless shell never asks for the manifest's icon, but other browsers do.
    page.until("the icon to be stored", IS_STORED, "icon.png");
    page.host_is_down(true);
    page.reload();
    page.see("[data-step=lost-ticket]");
    page.click(".brand");
    walk_from_start_page(page, LAPTOP, "what-can-go-wrong");
}

#[browser_test(LAPTOP.still())]
fn the_search_is_stored_before_a_fix_step_needs_it(page: &Page) {
    first_visit(page, "lessons/test-shop/");
    let search = page.value("quorumSite.programs + 'engine-raft_bg.wasmz'", Value::Null);
    page.until("the search to be stored", IS_STORED, search);
}

#[browser_test(LAPTOP.still())]
fn a_first_visit_stores_each_lesson_once_and_a_few_at_a_time_although_some_fail(page: &Page) {
    page.host_delays("/lesson.json", Duration::from_millis(20));
    // A missing file ends the installation, so it has to start again.
    let failures = [
        ("lessons/quorums/lesson.json", Failure::Status(429)),
        ("lessons/majorities/lesson.json", Failure::CutOff),
        ("lessons/write-skew/lesson.json", Failure::Status(404)),
    ];
    for (file, failure) in failures {
        page.host_fails_once(file, failure);
    }
    first_visit(page, "#/nowhere");
    for (file, _) in failures {
        page.until(&format!("{file} to be stored"), IS_STORED, file);
    }
    assert!(page.most_delayed_at_once() <= 4, "{} requests at once", page.most_delayed_at_once());
    let requested = page.requested();
    assert_eq!(requested.iter().find(|path| path.contains("/editions/")), None);
    let lessons = Vec::from_iter(requested.iter().filter(|path| path.ends_with("/lesson.json")));
    assert_eq!(lessons.len(), BTreeSet::from_iter(&lessons).len() + failures.len(), "stored files stay");
    // Each lesson has two files, and labs have some more. Only some browsers ask for the manifest and its icons themselves.
    let count = requested.iter().filter(|path| !path.contains("/icon.") && !path.ends_with("/manifest.json")).count();
    assert!(count < 2 * lessons.len() + 117, "{count} requests");
}

#[browser_test(LAPTOP.still())]
fn an_earlier_edition_works_offline_if_it_was_opened_or_begun(page: &Page) {
    page.store("quorum.progress.what-can-go-wrong", r#"{"format":2,"done":["a-call","lost-call"]}"#);
    first_visit(page, "lessons/raft-election/?edition=1");
    let is_requested = |folder: &str| page.requested().iter().any(|path| path.contains(folder));
    assert!(!is_requested("/editions/2/") && !is_requested("/editions/1/quorums."));
    page.host_is_down(true);
    page.in_new_tab("#/lesson/raft-election?edition=1");
    page.see("[data-action=edition]");
    page.in_new_tab("#/lesson/what-can-go-wrong");
    page.see(".screen[data-step=lost-reply]");
}

/// The service worker can't read the learner's progress, and the page can be closed by the time that it's installed.
#[browser_test(LAPTOP.still())]
fn an_update_keeps_the_edition_that_it_replaces(page: &Page) {
    first_visit(page, "#/nowhere");
    let json = page.site_file("lessons/majorities/lesson.json");
    let lesson: Value = json.parse().expect("JSON");
    let edition = lesson["earlier-editions"].as_array().map_or(0, Vec::len) + 1;
    let replaced = format!("lessons/editions/{edition}/majorities.json");
    page.host_publishes(&[(&replaced, &json)]);
    page.value("document.dispatchEvent(new Event('visibilitychange'))", Value::Null);
    page.until("the new version", "quorumSite.offline.outdated", Value::Null);
    let editions = Vec::from_iter(page.requested().into_iter().filter(|path| path.contains("/editions/")));
    assert!(matches!(&editions[..], [only] if only.ends_with(&replaced)), "{editions:?}");
    page.until("the edition to be stored", IS_STORED, replaced);
}

/// Firefox does that while it considers itself offline, but never on localhost.
#[browser_test(LAPTOP.still())]
fn a_lesson_starts_offline_although_every_fetch_in_a_worker_fails(page: &Page) {
    const BREAK_FETCH: &str = "caches.keys().then(([name]) => caches.open(name)).then(async cache => {
        const url = quorumSite.programs + 'engine.js', script = await cache.match(url);
        const broken = 'self.fetch = () => Promise.reject(new TypeError(`NetworkError`));';
        await cache.put(url, new Response(broken + await script.text(), { headers: { 'Content-Type': 'text/javascript' } }));
    })";
    first_visit(page, "lessons/what-can-go-wrong/");
    page.value(BREAK_FETCH, Value::Null);
    page.host_is_down(true);
    page.reload();
    crate::first_visit::make_a_move(page);
}

#[test]
fn the_next_lessons_engine_arrives_during_this_lesson_unless_data_is_saved() {
    const ENGINE: &str = "engine-board-paxos_bg.wasmz";
    for saves_data in [false, true] {
        visit("offline-next", LAPTOP.still(), |page| {
            page.before_each_page(&format!(
                "Object.defineProperty(navigator, 'connection', {{ value: {{ saveData: {saves_data} }} }})"
            ));
            first_visit(page, "lessons/what-can-go-wrong/");
            page.until("the next lesson's text to be stored", IS_STORED, "lessons/invent-paxos/en.md");
            let has_engine = || page.requested().iter().any(|path| path.ends_with(ENGINE));
            assert!(!has_engine(), "the first step doesn't download it");

            page.go("#/lesson/what-can-go-wrong?step=slow-order");
            let was_read =
                "performance.getEntriesByType('resource').some(entry => entry.name.includes('summaries/en.json'))";
            page.until("the next lesson's summary to be read", was_read, Value::Null);
            page.run("setTimeout(() => quorumSite.offline.storeLoaded().then(arguments[0]), 500)");
            assert_eq!(has_engine(), !saves_data);
        });
    }
}

#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn a_language_works_offline_once_it_is_chosen(page: &Page) {
    // This stores the engine that the lesson below needs.
    first_visit(page, "lessons/test-election/");
    page.click(".brand");
    page.see(".live [data-node]");
    crate::languages::choose(page, "zh");
    // The service worker stores a language's files in any order.
    for file in [
        "locales/zh.ftl",
        "lessons/summaries/zh.json",
        "lessons/glossary/zh.json",
        "lessons/majorities/zh.md",
        "lessons/what-can-go-wrong/zh.md",
    ] {
        page.until(&format!("{file} to be stored"), IS_STORED, file);
    }
    page.read("[data-card=majorities]", "多数派");
    page.host_is_down(true);
    page.click("[data-card=majorities] a");
    page.read(".narration", "服务器");
}

#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn one_button_downloads_the_rest(page: &Page) {
    first_visit(page, "");
    page.host_is_down(true);
    page.click("[data-action=download-all]");
    page.read(".offline", "The download failed");
    page.must_be_accessible("the download");
    page.host_is_down(false);
    page.click("[data-action=download-all]");
    page.read(".offline", "All lessons work offline");
    page.host_is_down(true);
    for lesson in ["consensus-compared", "locks-compared"] {
        page.in_new_tab(&format!("lessons/{lesson}/"));
        page.see(&format!("[data-lesson={lesson}]"));
    }
    page.in_new_tab("glossary/#quorum");
    page.see(".chosen[data-entry=quorum]");
    page.in_new_tab("reference/");
    page.see("main.guide");
    page.in_new_tab("chapters/raft/");
    page.click("[data-step='1']");
    page.read("figure li[aria-current]", "n1 becomes leader of term 1");
    page.open_sandbox();
    page.act("fire n2 election");
    page.open_drawer("rules");
    page.click(".fired li:last-child button");
    page.read(".source", "fn election_timeout");
}

#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn an_update_waits_until_the_lesson_is_closed_and_keeps_the_offline_copy(page: &Page) {
    first_visit(page, "");
    page.go("lessons/test-election/");
    page.until("the offline copy", "quorumSite.offline?.state", Value::Null);
    step(page, "ArrowRight");
    let old = page.value("quorumSite.programs", Value::Null);
    page.host_updates();
    page.value("document.dispatchEvent(new Event('visibilitychange'))", Value::Null);
    page.until("the new version", "quorumSite.offline.outdated", Value::Null);
    step(page, "ArrowRight");
    page.at_event(2);
    page.see_no("[data-action=update]");

    page.click(".brand");
    page.host_is_down(true);
    page.click("[data-action=update]");
    page.until("the reload", "quorumSite.programs !== arg", old);
    page.see(".live [data-node]");
    page.see("[data-offline]");
    page.see_no("[data-action=update]");
}

/// The text of a lesson that none of these tests opens before the update.
const TEXT: &str = "lessons/write-skew/en.md";

fn text_with_new_title(page: &Page) -> String {
    format!("# A new title\n{}", page.site_file(TEXT).split_once('\n').expect("it has a title").1)
}

/// Asks for a file as the page's program does. `null` if that fails.
fn fetched(page: &Page, file: &str) -> Value {
    page.value("quorumSite.fetch(arg).then(got => got.ok ? got.text() : null)", file)
}

#[browser_test(LAPTOP.still())]
fn an_open_page_never_gets_a_file_from_a_later_release(page: &Page) {
    const NOT_STORED: &str = "lessons/write-skew/zh.md";
    const UNCHANGED: &str = "lessons/majorities/zh.md";
    first_visit(page, "");
    // At first, the browser can't get the new service worker.
    page.host_loses(Some("/service-worker.js"));
    page.expect_in_console("status of 410");
    page.host_publishes(&[(TEXT, &text_with_new_title(page)), (NOT_STORED, "# 新标题")]);
    assert_eq!(fetched(page, TEXT), page.site_file(TEXT));
    assert_eq!(fetched(page, NOT_STORED), Value::Null);
    assert_eq!(fetched(page, UNCHANGED), page.site_file(UNCHANGED));

    page.host_loses(None);
    page.value("document.dispatchEvent(new Event('visibilitychange'))", Value::Null);
    page.see("[data-action=update]");
    assert_eq!(fetched(page, TEXT), page.site_file(TEXT));
    assert_eq!(fetched(page, NOT_STORED), Value::Null);
}

#[browser_test(LAPTOP.still())]
fn an_update_of_one_lesson_reaches_the_offline_copy(page: &Page) {
    first_visit(page, "");
    let old = page.value("quorumSite.release", Value::Null);
    page.host_publishes(&[(TEXT, &text_with_new_title(page))]);
    page.value("document.dispatchEvent(new Event('visibilitychange'))", Value::Null);
    page.see("[data-action=update]");
    page.host_is_down(true);
    page.click("[data-action=update]");
    page.until("the reload", "quorumSite.release !== arg", old);
    assert_eq!(fetched(page, TEXT), text_with_new_title(page));
}

/// Somebody has edited a built site, or its host hasn't got all of a new release yet.
#[browser_test(LAPTOP.still())]
fn a_file_that_is_not_part_of_the_release_is_shown_but_not_stored(page: &Page) {
    first_visit(page, "");
    page.host_gives(TEXT, "# Edited");
    assert_eq!(fetched(page, TEXT), "# Edited");
    page.host_is_down(true);
    assert_eq!(fetched(page, TEXT), page.site_file(TEXT));
}

#[browser_test(LAPTOP.still())]
fn the_site_is_stored_after_failed_downloads_and_a_guide_once_it_is_opened(page: &Page) {
    page.host_fails_once("/offline.js", Failure::Dropped);
    page.host_fails_once("/service-worker.js", Failure::Status(503));
    first_visit(page, "#/nowhere");
    page.go("guide/");
    page.until("the guide to be stored", IS_STORED, "guide/");
    page.host_is_down(true);
    page.reload();
    page.see("main.guide");
}

#[browser_test(LAPTOP.still())]
fn a_guide_works_offline_if_it_was_the_only_page(page: &Page) {
    first_visit(page, "guide/");
    page.host_is_down(true);
    page.reload();
    page.see("main.guide");
}

#[browser_test(LAPTOP.still())]
fn the_site_can_be_installed(page: &Page) {
    page.go("glossary/");
    let manifest = page.value("fetch(one('link[rel=manifest]').href).then(got => got.json())", "");
    assert_eq!((&manifest["start_url"], &manifest["display"]), (&"./".into(), &"standalone".into()));
    let size = "fetch(quorumSite.root + arg).then(got => got.blob()).then(createImageBitmap).then(it => `${it.width}x${it.height}`)";
    assert_eq!(page.value(size, manifest["icons"][0]["src"].clone()), manifest["icons"][0]["sizes"]);
}
