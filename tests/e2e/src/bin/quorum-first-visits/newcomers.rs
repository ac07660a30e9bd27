//! What visitors do in their first seconds, on the start page and in the first lesson.

use std::{thread, time::Duration};

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, explore, site_file, site_has};
use serde_json::Value;

use crate::{
    lessons::Lesson,
    recording::{Entry, PAGE, Recording},
};

/// Each visitor's screen and languages, and the file that arrives last. They decide which code runs.
const VISITORS: [(Screen, &str); 5] = [
    (Screen { language: "en-US,en", ..LAPTOP }, "engine.js"),
    (PHONE, "languages.json"),
    (Screen { width: 1024, height: 768, language: "de-DE,de,nl,en-US,en", ..LAPTOP.still() }, "en.json"),
    (Screen { width: 844, height: 390, language: "it", ..PHONE }, "en.md"),
    (Screen { language: "zh-CN,zh,en", ..PHONE }, "lesson.json"),
];
/// The stage is laid out for these sizes too.
const OTHER_SIZES: [(u32, u32); 4] = [(320, 568), (667, 375), (768, 1024), (1920, 1080)];
const DELAY: Duration = Duration::from_millis(1500);

pub fn record(lessons: &[Lesson], recording: &Recording) {
    let (lesson, guided) = (&lessons[0], lessons.iter().find(|lesson| lesson.has_probes && !lesson.is_personal));
    let note = |page: &Page, entries: &[Entry]| {
        for program in lesson.has_probes.then_some(lesson.engine.as_str()).into_iter().chain([PAGE]) {
            recording.note_hits(page, program, entries);
        }
    };
    thread::scope(|scope| {
        for (screen, late_file) in VISITORS {
            scope.spawn(move || {
                explore("first-visit", screen, |page| {
                    page.host_delays(late_file, DELAY);
                    give_short_translation(page, lesson);
                    play_on_start_page(page, screen);
                    note(page, &[Entry::Home]);
                    play_first_step(page, screen, &lesson.id);
                    // What both entries need goes into the core, so the first lesson needs no other part.
                    note(page, &[Entry::Home, Entry::Lesson]);
                    // Unlike a game, such a lesson marks the glossary's terms, which differs by language.
                    if let Some(guided) = guided {
                        page.go(&format!("lessons/{}/", guided.id));
                        page.see(".step-view");
                        look_around(page, screen);
                        recording.note_hits(page, PAGE, &[Entry::Lesson]);
                    }
                });
            });
        }
    });
}

/// The site only chooses that by itself once its programs are in parts.
fn give_short_translation(page: &Page, lesson: &Lesson) {
    let family = lesson.engine.trim_start_matches("engine-");
    let short = format!("locales/first/{family}.zh.txt");
    if site_has(&short) {
        page.host_gives("locales/zh.ftl", &site_file(&short));
    }
}

fn play_on_start_page(page: &Page, screen: Screen) {
    page.go("");
    page.hurry();
    look_around(page, screen);
    play_puzzle(page, screen);
    page.value("localStorage.clear()", Value::Null);
}

fn play_first_step(page: &Page, screen: Screen, lesson: &str) {
    page.go(&format!("lessons/{lesson}/"));
    look_around(page, screen);
    page.hurry();
    play_puzzle(page, screen);
}

/// Delivers a letter, drops the next one, and delivers two more, as a newcomer does. On an instructor's site, the first
/// lesson doesn't have to be a game.
fn play_puzzle(page: &Page, screen: Screen) {
    let press = if screen.width < 600 { Page::tap } else { Page::click };
    for verb in ["deliver", "drop", "deliver", "deliver"] {
        let button = format!(".move[data-verb={verb}]:enabled");
        if page.count(&button) > 0 {
            press(page, &button);
            // Another click right away would make it a double click.
            page.run("setTimeout(arguments[0], 2000)");
            page.wait_while(".game-view[data-busy]");
        }
    }
    resize(page, screen);
}

/// Points, scrolls and resizes, as people do while they read.
fn look_around(page: &Page, screen: Screen) {
    ["[data-node]", "header a", "main button"].into_iter().for_each(|css| page.point_at(css));
    page.press("Tab");
    page.press("Tab");
    // The page watches the focus whenever something changes, as when a first screen is replaced.
    page.value("document.body.append(document.createComment(''))", Value::Null);
    let margin = (2.0, f64::from(screen.height) / 2.0);
    page.drag(margin, margin);
    page.value("scrollTo(0, 200)", Value::Null);
    resize(page, screen);
}

fn resize(page: &Page, screen: Screen) {
    for (width, height) in OTHER_SIZES.into_iter().chain([(screen.width, screen.height)]) {
        page.look_on(Screen { width, height, ..screen });
        page.run("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
    }
}
