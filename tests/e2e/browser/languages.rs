//! Translations: adding a language with files, selecting it, and switching while a run is open.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::{Value, json};

use crate::keyboard::step;

const ENGLISH: [&str; 10] = [
    include_str!("../../../crates/text/catalog/locales/en.ftl"),
    include_str!("../../../crates/text/catalog/locales/units.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/engine.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/panels.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/errors.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/editor.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/tools.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/screen.en.ftl"),
    include_str!("../../../crates/text/catalog/locales/board.en.ftl"),
    include_str!("../../../crates/protocols/raft/src/raft/locales/en.ftl"),
];

/// A pseudo-translation: English in ‹brackets›. Any text that appears without brackets can't be translated.
fn pseudo_translation() -> String {
    let bracket = |line: &str| {
        let (head, text) = if line.starts_with(' ') { line.split_once("] ")? } else { line.split_once(" = ")? };
        let between = if line.starts_with(' ') { "] " } else { " = " };
        let whole = !text.ends_with("->") && !head.starts_with(['#']) && !head.starts_with("number-");
        whole.then(|| format!("{head}{between}‹{text}›"))
    };
    let words = ENGLISH.join("\n");
    words.lines().map(|line| bracket(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

const LANGUAGES: &str = r#"[
    { "code": "en", "name": "English" },
    { "code": "eo", "name": "Esperanto" },
    { "code": "he", "name": "עברית", "dir": "rtl" },
    { "code": "fr", "name": "Damaged" }
]"#;

fn serve_languages(page: &Page) {
    page.host_gives("/locales/languages.json", LANGUAGES);
    page.host_gives("/locales/eo.ftl", &pseudo_translation());
    page.host_gives("/locales/he.ftl", "hero-title = שלום\n");
    // The browser logs missing files to the console, so serve some text for every lesson.
    let prose = page.site_file("lessons/test-election/en.md");
    for file in ["/eo.md", "/he.md", "/fr.md", "/eo.bin", "/he.bin", "/fr.bin"] {
        page.host_gives(file, &prose);
    }
    let terms = r#"{"format":1,"terms":[{"id":"leader","term":"‹leader›","definition":"‹It leads.›"}]}"#;
    for file in ["/glossary/eo.json", "/glossary/he.json", "/glossary/fr.json"] {
        page.host_gives(file, terms);
    }
    page.host_gives("/locales/fr.ftl", "open-sandbox = { $x\nhero-title = Damaged but there\n");
}

/// Selects a language, as if with the keyboard.
#[track_caller]
pub fn choose(page: &Page, code: &str) {
    page.see("[data-action=language], [data-action=lesson-menu]");
    let opens_menu = page.count("#screen-menu:not(:popover-open)") > 0;
    if opens_menu {
        page.click("[data-action=lesson-menu]");
    }
    page.see("[data-action=language]");
    page.value(
        "(list => { list.focus(); list.value = arg; list.dispatchEvent(new Event('change', { bubbles: true })); })
         (one('[data-action=language]'))",
        code,
    );
    page.until("the language", "document.documentElement.lang === arg", code);
    if opens_menu {
        page.press("Escape");
        page.see_no("#screen-menu:popover-open");
    }
}

#[browser_test(LAPTOP.still())]
fn there_is_no_language_menu_if_english_is_the_only_language(page: &Page) {
    page.host_gives("/locales/languages.json", r#"[{ "code": "en", "name": "English" }]"#);
    page.see(".units");
    assert_eq!(page.count("[data-action=language]"), 0);
    assert_eq!(page.value("document.documentElement.lang", Value::Null), "en");
}

#[browser_test(LAPTOP.still())]
fn switching_to_an_added_language_keeps_the_run(page: &Page) {
    serve_languages(page);
    page.reload();
    page.open_sandbox();
    page.forward_by(4);
    page.act("crash n2");
    page.node_is("n2", "down");
    page.back();
    page.back();
    page.forward();
    let (clock, branches) = (page.clock(), page.branches().len());
    page.open_drawer("state");
    choose(page, "eo");
    page.focus_on("[data-action=lesson-menu]");
    page.read("[data-main]", "‹Play›");
    page.read(".inspector", "‹Properties›");
    page.read(".event[data-event]", "‹");
    assert_eq!(page.clock(), clock);
    assert_eq!(page.branches().len(), branches);
    page.until("the tab's title", "document.title.includes('‹Sandbox›')", Value::Null);
    page.must_be_accessible("the sandbox in another language");
    // The choice survives a reload, and switching back to English doesn't need one.
    page.reload();
    page.read("[data-main]", "‹Play›");
    choose(page, "en");
    page.until("English", "one('[data-main]').textContent === 'Play'", Value::Null);
}

#[browser_test(LAPTOP.still())]
fn all_text_on_the_start_page_is_translatable(page: &Page) {
    serve_languages(page);
    page.reload();
    choose(page, "eo");
    page.read(".hero h1", "‹");
    page.read(".live [data-action=hint]", "‹");
    const FROM_LESSONS: &str = ".talk, .seat, .mail .paper, .path li, .invent li, .incident .name, .incident .name + p";
    // Skips data: node names, language names and numbers.
    const UNTRANSLATED: &str = "(() => {
        const walk = document.createTreeWalker(one('#app') ?? document.body, NodeFilter.SHOW_TEXT), bare = [];
        while (walk.nextNode()) {
            const text = walk.currentNode, at = text.parentElement;
            const data = /^[nc]?[\\d., s]*$/.test(text.data.trim()), seen = at.checkVisibility({ visibilityProperty: true });
            if (data || !seen || at.closest('select, .track, [data-left], script, style') || at.closest(arg)) continue;
            if (!at.closest('p, h1, h2, h3, a, button, b, span, small, li, summary, text')?.textContent.includes('‹')) bare.push(text.data);
        }
        return bare;
    })()";
    assert_eq!(page.value(UNTRANSLATED, FROM_LESSONS), json!([]), "untranslated text");
}

#[browser_test(LAPTOP.still())]
fn an_untranslated_lesson_says_that_it_is_in_english(page: &Page) {
    serve_languages(page);
    let prose = page.site_file("lessons/test-election/en.md");
    page.host_loses(Some("/eo.md"));
    page.go("#/lesson/test-election");
    page.reload();
    page.see("[data-step=first-leader]");
    step(page, "ArrowRight");
    step(page, "ArrowRight");
    let clock = page.clock();
    choose(page, "eo");
    page.read("[data-notice]", "‹This lesson hasn’t been translated into Esperanto yet, so it’s shown in English.›");
    page.see(".narration[lang=en] .aim");
    page.host_loses(None);
    choose(page, "en");
    page.see_no("[data-notice]");
    page.host_gives("/test-election/eo.md", &prose.replacen("# A test election", "# Terminoj", 1));
    choose(page, "eo");
    page.read(".lesson-bar > b", "Terminoj");
    assert_eq!(page.clock(), clock, "the run is unchanged");
    // The lesson stays open even if its translation has an error.
    choose(page, "en");
    page.host_gives("/test-election/eo.md", "# Terminoj\n\n## Bad Id\n");
    choose(page, "eo");
    page.read(
        "[data-notice]",
        "‹This lesson is shown in English, because its translation has an error. ‹test-election/eo.md, line 3:",
    );
    assert_eq!(page.clock(), clock);
}

#[browser_test(PHONE.still())]
fn a_broken_translation_is_reported_and_falls_back_to_english(page: &Page) {
    serve_languages(page);
    page.reload();
    choose(page, "fr");
    page.read(".hero h1", "Damaged but there");
    page.read(
        ".translation-error [role=alert]",
        "One translation in locales/fr.ftl has an error, so you see the English text instead. Line 1:",
    );
    page.read(".hero", "No account");
    page.must_fit("the start page with a notice");
    page.click(".translation-error button");
    page.see_no(".translation-error .toast");
    choose(page, "he");
    page.read(".hero h1", "שלום");
    assert_eq!(page.value("document.documentElement.dir", Value::Null), "rtl");
    // If the selected language's file is missing, the page reports it and falls back to English.
    page.host_loses(Some("/he.ftl"));
    page.reload();
    page.read(".translation-error [role=alert]", "locales/he.ftl couldn’t be loaded (error 404)");
    page.read(".hero h1", "Learn distributed systems");
}

#[browser_test(LAPTOP.still())]
fn a_broken_language_list_is_reported_and_falls_back_to_english(page: &Page) {
    page.host_gives("/locales/languages.json", r#"[{ "code": "../secret", "name": "x" }]"#);
    page.reload();
    page.read(".translation-error [role=alert]", "Language 1 in locales/languages.json (“../secret”) isn’t valid");
    page.read(".hero h1", "Learn distributed systems");
    assert_eq!(page.count("[data-action=language]"), 0);
}
