//! A game's first screen is there before the program, which takes over without moving it or losing a tap.

use std::{collections::BTreeSet, fs, path::Path};

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use serde_json::Value;

use crate::walk::curriculum;

const LESSON_PAGE: &str = "lessons/what-can-go-wrong/";

/// None of these is the size at which the first screen is drawn.
const SCREENS: [Screen; 3] = [
    Screen { width: 412, height: 915, ..PHONE.still() },
    Screen { width: 1280, height: 720, ..LAPTOP.still() },
    Screen { width: 1920, height: 1080, ..LAPTOP.still().chinese() },
];

/// The text and the box of each part that mustn't move. The live page is drawn out of sight, so `arg` says where to look.
const PARTS: &str = "all(`${arg} :is(.lesson-bar > b, .room, .aim, .talk p, .key)`)
    .filter(visible).map(element => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return [element.matches('.room') || element.textContent, ...[x, y, width, height].map(Math.round)];
    })";

fn parts(page: &Page, root: &str) -> Value {
    page.run("document.fonts.ready.then(() => requestAnimationFrame(() => requestAnimationFrame(arguments[0])))");
    page.value(PARTS, root)
}

/// Newcomers arrive at these games. `UPDATE_GOLDENFILES=1` rewrites their files.
#[test]
fn the_files_are_copies_of_the_featured_games_as_they_are_now() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/built/first-screens");
    let curriculum = curriculum();
    let games = BTreeSet::from_iter(curriculum.path.iter().chain(&curriculum.invent));
    for game in &games {
        let mut line = String::new();
        for (laptop, phone) in [(LAPTOP, PHONE), (LAPTOP.chinese(), PHONE.chinese())] {
            let mut board = String::new();
            visit("first-screen-phone", phone.still(), |page| {
                page.go(&format!("#/lesson/{game}"));
                board = page.board();
            });
            visit("first-screen-copy", laptop.still(), |page| {
                page.go(&format!("#/lesson/{game}"));
                line += &page.first_screen(&board);
            });
        }
        let file = folder.join(game).with_extension("html");
        if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
            fs::write(&file, format!("{line}\n")).expect("the file can be written");
        }
        let is_current = fs::read_to_string(&file).is_ok_and(|saved| saved.trim_end() == line);
        assert!(is_current, "{} is out of date. Run this test with UPDATE_GOLDENFILES=1", file.display());
    }
    assert_eq!(fs::read_dir(folder).expect("it's there").count(), games.len(), "delete the other games' files");
}

#[test]
fn the_program_takes_over_without_moving_anything() {
    for screen in SCREENS {
        visit("first-screen", screen, |page| {
            page.go_without_program(LESSON_PAGE);
            page.see(".first-screen [data-node=n1]");
            page.must_be_accessible("the first screen");
            let before = parts(page, "#static");
            page.let_program_arrive();
            assert_eq!(parts(page, "#app"), before);
        });
    }
}

/// In other windows, the first screen's board is scaled, so its things move a little.
#[browser_test(LAPTOP.still(), PHONE.still())]
fn where_the_board_was_copied_its_things_stay_too(page: &Page) {
    const THINGS: &str = "all(`${arg} :is(.seat, [data-move])`).map(it => JSON.stringify(it.getBoundingClientRect()))";
    page.go_without_program(LESSON_PAGE);
    page.see(".first-screen [data-node=n1]");
    let before = page.value(THINGS, "#static");
    page.let_program_arrive();
    page.board();
    assert_eq!(page.value(THINGS, "#app"), before);
}

#[browser_test(LAPTOP.still())]
fn only_the_last_early_tap_counts_and_it_is_not_lost(page: &Page) {
    page.go_without_program(LESSON_PAGE);
    page.click(".first-screen [data-verb=deliver]");
    page.click(".first-screen [data-verb=drop]");
    page.see("[data-verb=drop][aria-busy]");
    page.let_program_arrive();
    page.see(".budget [data-left='1']");
    page.read("[data-node=c1] .prize", "$60");
}

#[browser_test(LAPTOP.still())]
fn a_learner_who_has_begun_gets_no_first_screen_and_a_failed_download_leaves_the_text(page: &Page) {
    page.go_without_program(&format!("{LESSON_PAGE}?step=slow-order"));
    assert_eq!(page.count(".first-screen"), 0);
    page.let_program_arrive();

    page.expect_in_console("engine");
    page.host_loses(Some(".wasmz"));
    page.go(LESSON_PAGE);
    page.see("#static details");
    page.see_no(".first-screen");
}

/// The style sheet places the cards, and the program measures them again after a resize.
#[browser_test(LAPTOP.still())]
fn a_line_ends_at_the_edge_of_its_card(page: &Page) {
    const MEETS_CARD: &str = "(() => {
        const line = one('.threads .onward'), card = one('[data-node=n1]').getBoundingClientRect();
        const arrowSide = Math.hypot(7, 8);
        const end = line.getPointAtLength(line.getTotalLength() - arrowSide).matrixTransform(line.getScreenCTM());
        return Math.abs(card.top - end.y - 6) < 2.5 && end.x > card.left && end.x < card.right;
    })()";
    page.go("#/lesson/test-shop");
    for (width, height) in [(1920, 1200), (844, 390), (320, 568)] {
        page.look_on(Screen { width, height, ..LAPTOP.still() });
        page.until("the line to end at the shop", MEETS_CARD, Value::Null);
    }
}

#[browser_test(LAPTOP.still())]
fn the_page_counts_as_loading_until_its_stage_has_cards(page: &Page) {
    const WATCH: &str = "window.engineDelayMs = 200; new MutationObserver(() => {
        window.wasEmpty ||= document.querySelector('#app .screen:not(:has(.seat))') != null && !document.querySelector('[data-loading]');
    }).observe(document, { childList: true, subtree: true, attributes: true })";
    page.before_each_page(WATCH);
    page.go("#/lesson/what-can-go-wrong");
    page.see(".seat");
    assert_eq!(page.value("window.wasEmpty", Value::Null), false, "an empty stage would replace the first screen");
}
