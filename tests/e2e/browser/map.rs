//! The lesson map on the start page: the next lesson, progress, topics, tracks, incidents and keyboard use.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::{Value, json};

use crate::walk;

const FIRST: &str = "[data-card=what-can-go-wrong]";
const RAFT: &str = "[data-card=invent-raft]";
/// A lesson that a game has replaced.
const ELECTION: &str = "[data-card=raft-election]";

/// Marks a lesson's first `steps` steps as done, or all of them if `steps` is `None`.
fn mark_done(page: &Page, lesson: &str, steps: Option<usize>) {
    let lesson = walk::lesson(lesson);
    let done: Vec<&str> = lesson.steps.iter().take(steps.unwrap_or(usize::MAX)).map(|step| step.id()).collect();
    page.store(&walk::progress_key(&lesson), &json!({ "format": 2, "done": done }).to_string());
}

/// The IDs of the lessons on a newcomer's map, in order.
fn offered() -> Value {
    let curriculum = walk::curriculum();
    curriculum.lessons().filter(|id| curriculum.is_offered(id)).collect()
}

#[browser_test(LAPTOP.still())]
fn the_games_follow_the_puzzle_and_count_the_finished_levels(page: &Page) {
    const PAXOS: &str = "[data-path=invent-paxos]";
    let levels = walk::lesson("invent-paxos").steps.len();
    page.read(PAXOS, &format!("0 of {levels} levels"));
    let games = "all('.hero + .sec [data-path]').map(card => card.dataset.path)";
    assert_eq!(page.value(games, Value::Null), json!(walk::curriculum().invent));
    page.see(".hero + .sec + .sec .journey");

    mark_done(page, "invent-paxos", Some(5));
    page.reload();
    page.read(&format!("{PAXOS}.next"), &format!("5 of {levels} levels"));
    page.read("[data-today=continue]", "Continue “Invent Paxos”");

    mark_done(page, "what-can-go-wrong", None);
    mark_done(page, "invent-paxos", None);
    page.reload();
    page.see(&format!("{PAXOS} [data-medal]"));
    page.see("[data-path=invent-raft].next");
}

#[browser_test(LAPTOP.still())]
fn a_replaced_lesson_is_only_on_the_map_of_a_learner_with_progress_in_it(page: &Page) {
    page.click("[data-station=replicated-log]");
    page.see(RAFT);
    assert_eq!(page.count(ELECTION), 0);
    mark_done(page, "raft-election", Some(3));
    page.reload();
    page.read(&format!("{ELECTION}.next"), "step 4 of");
    page.click(&format!("{ELECTION} [data-action=forget]"));
    page.see(&format!("{ELECTION}:not(.next) [data-action=undo]"));
    page.reload();
    page.see(FIRST);
    assert_eq!(page.count(ELECTION), 0);
}

#[browser_test(LAPTOP.still())]
fn the_map_shows_progress_and_the_next_lesson(page: &Page) {
    page.see(&format!("{FIRST}.next"));
    assert_eq!(page.count(".track.next"), 1);

    mark_done(page, "what-can-go-wrong", None);
    page.reload();
    page.see("[data-card=invent-paxos].next");
    page.read(FIRST, "finished");

    // A lesson in progress takes priority over one that isn't started.
    mark_done(page, "ask-everyone", Some(2));
    page.reload();
    page.read("[data-card=ask-everyone].next", "3 of");
    page.read("[data-today=continue]", "Continue “");

    // After a reset on its card, a different lesson is next.
    page.tab_and_enter("[data-card=ask-everyone] [data-action=forget]");
    page.see("[data-path=invent-paxos].next");
    page.focus_on("[data-card=ask-everyone] [data-action=undo]");
    page.press("Enter");
    page.see("[data-card=ask-everyone].next");
}

#[browser_test(LAPTOP.still())]
fn a_track_narrows_the_map(page: &Page) {
    const ON_TRACK: &str = "all('[data-station]:not(.off-track)')
        .flatMap(station => all(`[data-unit=${station.dataset.station}] [data-card]`)).map(card => card.dataset.card)";
    page.see(FIRST);
    assert_eq!(page.value(ON_TRACK, Value::Null), offered());
    page.click("[data-track=code]");
    page.see_no(FIRST);
    let labs = ["at-most-once", "raft", "paxos", "lock", "map-reduce", "checkout"];
    let labs = labs.map(|lab| [format!("lab-{lab}"), format!("repair-{lab}")]).concat();
    assert_eq!(page.value(ON_TRACK, Value::Null), json!(labs));
}

/// The ends of each highlighted line, as the topics that are nearest to them.
const OPEN_LINES: &str = "all('.topics path.open').map(line => [0, line.getTotalLength()].map(length => {
    const { x, y } = line.getPointAtLength(length).matrixTransform(line.getScreenCTM());
    const distance = station => (box => Math.hypot(box.x + box.width / 2 - x, box.y + box.height / 2 - y))(station.getBoundingClientRect());
    return all('[data-station]').sort((a, b) => distance(a) - distance(b))[0].dataset.station;
}))";

#[browser_test(LAPTOP.still())]
fn choosing_a_topic_shows_its_lessons_and_its_lines_but_you_are_still_here(page: &Page) {
    page.read("[data-station=remote-calls][aria-pressed=true] mark", "You’re here");
    assert_eq!(page.count(".invent li"), 6);
    page.click("[data-station=replicated-log]");
    page.focus_on("[data-unit=replicated-log]");
    page.see(RAFT);
    page.see_no(FIRST);
    page.see("[data-station=remote-calls][aria-pressed=false] mark");
    assert_eq!(["[data-station] mark", ".unit:not([hidden])"].map(|css| page.count(css)), [1, 1]);

    let lines: Vec<[String; 2]> = serde_json::from_value(page.value(OPEN_LINES, Value::Null)).expect("lines");
    assert!(lines.iter().all(|ends| ends.iter().filter(|end| *end == "replicated-log").count() == 1), "{lines:?}");
    assert!(lines.iter().any(|[from, _]| from == "remote-calls"), "it builds on remote calls: {lines:?}");
    assert!(lines.iter().any(|[from, _]| from == "replicated-log"), "other topics build on it: {lines:?}");
    assert!(page.count(".topics > svg path:not(.open)") > 5);

    mark_done(page, "ask-everyone", Some(2));
    page.reload();
    page.read("[data-station=locks][aria-pressed=true] mark", "You’re here");
}

#[browser_test(LAPTOP.still())]
fn the_map_opens_the_next_unit_and_follows_the_chosen_track(page: &Page) {
    page.see(FIRST);
    mark_done(page, "what-can-go-wrong", None);
    page.reload();
    page.see("[data-card=invent-paxos].next");
    assert_eq!(page.count(".unit:not([hidden])"), 1);
    page.read("[data-unit=remote-calls] > .m", "1 of 4 done");
    page.read("[data-card=vector-clocks] .builds-on", "Builds on");
    page.click("[data-track=code]");
    page.see("[data-card=lab-at-most-once].next");
    page.reload();
    page.see("[data-track=code][aria-pressed=true]");
    page.see("[data-card=lab-at-most-once].next");
}

#[browser_test(LAPTOP.still())]
fn an_incident_leads_to_its_lesson(page: &Page) {
    page.see(".incidents");
    assert_eq!(page.count(".incident"), 6);
    page.see_no(".more-incidents a");
    page.click(".more-incidents summary");
    page.see(".more-incidents a");
    page.read(".incidents", "GitHub’s 43 seconds");
    page.click(".incidents a[href$='/split-brain/']");
    page.see(".screen[data-lesson=split-brain]");
}

/// A topic is a button, and its lessons are links in curriculum order.
#[browser_test(LAPTOP.still())]
fn the_map_works_with_a_keyboard(page: &Page) {
    page.see(&format!("{FIRST}.next"));
    let ids = offered();
    page.tab_to(&format!("{FIRST} a"));
    for (index, id) in ids.as_array().expect("ids").iter().enumerate().take(5).skip(1) {
        if index == 4 {
            page.tab_back_to("[data-station=time]");
            page.press(" ");
            page.focus_on("[data-unit=time]");
        }
        page.press("Tab");
        page.focus_on(&format!("[data-card={}] a", id.as_str().expect("an id")));
    }
    page.press("Enter");
    page.see(".screen .aim");
}

#[browser_test(PHONE.still(), PHONE.dark().still())]
fn the_map_fits_a_phone(page: &Page) {
    page.host_lists("replicated-log", "test-election");
    mark_done(page, "test-election", Some(3));
    page.go("");
    page.see("[data-card=test-election] [data-action=forget]");
    page.must_be_accessible("the map on a phone");
}

/// Adding a lesson only takes a folder and an entry in `index.json`.
#[browser_test(LAPTOP.still())]
fn a_new_lesson_appears_on_the_map(page: &Page) {
    page.see(FIRST);
    let index = page.site_file("lessons/index.json").replacen("\"majorities\"", "\"majorities\", \"one-more\"", 1);
    let lesson = page.site_file("lessons/majorities/lesson.json").replace("\"majorities\"", "\"one-more\"");
    page.host_gives("/index.json", &index);
    page.host_gives("/one-more/lesson.json", &lesson);
    page.host_gives("/one-more/en.md", &page.site_file("lessons/majorities/en.md"));
    page.reload();
    page.click("[data-station=replicated-log]");
    page.see("[data-card=majorities] + [data-card=one-more] a");
}

#[browser_test(LAPTOP.still())]
fn a_double_click_on_a_card_selects_nothing_in_the_lesson(page: &Page) {
    page.click(&format!("{FIRST} a"));
    page.see(".screen .aim");
    let second_click =
        "one('.aim').dispatchEvent(new MouseEvent('mousedown', { detail: 2, bubbles: true, cancelable: true }))";
    assert_eq!(page.value(second_click, Value::Null), json!(false));
    // A double click within the lesson still selects a word.
    page.click(".aim");
    assert_eq!(page.value(second_click, Value::Null), json!(true));
}

#[test]
fn the_start_page_only_downloads_the_first_lesson() {
    for (screen, title) in [(LAPTOP, "Raft"), (LAPTOP.chinese(), "发明")] {
        visit("map-summaries", screen.still(), |page| {
            page.read(RAFT, title);
            let lessons = "performance.getEntriesByType('resource').filter(file => /lesson.json|[.]md/.test(file.name) && !file.name.includes(arg)).length";
            assert_eq!(page.value(lessons, "what-can-go-wrong"), 0);
        });
    }
}

#[browser_test(LAPTOP.still())]
fn each_card_links_to_a_page_with_a_preview_of_its_own(page: &Page) {
    const PREVIEW: &str = "fetch(one(`[data-card='${arg}'] a[href$='/lessons/${arg}/']`).href).then(got => got.text())
        .then(html => html.match(/og:image.*?previews.(.*?)[.]png/)[1])";
    page.see(FIRST);
    for lesson in offered().as_array().expect("a list") {
        assert_eq!(&page.value(PREVIEW, lesson.clone()), lesson, "run `cargo xtask screenshots`");
    }
}

#[browser_test(LAPTOP.still())]
fn a_track_comes_first_and_the_beginners_path_is_still_offered(page: &Page) {
    page.click("[data-track=web]");
    page.see("[data-track=web][aria-pressed=true]");
    page.go("#/lesson/what-can-go-wrong?step=shop-rules");
    let game = walk::lesson("what-can-go-wrong");
    for index in game.steps.iter().position(|step| step.id() == "shop-rules").expect("a step")..game.steps.len() {
        crate::board::solve(page, &game, index, || {});
        page.click("[data-action=next]");
    }
    page.see("a.first[data-next-lesson=lab-at-most-once]");
    page.read("[data-next-lesson=invent-paxos]", "Or go on to");
}
