//! The site in Chinese.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::{Value, json};

use crate::{
    keyboard::{self, press_on_until, step},
    languages::choose,
};

/// Fails if the page has text that looks like an English sentence, or an accessibility problem.
#[track_caller]
fn must_be_chinese(page: &Page, what: &str) {
    const ENGLISH: &str = r"all('#app *')
        .filter(element => element.checkVisibility() && !element.closest('#app [lang=en], code, .label'))
        .flatMap(element => [element.title, element.ariaLabel, ...[...element.childNodes].map(child => child.data)])
        .filter(text => /\b(the|is|to|of|in|for|and|has|with) |⟦/.test(text ?? '') && !/\p{Script=Han}/u.test(text))";
    assert_eq!(page.value("document.documentElement.lang", Value::Null), "zh");
    assert_eq!(page.value(ENGLISH, Value::Null), json!([]), "English text in {what}");
    page.must_be_accessible(what);
}

#[browser_test(LAPTOP.chinese().still(), PHONE.dark().chinese().still())]
fn the_start_page_is_translated(page: &Page) {
    page.read(".units", "发明 Raft");
    must_be_chinese(page, "the start page");
}

#[browser_test(LAPTOP.chinese().still())]
#[ignore = "takes over 15 seconds"]
fn a_guided_lesson_works_with_a_keyboard(page: &Page) {
    page.go("lessons/test-election/");
    page.tab_to("[data-main]");
    page.full_speed();
    let finish = |step: &str, answer: Option<&str>| {
        page.see(&format!("[data-step={step}]"));
        if let Some(answer) = answer {
            keyboard::answer(page, answer);
        }
        press_on_until(page, "[data-main=leave]");
        page.see(".screen[data-done=true]");
        must_be_chinese(page, step);
        page.press("Enter");
    };
    finish("first-leader", None);
    finish("one-leader-a-term", Some("never"));
    finish("crash-the-leader", None);
    finish("split-vote", Some("nobody"));
    page.go("lessons/test-election/?step=how-many-may-crash");
    page.tab_to("[data-main]");
    page.full_speed();
    finish("how-many-may-crash", Some("one"));
    page.see("[data-ending]");
}

#[browser_test(LAPTOP.chinese().still())]
fn the_sandbox_the_diagram_and_the_search_are_translated(page: &Page) {
    page.open_sandbox();
    page.forward();
    page.read(".story", "任期");
    page.forward_by(11);
    must_be_chinese(page, "the sandbox");
    page.open_view("space-time");
    page.see(".mark.here");
    must_be_chinese(page, "the diagram");
    page.close_drawer();
    page.click("[data-action=ask]");
    page.see(".condition");
    must_be_chinese(page, "the question");
    page.press("Escape");
    crate::search::open_dialog(page, "forgets-vote");
    must_be_chinese(page, "the search dialog");
    crate::search::finish(page, "found");
    must_be_chinese(page, "the search's result");
}

#[browser_test(LAPTOP.chinese().still())]
fn terms_have_their_english_names(page: &Page) {
    page.go("lessons/test-election/");
    page.point_at("a.term[data-term=leader]");
    page.read("[data-definition=leader]:popover-open", "领导者leader");
    page.go("glossary/");
    page.see("[data-entry=quorum]");
    must_be_chinese(page, "the glossary");
    page.type_into(".glossary input", "fencing");
    page.see_no("[data-entry=quorum]");
    page.read("[data-entry=fencing-token] dt", "隔离令牌");
    page.click(".brand");
    page.click("a[href$='/guide-zh/']");
    page.read("main[lang=zh] h1", "教师");
}

#[browser_test(LAPTOP.chinese().still())]
fn the_chosen_language_applies_without_a_reload_and_overrides_the_browser(page: &Page) {
    page.go("lessons/test-election/?step=crash-the-leader");
    page.read(".aim", "领导者");
    step(page, "ArrowRight");
    let clock = page.clock();
    choose(page, "en");
    page.read(".aim", "There’s a new leader in a later term.");
    assert_eq!(page.clock(), clock);
    page.reload();
    page.read(".aim", "There’s a new leader in a later term.");
}

#[browser_test(LAPTOP.chinese())]
fn a_failed_download_is_explained_in_chinese(page: &Page) {
    page.expect_in_console("engine");
    page.host_loses(Some(".wasmz"));
    page.read("#boot[data-state=failed]", "加载失败");
    page.see_no("#static");
}

#[test]
#[ignore = "takes over 15 seconds"]
fn only_chinese_readers_store_the_chinese_text_for_offline_use() {
    const STORED: &str = "caches.match(quorumSite.root + arg).then(Boolean)";
    for (screen, is_stored) in [(LAPTOP, false), (LAPTOP.chinese(), true)] {
        visit("chinese-offline", screen.still(), |page| {
            crate::offline::first_visit(page, "lessons/what-can-go-wrong/");
            for file in ["lessons/majorities/zh.md", "lessons/glossary/zh.json", "locales/zh.ftl"] {
                assert_eq!(page.value(STORED, file), is_stored, "{file}");
            }
        });
    }
}
