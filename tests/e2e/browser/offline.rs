//! The site without a network, and what happens when the host gets a new version.

use quorum_e2e::{LAPTOP, Page, visit};
use serde_json::Value;

use crate::{lessons::FIRST_LESSON, walk::walk_on};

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
        page.host_is_down(true);
        page.reload();
        page.see("[data-step=a-call]");
        page.click(".brand");
        walk_on(page, LAPTOP, "what-can-go-wrong", FIRST_LESSON);
    });
}

#[test]
fn a_language_works_offline_once_it_is_chosen() {
    visit("offline-language", LAPTOP.still(), |page| {
        first_visit(page, "");
        crate::words::choose(page, "zh");
        // The service worker stores a language's files in any order.
        for file in
            ["words/zh.ftl", "lessons/summaries/zh.json", "lessons/glossary/zh.json", "lessons/raft-election/zh.md"]
        {
            let is_stored = "(caches.match(quorumSite.root + arg).then(copy => { if (copy) window.stored = arg; }), window.stored === arg)";
            page.until(&format!("{file} to be stored"), is_stored, file);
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
    });
}

#[test]
fn an_update_waits_until_the_lesson_is_closed_and_keeps_the_offline_copy() {
    visit("update", LAPTOP.still(), |page| {
        first_visit(page, "lessons/raft-election/");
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
