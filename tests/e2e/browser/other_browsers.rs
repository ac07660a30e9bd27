//! A short walk in Firefox and WebKit, and the message for browsers that are too old.

use quorum_e2e::{LAPTOP, OtherBrowser, Page, Site, browser_test};
use serde_json::{Value, json};

const SOLUTION: &str = include_str!("../../../lessons/lab-lock/solution.js");
const RESULTS: &str = "one('.workshop .results')?.textContent";

fn walk(browser: &mut OtherBrowser) {
    let site = Site::serve();
    let at = |path: &str| format!("{}{path}", site.address());
    // This comes first, because only a visit without a service worker starts with a small program.
    browser.go(&at("lessons/test-paxos/"));
    browser.until("!one('#static') && (one('[data-playing=true]') || void one('[data-main]')?.click())");
    browser.picture("first-visit");

    browser.go(&at(""));
    browser.until("!one('#static') && one('#app .live .seat') && !('old' in document.documentElement.dataset)");
    browser.picture("start");

    // A lesson, and a link to its run.
    browser.go(&at("#/lesson/test-election"));
    browser.until(
        "one('#app [data-done=true] [data-main=leave]')
            || void one('#app [data-playing=false] [data-main=run]')?.click()",
    );
    browser.picture("lesson");
    let digest = browser.until("one('#app .screen').dataset.digest");
    browser.click("[data-action=lesson-menu]");
    browser.click("[data-action=share]");
    let link = browser.until("one('dialog [name=link]')?.value");
    browser.go(&link);
    browser.until(&format!("one('#app [data-digest=\"{digest}\"] .seat')"));

    browser.go(&at("#/sandbox/raft"));
    browser.until("one('#app .sandbox .seat')");
    browser.click("[data-action=lesson-menu]");
    browser.click("[data-action=find-violation]");
    browser.until(
        "(field => field && (field.value = 'forgets-vote') && field.dispatchEvent(new Event('change', { bubbles: true })))\
         (one('[name=search-variant]'))",
    );
    browser.until("await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
    browser.click("[data-action=begin-search]");
    browser.until("one('[data-action=show-found]')");

    browser.until(
        "navigator.serviceWorker.controller && await caches.match(quorumSite.programs + 'engine-raft_bg.wasmz')",
    );

    // The tools are in the full program.
    browser.until("location.hash = '#/edit'");
    browser.until("one('#app [data-action=open-sandbox]')");

    browser.go(&at("chapters/paxos/#figure-run"));
    browser.until("one('[data-live]')");
    browser.picture("figure");

    // A lecture is zoomed. Cards have to be on the screen, where the pointer can reach them.
    for path in ["#/lesson/test-election?lecture", "#/lesson/what-can-go-wrong"] {
        browser.go(&at(path));
        browser.until(
            "one('#app .seat') && [...document.querySelectorAll('#app .seat')].every(card => (box =>
                card.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))
            )(card.getBoundingClientRect()))",
        );
    }
    browser.picture("puzzle");

    site.set_down(true);
    browser.go(&at("#/lesson/majorities"));
    browser.until("one('#app [data-step]') && one('#app .seat')");
    site.set_down(false);

    // The lab comes last, because WebKit loads pages slowly after it.
    // Endless recursion has to end before the browser's own stack does.
    let endless = SOLUTION.replace("const isNew", "const again = () => again() + 1; again(); const isNew");
    for (code, result) in [(endless.as_str(), "endless recursion"), (SOLUTION, "tests passed")] {
        browser.until(&format!("localStorage['quorum.code.lab-lock.lock'] = {}", json!(code)));
        browser.go(&at("lessons/lab-lock/"));
        // On a busy machine, the tests take minutes. They only have to keep making progress.
        let mut shown = String::new();
        while !shown.contains(result) {
            shown = browser.until(&format!("(now => now !== {} && now)({RESULTS})", json!(shown)));
        }
    }
    browser.picture("lab");
}

#[test]
#[ignore = "it needs Firefox"]
fn the_site_works_in_firefox() {
    walk(&mut OtherBrowser::firefox());
}

#[test]
#[ignore = "it needs WebKit"]
fn the_site_works_in_webkit() {
    walk(&mut OtherBrowser::webkit());
}

#[browser_test(LAPTOP.still())]
fn an_old_browser_is_told_what_it_lacks(page: &Page) {
    page.before_each_page("CSS.supports = () => false");
    page.go("");
    page.read("#old", "Safari 17.5");
    assert_eq!(
        page.value("[one('#old'), one('#app')].map(it => it.checkVisibility())", Value::Null),
        json!([true, false])
    );
}

const AS_SAFARI: &str = "Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
    navigator.storage.persist = async () => { window.asked = true; }";

#[browser_test(LAPTOP.still())]
fn safari_warns_that_it_deletes_assigned_work(page: &Page) {
    page.before_each_page(AS_SAFARI);
    page.go("#/lesson/test-election");
    page.see("[data-step]");
    assert_eq!(page.value("[window.asked, one('[data-storage-risk]')].some(Boolean)", Value::Null), false);
    page.go("#/lesson/test-election?assigned");
    page.read("[data-storage-risk=week]", "Download a copy");
    assert_eq!(page.value("window.asked", Value::Null), true);
    page.must_be_accessible("the warning");
}

#[browser_test(LAPTOP.still())]
fn safari_warns_about_runs_and_drafts_and_its_download_brings_them_back(page: &Page) {
    const STORED: &str = "Object.entries(localStorage).filter(([key]) => /^quorum.(run|draft)/.test(key)).sort()";
    page.before_each_page(AS_SAFARI);
    page.go("#/board/raft");
    page.see(".by-hand .move");
    page.see_no("[data-storage-risk]");
    crate::by_hand::make(page, "crash n1");
    page.see(".by-hand [data-storage-risk=week]");
    page.must_be_accessible("the sandbox's warning");
    page.click("[data-action=with-clock]");
    page.see(".sandbox [data-storage-risk=week]");
    assert_eq!(page.value("window.asked", Value::Null), Value::Null, "Firefox would ask the reader");

    page.go("#/edit/test-election");
    page.click("[data-action=copy-lesson]");
    page.see(".desk [data-storage-risk=week]");
    page.must_be_accessible("the editor's warning");
    page.go("#/edit");
    let folder = crate::class::empty_folder("safari");
    let file = page.download(".drafts [data-action=export-progress]", &folder.join("quorum-progress.json"));
    let before = page.value(STORED, Value::Null);
    assert_eq!(before.as_array().map(Vec::len), Some(2));

    page.value("localStorage.clear()", Value::Null);
    page.drop_text("quorum-progress.json", &file);
    page.see("[data-imported]");
    assert_eq!(page.value(STORED, Value::Null), before);
}
