//! The page and the engines come in parts (`crates/tools/split`), and a first visit only waits for the parts that it needs.

use std::{collections::BTreeSet, time::Duration};

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use serde_json::Value;

use crate::{downloads::lesson_of_each_engine, learner::start_early, walk::curriculum};

const LESSON_PAGE: &str = "lessons/what-can-go-wrong/";
/// A lesson whose engine is in parts too. A game's program is in one piece.
pub const SPLIT_LESSON_PAGE: &str = "lessons/raft-election/";
/// None of these was recorded. Like most real browsers, they have several languages.
const SCREENS: [Screen; 3] = [
    Screen { width: 412, height: 823, language: "en-GB,en", ..PHONE.dark() },
    Screen { width: 1366, height: 768, language: "fr-FR,fr,es,en-US,en", ..LAPTOP },
    Screen { width: 360, height: 700, language: "zh-TW,zh-CN,en", ..PHONE },
];

/// Presses the main button, or chooses an answer, until time runs.
const PRESS: &str = "one('[data-playing=true], [data-action=undo]:enabled')
    || void (one('button[data-answer]:not(:has(.tried)), .game-view .move:enabled') ?? one('[data-main]'))?.click()";

/// Makes these parts of both programs missing.
fn lose_parts(page: &Page, parts: &[&str]) {
    parts.iter().for_each(|part| page.host_gives(&format!("_{part}.wasmz"), "not a program"));
}

/// Delivers the first level's order, and waits for the ticket.
pub fn make_a_move(page: &Page) {
    page.click("#app [data-from=c1] [data-verb=deliver]:enabled");
    page.see("[data-from=n1] [data-verb=deliver]:enabled");
}

#[test]
#[ignore = "needs the optimized site"]
fn the_first_puzzle_plays_on_the_start_page_without_the_other_parts() {
    for screen in SCREENS {
        visit("first-visit-start", screen, |page| {
            lose_parts(page, &["lesson", "rest"]);
            make_a_move(page);
            page.see_no("#broken");
        });
    }
}

#[test]
#[ignore = "needs the optimized site"]
fn the_first_step_plays_without_the_other_parts_and_nothing_shifts() {
    const SHIFTS: &str = "(() => {
        const observer = new PerformanceObserver(() => {});
        observer.observe({ type: 'layout-shift', buffered: true });
        return observer.takeRecords().reduce((sum, shift) => sum + shift.value, 0);
    })()";
    for screen in SCREENS {
        visit("first-visit-lesson", screen, |page| {
            lose_parts(page, &["home", "lesson", "rest"]);
            page.go(LESSON_PAGE);
            page.see("[data-node=n1]");
            page.run("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
            let shift = page.value(SHIFTS, Value::Null);
            assert!(shift.as_f64() < Some(0.01), "the layout has shifted by {shift}");
            make_a_move(page);
            page.see_no("#broken");
        });
    }
}

#[test]
#[ignore = "needs the optimized site"]
fn a_lesson_of_each_family_plays_without_the_other_parts() {
    let lessons = lesson_of_each_engine().into_iter().filter(|(engine, _)| engine != "node");
    for ((engine, lesson), screen) in lessons.zip(SCREENS.into_iter().cycle()) {
        visit(&format!("first-visit-{lesson}"), screen, |page| {
            lose_parts(page, &[if engine.starts_with("board-") { "lesson" } else { "home" }, "rest"]);
            page.go(&format!("lessons/{lesson}/"));
            page.until("time to run", PRESS, Value::Null);
            page.see_no("#broken");
        });
    }
}

#[test]
#[ignore = "needs the optimized site"]
fn the_games_that_the_start_page_features_have_a_first_screen() {
    let curriculum = curriculum();
    let lessons = BTreeSet::from_iter(curriculum.path.iter().chain(&curriculum.invent));
    for (lesson, screen) in lessons.into_iter().zip(SCREENS.into_iter().cycle()) {
        visit(&format!("first-screen-{lesson}"), screen, |page| {
            page.go_without_program(&format!("lessons/{lesson}/"));
            page.see(".first-screen .playfield");
            let aim = page.text(".first-screen .aim");
            page.let_program_arrive();
            page.read(".aim", &aim);
        });
    }
}

#[test]
#[ignore = "needs the optimized site"]
fn an_embedded_lesson_plays_without_the_other_parts() {
    let links = [
        ("what-can-go-wrong/?assigned&embed", "lesson"),
        ("paxos-one-value/?embed", "home"),
        ("raft-election/?assigned&embed", "home"),
    ];
    for ((link, other_part), screen) in links.into_iter().zip(SCREENS) {
        visit("first-visit-embedded", screen, |page| {
            lose_parts(page, &[other_part, "rest"]);
            page.go(&format!("lessons/{link}"));
            page.until("time to run", PRESS, Value::Null);
            page.see_no("#broken");
        });
    }
}

#[browser_test(LAPTOP)]
#[ignore = "needs the optimized site"]
fn an_early_start_needs_no_other_parts(page: &Page) {
    lose_parts(page, &["home", "rest"]);
    start_early(page);
    page.see_no("#broken");
}

#[browser_test(LAPTOP.still().chinese())]
#[ignore = "needs the optimized site"]
fn the_whole_translation_replaces_the_short_one(page: &Page) {
    page.host_delays("/zh.ftl", Duration::from_secs(2));
    page.go(LESSON_PAGE);
    page.click("[data-action=lesson-menu]");
    page.click("[data-action=teach]");
    page.until("the dialog to be in Chinese", "/[一-龥]{6}/.test(one('dialog[open] p').textContent)", Value::Null);
    assert!(page.requested().iter().any(|path| path.ends_with("first/board-rpc.zh.txt")));
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn a_worker_compiles_the_page_and_the_page_also_starts_if_that_fails(page: &Page) {
    page.go(LESSON_PAGE);
    page.until("the worker's answer", "window.isWarmedUp", Value::Null);
    let script = page.value("fetch(quorumSite.programs + 'quorum-web.js').then(got => got.text())", Value::Null);
    page.host_gives("quorum-web.js", &script.as_str().expect("a text").replace("warm_up()", "missing()"));
    page.reload();
    page.see("[data-node=n1]");
    page.see_no("#broken");
    assert_eq!(page.value("window.isWarmedUp", Value::Null), Value::Null);
}

#[browser_test(LAPTOP.still())]
#[ignore = "needs the optimized site"]
fn the_page_and_the_engine_wait_for_a_part_that_is_still_on_its_way(page: &Page) {
    // However late the first click comes, the page's download in the background only starts after its blocking one.
    const HOLD_BACK: &str = "(() => {
        const needed = Promise.withResolvers(), { send } = XMLHttpRequest.prototype, download = fetch;
        XMLHttpRequest.prototype.send = function (...args) { needed.resolve(); return send.apply(this, args); };
        window.fetch = (url, ...args) =>
            String(url).endsWith('_rest.wasmz') ? needed.promise.then(() => download(url, ...args)) : download(url, ...args);
    })()";
    page.before_each_page(HOLD_BACK);
    page.host_delays("_rest.wasmz", Duration::from_secs(3));
    page.go(SPLIT_LESSON_PAGE);
    page.inspect("n2");
    page.see("[data-inspect=n2][aria-pressed=true]");
    page.close_drawer();
    let start = page.digest();
    page.forward();
    let blocking = "performance.getEntriesByType('resource').filter(entry => entry.initiatorType === 'xmlhttprequest' && entry.name.endsWith(arg)).length";
    assert_eq!(page.value(blocking, "_rest.wasmz"), 1);
    // The download in the background ends too, and changes nothing.
    page.value("quorumParts.complete", Value::Null);
    page.back();
    assert_eq!(page.digest(), start);
}

#[test]
#[ignore = "needs the optimized site"]
fn a_part_that_cannot_be_downloaded_is_blamed_on_the_connection() {
    for program in ["quorum-web", "engine-raft"] {
        visit("first-visit-lost", LAPTOP.still(), |page| {
            page.host_loses(Some(&format!("{program}_rest.wasmz")));
            page.expect_in_console("couldn’t be downloaded");
            page.go(SPLIT_LESSON_PAGE);
            page.see(".seat");
            page.click("[data-action=details]");
            page.read("dialog#broken[open]", "Check your connection");
            page.host_loses(None);
            page.click("#broken-again");
            page.see_no("#broken");
            page.see(".seat");
        });
    }
}
