//! Checks that the catalog has every message that the code uses, and no others.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use quorum_dispatch::english;
use quorum_text::entries;

const INDEX_HTML: &str = include_str!("../../www/index.html");

/// The code in a folder of `crates` without its tests, which can use messages that don't exist.
fn code(name: &str) -> String {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates");
    let folder = crates.join(name);
    let is_product = |path: &&PathBuf| {
        let mut parts = path.strip_prefix(&folder).expect("it's in the folder").iter();
        path.extension().is_some_and(|end| end == "rs")
            && !parts.any(|part| part == "tests" || part == "testing" || part == "tests.rs")
    };
    let read = |path: &PathBuf| {
        let text = fs::read_to_string(path).expect("the source file is readable");
        text.split("#[cfg(test)]").next().unwrap_or_default().to_owned()
    };
    crate::files_in(&folder).iter().filter(is_product).map(read).collect()
}

/// The strings in quotes right after each `marker`. Skips markers that are the end of a longer word, such as
/// `format!(`.
fn named(code: &str, marker: &str) -> BTreeSet<String> {
    let begins = |(at, _): &(usize, &str)| !code[..*at].ends_with(|c: char| c.is_alphanumeric() || c == '_');
    let after = code.match_indices(marker).filter(begins).map(|(at, _)| code[at + marker.len()..].trim_start());
    after.filter_map(|rest| Some(rest.strip_prefix('"')?.split_once('"')?.0.to_owned())).collect()
}

#[test]
fn every_message_used_in_code_is_in_the_catalog() {
    let all: BTreeSet<String> = english().iter().flat_map(|words| entries(words).0).map(|entry| entry.id).collect();
    let mut missing = Vec::new();
    for (name, markers) in [
        ("apps/web", &["t!(", "Text::new("][..]),
        ("text/catalog", &["Text::new("]),
        ("timed/engine", &["Text::new("]),
        ("timed/scene", &["Text::new("]),
        ("lessons/runner", &["Text::new("]),
        ("game/worker", &["Text::new("]),
        ("game/lanes", &["t!(", "text!(", "Text::new("]),
        ("timed/words", &["Text::new("]),
        ("lessons/gradebook", &["Text::new("]),
        ("lessons/class-import", &["Text::new("]),
        ("text/encoding", &["Text::new("]),
        ("text/fluent", &["Text::new("]),
        ("protocols", &["Text::new(", "text!("]),
        ("labs/javascript", &["Text::new(", "text!("]),
        ("lessons/format", &["Text::new("]),
        ("simulation/checker", &["Text::new("]),
        ("game/rules", &["Text::new("]),
        ("apps/static-html", &["t!("]),
        ("timed/history-import", &["text!("]),
        ("simulation/isolation", &["text!("]),
        ("labs/processes/src", &["text!("]),
        ("lessons/jobs", &["Text::new("]),
        ("timed/worker", &["Text::new("]),
        ("simulation/sim", &["Text::new(", "at("]),
        ("simulation/kernel", &["Text::new(", "node(", "link("]),
    ] {
        let code = code(name);
        for id in markers.iter().flat_map(|marker| named(&code, marker)) {
            if !all.contains(&id) {
                missing.push(format!("{name} uses {id}"));
            }
        }
    }
    assert!(missing.is_empty(), "not in the catalog: {missing:#?}");
}

#[test]
fn the_page_has_no_unused_messages() {
    let (sentences, broken) = entries(concat!(
        include_str!("../../crates/text/catalog/locales/en.ftl"),
        include_str!("../../crates/text/catalog/locales/panels.en.ftl"),
        include_str!("../../crates/text/catalog/locales/screen.en.ftl"),
        include_str!("../../crates/text/catalog/locales/board.en.ftl")
    ));
    assert_eq!(broken, []);
    let code: String = [
        "apps/web",
        "apps/static-html",
        "text/catalog",
        "timed/engine",
        "timed/scene",
        "text/fluent",
        "simulation/kernel",
        "game/rules",
        "game/lanes",
        "timed/words",
        "lessons/format",
        "lessons/gradebook",
        "lessons/class-import",
        "text/encoding",
        "text/excerpts",
        "simulation/checker",
        "protocols/common",
    ]
    .map(code)
    .concat()
        + INDEX_HTML;
    let verbs =
        quorum_game::frame::Verb::ALL.map(|(_, word)| [format!("board-verb-{word}"), format!("board-did-{word}")]);
    let ids = sentences.iter().map(|sentence| &sentence.id).filter(|id| !verbs.as_flattened().contains(id));
    let unused: Vec<_> = ids.filter(|id| !code.contains(&format!("\"{id}\""))).collect();
    assert!(unused.is_empty(), "unused messages: {unused:?}");
}

#[test]
fn the_catalog_has_the_same_text_as_the_html() {
    for element in INDEX_HTML.split(" data-words=\"").skip(1) {
        let (id, rest) = element.split_once('"').expect("the attribute ends");
        let text = rest.split(['>', '<']).nth(1).expect("the element has text");
        assert!(english()[0].contains(&format!("\n{id} = {text}\n")), "en.ftl is missing {id} = {text}");
    }
}

#[test]
fn the_catalog_has_the_same_text_as_the_site_search() {
    let script = include_str!("../../www/search/site-search-texts.js");
    for line in script.lines().filter_map(|line| line.strip_prefix("  \"")?.strip_suffix("\",")) {
        let message = format!("\n{}\n", line.replacen("\": \"", " = ", 1));
        assert!(english().iter().any(|catalog| catalog.contains(&message)), "the catalog is missing {message}");
    }
}

#[test]
fn every_component_is_rendered_again_when_the_language_changes() {
    // A component whose properties don't change is only rendered again if it calls `use_translation`.
    let code = code("apps/web");
    let without_hook: Vec<&str> = code
        .split("#[component]")
        .skip(1)
        .filter(|component| !component.split("\n}").next().unwrap_or_default().contains("use_translation()"))
        .map(|component| component.trim().lines().next().unwrap_or_default())
        .filter(|name| !name.contains("fn App("))
        .collect();
    assert!(without_hook.is_empty(), "these do not call use_translation: {without_hook:#?}");
}

/// The arguments of every `Text::new("id")` and every `t!("id", name = …)`, with the message's ID.
fn message_arguments(code: &str) -> Vec<(String, Vec<String>)> {
    let mut all = Vec::new();
    for (at, marker) in code.match_indices("Text::new(\"") {
        let Some((id, mut rest)) = code[at + marker.len()..].split_once("\")") else { continue };
        let mut names = Vec::new();
        while let Some(after) = rest.trim_start().strip_prefix(".with(\"") {
            let Some((name, value)) = after.split_once('"') else { break };
            names.push(name.to_owned());
            rest = &value[closing(value)..];
        }
        all.push((id.to_owned(), names));
    }
    for (at, marker) in code.match_indices("t!(\"") {
        let call = &code[at + marker.len()..];
        let Some((id, rest)) = call[..closing(call)].split_once('"') else { continue };
        let named = rest.split(" = ").map(|before| before.rsplit([' ', ',']).next().unwrap_or_default().to_owned());
        let count = rest.matches(" = ").count();
        all.push((id.to_owned(), named.take(count).collect()));
    }
    all
}

/// The length of the code up to and including the bracket that closes the one before it.
fn closing(code: &str) -> usize {
    let mut depth = 1;
    for (at, c) in code.char_indices() {
        match c {
            '(' => depth += 1,
            ')' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return at + 1;
        }
    }
    code.len()
}

#[test]
fn no_message_gets_an_argument_that_it_does_not_use() {
    let places: BTreeMap<String, BTreeSet<String>> =
        english().iter().flat_map(|words| entries(words).0).map(|entry| (entry.id, entry.args)).collect();
    let (mut checked, mut wrong) = (0, Vec::new());
    for name in [
        "apps/web",
        "text/catalog",
        "timed/engine",
        "timed/scene",
        "text/fluent",
        "protocols",
        "lessons/format",
        "lessons/runner",
        "simulation/sim",
        "simulation/kernel",
    ] {
        for (id, names) in message_arguments(&code(name)) {
            let Some(args) = places.get(&id) else { continue };
            checked += names.len();
            let unused = names.iter().filter(|name| !args.contains(*name));
            wrong.extend(unused.map(|unused| format!("{name} passes “{unused}” to {id}, which only uses {args:?}")));
        }
    }
    assert!(checked > 200, "only {checked} arguments were found in the sources");
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_workshop_and_its_texts_match() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/workshop");
    let read =
        |name: &str| fs::read_to_string(folder.join(format!("workshop{name}.js"))).expect("the file is readable");
    let scripts = ["", "-editor", "-judge", "-results", "-recap", "-local", "-language"].map(read).concat();
    let used = named(&scripts.replace("\"workshop-", " @\"workshop-"), "@");
    let ids = entries(quorum_dispatch::FOR_PROGRAMS).0.into_iter().map(|entry| entry.id);
    assert_eq!(used, ids.filter(|id| id.starts_with("workshop-")).collect());
}
