//! A lesson's first screen is there before the program, which takes over without moving it or losing a tap.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::Value;

/// None of these is a size at which the first screens are drawn.
const SCREENS: [Screen; 3] = [
    Screen { width: 412, height: 915, ..PHONE.still() },
    Screen { width: 1280, height: 720, ..LAPTOP.still() },
    Screen { width: 1920, height: 1080, ..LAPTOP.still().chinese() },
];

/// The text and the box of each part that mustn't move. The live page is drawn out of sight, so `arg` says where to look.
const PARTS: &str = "all(`${arg} :is(.lesson-bar > b, .seat, .in-hand, .aim, .thought, [data-move], [data-main])`)
    .filter(visible).map(element => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return [element.dataset.node ?? element.textContent, ...[x, y, width, height].map(Math.round)];
    })";

/// Gives a lesson's page its first screens, as the optimized build does, and returns its path.
fn with_first_screens(page: &Page, screen: Screen, lesson: &str) -> String {
    const TEXT: &str = "<div id=\"static\">";
    let path = format!("lessons/{lesson}/index.html");
    page.go(&format!("#/lesson/{lesson}"));
    page.see("[data-main]");
    let screens = page.first_screens(screen);
    page.look_on(screen);
    page.host_gives(&path, &page.site_file(&path).replacen(TEXT, &format!("{screens}{TEXT}"), 1));
    path
}

fn parts(page: &Page, root: &str) -> Value {
    page.run("document.fonts.ready.then(() => requestAnimationFrame(() => requestAnimationFrame(arguments[0])))");
    page.value(PARTS, root)
}

#[test]
fn the_program_takes_over_without_moving_anything() {
    for screen in SCREENS {
        visit("first-screen", screen, |page| {
            page.go_without_program(&with_first_screens(page, screen, "what-can-go-wrong"));
            page.see(".first-screen [data-node=n1]");
            page.must_be_accessible("the first screen");
            let before = parts(page, "#static");
            page.let_program_arrive();
            assert_eq!(parts(page, "#app"), before);
        });
    }
}

#[test]
fn only_the_last_early_tap_counts_and_it_is_not_lost() {
    let screen = LAPTOP.still();
    visit("first-screen-tap", screen, |page| {
        page.go_without_program(&with_first_screens(page, screen, "what-can-go-wrong"));
        page.click(".first-screen [data-action=details]");
        page.click(".first-screen [data-move=drop]");
        page.see("[data-move=drop][aria-busy]");
        page.let_program_arrive();
        page.see("[data-move=drop] [data-left='1']");
        page.see_no(".drawer");
    });
}

#[test]
fn a_learner_who_has_begun_gets_no_first_screen_and_a_failed_download_leaves_the_text() {
    let screen = LAPTOP.still();
    visit("first-screen-other", screen, |page| {
        let path = with_first_screens(page, screen, "what-can-go-wrong");
        page.go_without_program(&format!("{path}?step=fix-the-shop"));
        assert_eq!(page.count(".first-screen"), 0);
        page.let_program_arrive();

        page.expect_in_console("engine");
        page.host_loses(Some(".wasm"));
        page.go(&path);
        page.see("#static details");
        page.see_no(".first-screen");
    });
}

/// The style sheet places the cards, and the program measures them again after a resize.
#[test]
fn a_line_ends_at_the_edge_of_its_card() {
    const MEETS_CARD: &str = "(() => {
        const line = one('.threads .onward'), card = one('[data-node=n1]').getBoundingClientRect();
        const arrowSide = Math.hypot(7, 8);
        const end = line.getPointAtLength(line.getTotalLength() - arrowSide).matrixTransform(line.getScreenCTM());
        return Math.abs(card.top - end.y - 6) < 2.5 && end.x > card.left && end.x < card.right;
    })()";
    visit("seats", LAPTOP.still(), |page| {
        page.go("#/lesson/what-can-go-wrong");
        for (width, height) in [(1920, 1200), (844, 390), (320, 568)] {
            page.look_on(Screen { width, height, ..LAPTOP.still() });
            page.until("the line to end at the shop", MEETS_CARD, Value::Null);
        }
    });
}

#[test]
fn the_page_counts_as_loading_until_its_stage_has_cards() {
    const WATCH: &str = "window.engineDelayMs = 200; new MutationObserver(() => {
        window.wasEmpty ||= document.querySelector('.floor:not(:has(.seat))') != null && !document.querySelector('[data-loading]');
    }).observe(document, { childList: true, subtree: true, attributes: true })";
    visit("first-screen-cards", LAPTOP.still(), |page| {
        page.before_each_page(WATCH);
        page.go("#/lesson/what-can-go-wrong");
        page.see(".seat");
        assert_eq!(page.value("window.wasEmpty", Value::Null), false, "an empty stage would replace the first screen");
    });
}
