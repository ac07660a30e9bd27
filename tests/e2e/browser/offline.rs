//! The site without a network, and what happens when the host gets a new version.

use quorum_e2e::{LAPTOP, Page, visit};
use serde_json::Value;

use crate::walk::walk_from_start_page;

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

#[test]
fn after_one_visit_a_whole_lesson_works_offline() {
    visit("offline-lesson", LAPTOP.still(), |page| {
        first_visit(page, "lessons/what-can-go-wrong/");
        // The lesson's `fix` step needs the search, which hasn't run yet.
        let search =
            "(caches.match(quorumSite.programs + arg).then(copy => { window.stored = copy; }), !!window.stored)";
        page.until("the search to be stored", search, "engine-search-raft_bg.wasm");
        page.host_is_down(true);
        page.reload();
        page.see("[data-step=pay-twice]");
        page.click(".brand");
        walk_from_start_page(page, LAPTOP, "what-can-go-wrong");
    });
}

#[test]
fn a_language_works_offline_once_it_is_chosen() {
    visit("offline-language", LAPTOP.still(), |page| {
        first_visit(page, "");
        crate::languages::choose(page, "zh");
        // The service worker stores a language's files in any order.
        for file in
            ["locales/zh.ftl", "lessons/summaries/zh.json", "lessons/glossary/zh.json", "lessons/raft-election/zh.md"]
        {
            page.until(&format!("{file} to be stored"), IS_STORED, file);
        }
        page.read("[data-card=raft-election]", "领导者");
        page.host_is_down(true);
        page.click("[data-card=raft-election] a");
        page.read(".lesson", "领导者");
    });
}

#[test]
fn one_button_downloads_the_rest() {
    visit("offline-all", LAPTOP.still(), |page| {
        first_visit(page, "");
        page.host_is_down(true);
        page.click("[data-action=download-all]");
        page.read(".offline", "The download failed");
        page.must_be_accessible("the download");
        page.host_is_down(false);
        page.click("[data-action=download-all]");
        page.read(".offline", "All lessons work offline");
        page.host_is_down(true);
        for lesson in ["zab-broadcast", "redis-lock"] {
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
        page.open_card("[data-node=n2]");
        page.press_action('t');
        page.click("[data-inspect=rules]");
        page.click(".fired li:last-child button");
        page.read(".source", "fn election_timeout");
    });
}

#[test]
fn an_update_waits_until_the_lesson_is_closed_and_keeps_the_offline_copy() {
    visit("update", LAPTOP.still(), |page| {
        first_visit(page, "lessons/raft-election/?edition=1");
        page.forward();
        let old = page.value("quorumSite.programs", Value::Null);
        page.host_updates();
        page.value("document.dispatchEvent(new Event('visibilitychange'))", Value::Null);
        page.until("the new version", "quorumSite.offline.outdated", Value::Null);
        page.forward();
        page.at_event(2);
        page.see_no("[data-action=update]");

        page.click(".brand");
        page.host_is_down(true);
        page.click("[data-action=update]");
        page.until("the reload", "quorumSite.programs !== arg", old);
        page.see(".live [data-node]");
        page.see("[data-offline]");
        page.see_no("[data-action=update]");
    });
}

#[test]
fn the_site_is_stored_once_the_network_is_back_and_a_guide_once_it_is_opened() {
    visit("offline-late", LAPTOP.still(), |page| {
        page.allow_service_worker();
        page.host_loses(Some("/offline.js"));
        page.go("#/nowhere");
        page.until(
            "the failed download",
            "performance.getEntriesByName(quorumSite.programs + 'offline.js').length",
            "",
        );
        page.host_loses(None);
        page.until("the offline copy", "(dispatchEvent(new Event('online')), quorumSite.offline?.state)", "");
        page.go("guide/");
        page.until("the guide to be stored", IS_STORED, "guide/");
        page.host_is_down(true);
        page.reload();
        page.see("main.guide");
    });
}

#[test]
fn a_guide_works_offline_if_it_was_the_only_page() {
    visit("offline-guide", LAPTOP.still(), |page| {
        first_visit(page, "guide/");
        page.host_is_down(true);
        page.reload();
        page.see("main.guide");
    });
}

#[test]
fn the_site_can_be_installed() {
    visit("manifest", LAPTOP.still(), |page| {
        page.go("glossary/");
        let manifest = page.value("fetch(one('link[rel=manifest]').href).then(got => got.json())", "");
        assert_eq!((&manifest["start_url"], &manifest["display"]), (&"./".into(), &"standalone".into()));
        let size = "fetch(quorumSite.root + arg).then(got => got.blob()).then(createImageBitmap).then(it => `${it.width}x${it.height}`)";
        assert_eq!(page.value(size, manifest["icons"][0]["src"].clone()), manifest["icons"][0]["sizes"]);
    });
}
