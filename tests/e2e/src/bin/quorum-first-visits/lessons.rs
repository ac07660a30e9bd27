//! A short visit to each lesson: the first seconds of its run, and its first screen in each language if it gets one.

use std::collections::BTreeMap;

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, explore};
use serde_json::Value;

use crate::recording::{Entry, PAGE, Recording};

/// How many lessons one browser opens. It often waits for a frame, so several work side by side.
const TOUR_MAX: usize = 60;
/// How many lessons of a tour are also started early. About one in three still waits for its view then.
const EARLY_STARTS: usize = 5;

/// Presses the main button at each pause. It stops after 40 frames of play, or at the end of the step.
/// Returns whether the step has a start button.
const PLAY: &str = "(async () => {
    let hasStart = false;
    for (let presses = 0, frames = 0; presses < 12 && frames < 40; await new Promise(requestAnimationFrame)) {
        if (one('[data-playing=true]')) { frames += 1; continue; }
        const button = one('button[data-answer]:not(:has(.tried))') ?? one('[data-main]:not([data-main=leave], [aria-disabled])');
        if (!button || one('.has-search')) break;
        hasStart ||= button.dataset.main === 'start';
        button.click();
        presses += 1;
        await settled();
    }
    return hasStart;
})()";

/// Makes a game's first three moves. The start page downloads the code that this runs, so the rest of a game has to come later.
const PLAY_GAME: &str = "(async () => {
    for (let presses = 0; presses < 3; presses += 1) {
        one('.playfield .move:enabled')?.click();
        do await settled(); while (one('.game-view[data-busy]'));
    }
})()";

/// Opens a lesson afresh, and presses its start button as soon as it can, while a slow engine may still be busy.
const START_EARLY: &str = "(async () => {
    localStorage.clear();
    window.engineDelayMs = 1500;
    location.hash = `#/lesson/${arg}`;
    for (let pressed; pressed !== 'start'; await new Promise(requestAnimationFrame)) {
        const button = one('[data-main]');
        pressed = button?.dataset.main;
        button?.click();
    }
    window.engineDelayMs = 0;
    await settled();
})()";

pub struct Lesson {
    pub id: String,
    /// Its engine's program, and whether that has probes.
    pub engine: String,
    pub has_probes: bool,
    /// The languages of its first screens. Most lessons have none.
    screen_languages: Vec<String>,
    /// Whether it asks for the student's name, and then looks different for each one.
    pub is_personal: bool,
    /// Whether a first visit starts with a part of the page. A lab waits for all of them.
    starts_on_parts: bool,
}

impl Lesson {
    pub fn read(json: &Value) -> Self {
        let text = |value: &Value| value.as_str().map(str::to_owned);
        Self {
            id: text(&json["id"]).expect("a lesson has an ID"),
            engine: text(&json["engine"]).expect("a lesson has an engine"),
            has_probes: json["has_probes"] == true,
            screen_languages: json["screen_languages"].as_array().into_iter().flatten().filter_map(text).collect(),
            is_personal: json["is_personal"] == true,
            starts_on_parts: json["starts_on_parts"] == true,
        }
    }
}

/// The lessons that one browser opens.
pub struct Tour<'a> {
    language: &'a str,
    /// The part that gets the code which it runs, if that counts. An engine does the same in every language.
    entry: Option<Entry>,
    lessons: Vec<&'a Lesson>,
}

/// Divides the work among browsers. Lessons with the same engine follow each other, so that it only loads once.
pub fn tours(lessons: &[Lesson]) -> Vec<Tour<'_>> {
    let mut groups: BTreeMap<(&str, Option<Entry>), Vec<&Lesson>> = BTreeMap::new();
    for lesson in lessons {
        if lesson.starts_on_parts {
            let entry = if lesson.engine.starts_with("engine-board-") { Entry::Home } else { Entry::Lesson };
            groups.entry(("en", Some(entry))).or_default().push(lesson);
            // Chinese text takes other branches.
            groups.entry(("zh", Some(entry))).or_default().push(lesson);
        }
        let is_toured = |code: &str| lesson.starts_on_parts && ["en", "zh"].contains(&code);
        for language in lesson.screen_languages.iter().filter(|code| !is_toured(code)) {
            groups.entry((language, None)).or_default().push(lesson);
        }
    }
    let mut tours = Vec::new();
    for ((language, entry), mut lessons) in groups {
        lessons.sort_by_key(|lesson| &lesson.engine);
        tours.extend(lessons.chunks(TOUR_MAX).map(|lessons| Tour { language, entry, lessons: lessons.to_vec() }));
    }
    tours
}

impl Tour<'_> {
    pub fn record(&self, recording: &Recording) {
        explore("first-screens", LAPTOP, |page| {
            page.store("quorum.language", self.language);
            page.reload();
            page.hurry();
            let mut with_start_button = Vec::new();
            for lesson in &self.lessons {
                if self.visit(page, lesson, recording) {
                    with_start_button.push(lesson);
                }
            }
            for lesson in with_start_button.iter().take(EARLY_STARTS) {
                page.go("#/nowhere");
                page.see_no("[data-main]");
                page.value(START_EARLY, lesson.id.as_str());
            }
            if let Some(entry) = self.entry {
                self.follow_instructors_links(page, recording, entry);
            }
        });
    }

    /// They add a button and a warning, and can leave out the site's own bar.
    fn follow_instructors_links(&self, page: &Page, recording: &Recording, entry: Entry) {
        let Some(lesson) = self.lessons.iter().find(|lesson| !lesson.is_personal) else { return };
        for query in ["assigned", "embed", "assigned&embed"] {
            page.go("#/nowhere");
            page.see_no(".screen");
            // A level that the tour has won has no buttons for playing.
            page.value("[localStorage, sessionStorage].forEach(storage => storage.clear())", Value::Null);
            page.go(&format!("#/lesson/{}?{query}", lesson.id));
            page.see(".step-view, .game-view");
            page.value(if page.count(".game-view") > 0 { PLAY_GAME } else { PLAY }, Value::Null);
            recording.note_hits(page, PAGE, &[entry]);
        }
    }

    /// Returns whether it has pressed a start button.
    fn visit(&self, page: &Page, lesson: &Lesson, recording: &Recording) -> bool {
        page.go(&format!("#/lesson/{}", lesson.id));
        page.see(&format!("[data-lesson={0}] :is(.step-view, .game-view), [data-name-for={0}]", lesson.id));
        // The other parts arrive while a student types their name.
        if lesson.is_personal {
            return false;
        }
        // A phone runs other code.
        let look_on = |width, height| {
            page.look_on(Screen { width, height, ..LAPTOP });
            page.run("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
            page.wait_while("[data-loading], .workshop:empty, .run > [role=status]");
        };
        if page.count(".game-view") > 0 {
            if lesson.screen_languages.iter().any(|code| code == self.language) {
                recording.note_screens(&lesson.id, self.language, page.first_screen());
            }
            // One language plays on a phone that's so short that the board has to shrink.
            if self.language == "zh" {
                look_on(360, 640);
            }
            page.value(PLAY_GAME, Value::Null);
            look_on(LAPTOP.width, LAPTOP.height);
            return false;
        }
        look_on(PHONE.width, PHONE.height);
        look_on(LAPTOP.width, LAPTOP.height);
        let has_start_button = page.value(PLAY, Value::Null) == true;
        if lesson.has_probes {
            recording.note_hits(page, &lesson.engine, &[Entry::Lesson]);
        }
        has_start_button
    }
}
