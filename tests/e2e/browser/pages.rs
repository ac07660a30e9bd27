//! The prerendered pages are readable without WebAssembly, and the live page replaces them without a layout shift.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

const POSITIONS: &str = "all(arg).filter(visible).map(element => {
    const { x, y, height } = element.getBoundingClientRect();
    return [element.textContent, ...[x, y, height].map(Math.round)];
})";
const LESSON_TEXTS: &str = ".screen :is(.lesson-bar > b, h1.aim)";

#[browser_test(LAPTOP.still(), PHONE.still())]
#[ignore = "takes over 15 seconds"]
fn the_text_shows_without_webassembly_and_does_not_shift(page: &Page) {
    let pages = [
        (
            "",
            "by breaking them",
            ".hero :is(h1, .lede, .go a), .sec > h2:not(#incidents-title), .unit:first-of-type h3",
        ),
        ("lessons/majorities/", "Quorums", LESSON_TEXTS),
        ("lessons/never-deciding/", "FLP", LESSON_TEXTS),
        ("glossary/", "Glossary", "h1, dt"),
    ];
    page.expect_in_console("engine");
    for (path, title, texts) in pages {
        page.host_loses(Some(".wasmz"));
        page.go(path);
        page.see("#static h1");
        page.read("title", title);
        page.must_be_accessible(path);
        assert_eq!(page.value("fetch(one(arg).content).then(got => got.ok)", "[property='og:image']"), true);
        let before = page.value(POSITIONS, texts);
        assert!(before[1].is_array(), "/{path} lacks texts: {before}");
        page.host_loses(None);
        page.reload();
        page.see_no("#static");
        assert_eq!(page.value(POSITIONS, texts), before, "/{path}");
    }
}

#[browser_test(LAPTOP.still())]
fn links_and_the_back_button_change_the_address_without_a_reload(page: &Page) {
    page.go("lessons/majorities/?unknown");
    page.see("[data-lesson=majorities]");
    page.value("window.stayed = true", Value::Null);
    page.click(".brand");
    page.click("[data-card=never-deciding] a");
    page.see("[data-lesson=never-deciding]");
    assert_eq!(page.value("location.href.endsWith(arg)", "/lessons/never-deciding/"), true);
    page.value("history.go(-2)", Value::Null);
    page.see("[data-lesson=majorities]");
    assert_eq!(page.value("window.stayed", Value::Null), true);

    page.go("glossary/#quorum");
    page.until(
        "the term at the top, below its margin of 72 px",
        "Math.abs(one(arg).getBoundingClientRect().y - 72) < 50",
        ".chosen[data-entry=quorum]",
    );
}
