//! A first visit starts with one of the page's small programs, and doesn't need the others.

use std::{collections::BTreeSet, time::Duration};

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use serde_json::Value;

use crate::{downloads::lesson_of_each_engine, learner::start_early, walk::curriculum};

const LESSON_PAGE: &str = "lessons/what-can-go-wrong/";
/// Like most real browsers, these have several languages.
const SCREENS: [Screen; 3] = [
    Screen { width: 412, height: 823, language: "en-GB,en", ..PHONE.dark() },
    Screen { width: 1366, height: 768, language: "fr-FR,fr,es,en-US,en", ..LAPTOP },
    Screen { width: 360, height: 700, language: "zh-TW,zh-CN,en", ..PHONE },
];

/// Presses the main button, or chooses an answer, until time runs.
const PRESS: &str = "one('[data-playing=true], [data-action=undo]:enabled')
    || void (one('button[data-answer]:not(:has(.tried)), .game-view .move:enabled') ?? one('[data-main]'))?.click()";

/// Breaks the page's other programs.
fn only_keep(page: &Page, program: &str) {
    for other in ["play", "guided", "full"].into_iter().filter(|other| *other != program) {
        page.host_gives(&format!("page-{other}_bg.wasmz"), "not a program");
    }
}

/// Delivers the first level's order, and waits for the ticket.
pub fn make_a_move(page: &Page) {
    page.click("#app [data-from=c1] [data-verb=deliver]:enabled");
    page.see("[data-from=n1] [data-verb=deliver]:enabled");
}

#[test]
fn the_first_puzzle_plays_on_the_start_page_without_the_other_programs() {
    for screen in SCREENS {
        visit("first-visit-start", screen, |page| {
            only_keep(page, "play");
            make_a_move(page);
            page.see_no("#broken");
        });
    }
}

#[test]
fn the_first_step_plays_without_the_other_programs_and_nothing_shifts() {
    const SHIFTS: &str = "(() => {
        const observer = new PerformanceObserver(() => {});
        observer.observe({ type: 'layout-shift', buffered: true });
        return observer.takeRecords().reduce((sum, shift) => sum + shift.value, 0);
    })()";
    for screen in SCREENS {
        visit("first-visit-lesson", screen, |page| {
            only_keep(page, "play");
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
#[ignore = "starts every engine"]
fn a_lesson_of_each_family_plays_without_the_other_programs() {
    let lessons = lesson_of_each_engine().into_iter().filter(|(engine, _)| engine != "node");
    for ((engine, lesson), screen) in lessons.zip(SCREENS.into_iter().cycle()) {
        visit(&format!("first-visit-{lesson}"), screen, |page| {
            only_keep(page, if engine.starts_with("board-") { "play" } else { "guided" });
            page.go(&format!("lessons/{lesson}/"));
            page.until("time to run", PRESS, Value::Null);
            page.see_no("#broken");
        });
    }
}

#[test]
fn the_games_that_the_start_page_features_have_a_first_screen() {
    let curriculum = curriculum();
    let lessons = BTreeSet::from_iter(curriculum.path.iter().chain(&curriculum.invent));
    for (lesson, screen) in lessons.into_iter().zip(SCREENS.into_iter().cycle()) {
        visit(&format!("first-screen-{lesson}"), screen, |page| {
            page.go_without_program(&format!("lessons/{lesson}/"));
            page.see(".first-screen .lanes");
            let aim = page.text(".first-screen .aim");
            page.let_program_arrive();
            page.read(".aim", &aim);
        });
    }
}

#[test]
fn an_embedded_lesson_plays_without_the_other_programs() {
    let links = [
        ("what-can-go-wrong/?assigned&embed", "play"),
        ("test-paxos/?embed", "guided"),
        ("test-election/?assigned&embed", "guided"),
    ];
    for ((link, program), screen) in links.into_iter().zip(SCREENS) {
        visit("first-visit-embedded", screen, |page| {
            only_keep(page, program);
            page.go(&format!("lessons/{link}"));
            page.until("time to run", PRESS, Value::Null);
            page.see_no("#broken");
        });
    }
}

#[browser_test(LAPTOP)]
fn an_early_start_needs_no_other_programs(page: &Page) {
    only_keep(page, "guided");
    start_early(page);
    page.see_no("#broken");
}

#[browser_test(LAPTOP.still().chinese())]
fn the_whole_translation_replaces_the_short_one(page: &Page) {
    page.host_delays("/zh.ftl", Duration::from_secs(2));
    page.go(LESSON_PAGE);
    page.until(
        "the whole translation",
        "performance.getEntriesByType('resource').some(it => it.name.includes(arg))",
        "/zh.ftl",
    );
    page.use_menu("teach");
    page.until("the dialog to be in Chinese", "/[一-龥]{6}/.test(one('dialog[open] p').textContent)", Value::Null);
    assert!(page.requested().iter().any(|path| path.ends_with("first/board-rpc.zh.txt")));
}

#[browser_test(LAPTOP.still())]
fn a_game_is_played_from_its_compiled_file_and_leads_to_the_next_game(page: &Page) {
    only_keep(page, "play");
    page.go(LESSON_PAGE);
    make_a_move(page);
    page.click(".brand");
    page.click("a[href$='lessons/invent-raft/']");
    page.see("[data-lesson=invent-raft] [data-node=n1]");
    let sources =
        Vec::from_iter(page.requested().into_iter().filter(|it| it.ends_with("/lesson.json") || it.ends_with(".md")));
    assert_eq!(sources, [""; 0]);
}
