//! A game's first screen is there before the program, which takes over without moving it or losing a tap.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use serde_json::Value;

/// None of these is the size at which the first screen is drawn.
const SCREENS: [Screen; 3] = [
    Screen { width: 412, height: 915, ..PHONE.still() },
    Screen { width: 1280, height: 720, ..LAPTOP.still() },
    Screen { width: 1920, height: 1080, ..LAPTOP.still().chinese() },
];

/// The text and the box of each part that mustn't move. The live page is drawn out of sight, so `arg` says where to look.
const PARTS: &str = "all(`${arg} :is(.lesson-bar > b, .seat, .aim, .talk p, [data-move], .key)`)
    .filter(visible).map(element => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return [element.dataset.node ?? element.textContent, ...[x, y, width, height].map(Math.round)];
    })";

/// Gives the first lesson's page its first screen, as the optimized build does, and returns its path.
fn with_first_screen(page: &Page, screen: Screen) -> &'static str {
    const TEXT: &str = "<div id=\"static\">";
    const PATH: &str = "lessons/what-can-go-wrong/index.html";
    page.look_on(Screen { language: screen.language, ..LAPTOP.still() });
    page.go("#/lesson/what-can-go-wrong");
    let programs = page.value("quorumSite.programs.slice(quorumSite.root.length)", Value::Null);
    let template = page.first_screen().replace("app-PROGRAMS/", programs.as_str().expect("a folder"));
    page.look_on(screen);
    page.host_gives(PATH, &page.site_file(PATH).replacen(TEXT, &format!("{template}{TEXT}"), 1));
    PATH
}

fn parts(page: &Page, root: &str) -> Value {
    page.run("document.fonts.ready.then(() => requestAnimationFrame(() => requestAnimationFrame(arguments[0])))");
    page.value(PARTS, root)
}

#[test]
fn the_program_takes_over_without_moving_anything() {
    for screen in SCREENS {
        visit("first-screen", screen, |page| {
            page.go_without_program(with_first_screen(page, screen));
            page.see(".first-screen [data-node=n1]");
            page.must_be_accessible("the first screen");
            let before = parts(page, "#static");
            page.let_program_arrive();
            assert_eq!(parts(page, "#app"), before);
        });
    }
}

#[browser_test(LAPTOP.still())]
fn only_the_last_early_tap_counts_and_it_is_not_lost(page: &Page) {
    page.go_without_program(with_first_screen(page, LAPTOP.still()));
    page.click(".first-screen [data-verb=deliver]");
    page.click(".first-screen [data-verb=drop]");
    page.see("[data-verb=drop][aria-busy]");
    page.let_program_arrive();
    page.see(".budget [data-left='1']");
    page.read("[data-node=c1] .prize", "$60");
}

#[browser_test(LAPTOP.still())]
fn a_learner_who_has_begun_gets_no_first_screen_and_a_failed_download_leaves_the_text(page: &Page) {
    let path = with_first_screen(page, LAPTOP.still());
    page.go_without_program(&format!("{path}?step=slow-order"));
    assert_eq!(page.count(".first-screen"), 0);
    page.let_program_arrive();

    page.expect_in_console("engine");
    page.host_loses(Some(".wasmz"));
    page.go(path);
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
    page.go("#/lesson/what-can-go-wrong?edition=2");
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
