//! Everything that people read uses the field's standard terms and plain English: no text contains a phrase that
//! `tests/wording.json` says to avoid. Add a line there to ban another phrase.

mod prose;
mod rules;

use std::{fs, sync::LazyLock};

use super::root;
use rules::{Finding, Rules};

/// The files to check, relative to the project root. `*` matches within one name. Translations have their own rules.
const TEXTS: [&str; 20] = [
    "README.md",
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "lessons/README.md",
    "lessons/*/en.md",
    "lessons/chapters/*/en.md",
    "lessons/glossary/en.json",
    "crates/*/*/locales/*en.ftl",
    "crates/protocols/*/src/locales/en.ftl",
    "crates/protocols/*/src/*/locales/*en.ftl",
    "crates/apps/cli/src/*.rs",
    "crates/tools/xtask/src/*.rs",
    "docs/*.md",
    "docs/architecture/*.md",
    "docs/teaching/README.md",
    "docs/teaching/*ing.md",
    "docs/teaching/format.md",
    "docs/teaching/levels.md",
    "www/*.html",
];

fn rules() -> &'static Rules {
    static RULES: LazyLock<Rules> = LazyLock::new(|| {
        let list = fs::read_to_string(root().join("tests/wording.json")).expect("the list can be read");
        Rules::parse(&list).unwrap_or_else(|why| panic!("tests/wording.json: {why}"))
    });
    &RULES
}

/// The files that match a path with `*`, in order.
fn matching(pattern: &str) -> Vec<String> {
    pattern.split('/').fold(vec![String::new()], |folders, name| {
        let inside = |folder: &String| {
            let entries = fs::read_dir(root().join(folder)).into_iter().flatten().flatten();
            let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
            let (start, end) = name.split_once('*').unwrap_or((name, ""));
            let is_match = |found: &String| match name.contains('*') {
                true => found.len() >= start.len() + end.len() && found.starts_with(start) && found.ends_with(end),
                false => found == name,
            };
            let mut found: Vec<String> = names.filter(is_match).collect();
            found.sort();
            let slash = if folder.is_empty() { "" } else { "/" };
            found.into_iter().map(|name| format!("{folder}{slash}{name}")).collect::<Vec<_>>()
        };
        folders.iter().flat_map(inside).collect()
    })
}

#[test]
fn texts_use_standard_terms_and_plain_english() {
    let rules = rules();
    let texts: Vec<String> = TEXTS.iter().flat_map(|pattern| matching(pattern)).collect();
    for file in [
        "lessons/raft-election/en.md",
        "crates/text/catalog/locales/en.ftl",
        "crates/protocols/raft/src/raft/locales/en.ftl",
    ] {
        assert!(texts.iter().any(|text| text == file), "{file} isn't checked, only {texts:?}");
    }
    let check = |file: &String| {
        let text = fs::read_to_string(root().join(file)).unwrap_or_else(|why| panic!("{file}: {why}"));
        rules.check(file, &text)
    };
    let found: Vec<String> = texts.iter().flat_map(check).map(|finding| finding.to_string()).collect();
    assert!(found.is_empty(), "{} phrases to replace (see tests/wording.json):\n{}", found.len(), found.join("\n"));
}

/// The findings in a text, as `line: phrase`.
fn found(file: &str, text: &str) -> Vec<String> {
    let findings = rules().check(file, text);
    findings.iter().map(|Finding { line, phrase, .. }| format!("{line}: {phrase}")).collect()
}

#[test]
fn a_finding_names_file_line_phrase_and_replacement() {
    let findings = rules().check("lessons/a/en.md", "# A lesson\n\nThen n2 **stands\nfor election**.\n");
    let shown: Vec<String> = findings.iter().map(ToString::to_string).collect();
    assert_eq!(shown, ["lessons/a/en.md:3: “stands for election” → becomes a candidate, starts an election"]);
}

#[test]
fn only_text_is_checked() {
    let markdown = "# Anew\n\n## anew\n#### Hint (anew)\n`anew` [again](#anew)\n\n    anew\n\n```\nanew\n```\nand anew, time\n\nlines\n";
    assert_eq!(found("a.md", markdown), ["1: Anew", "12: anew"]);
    let fluent = "anew = Again\nagain = Start { $anew } anew\nmany = { $n ->\n    [one] once\n   *[other] anew\n}\n";
    assert_eq!(found("en.ftl", fluent), ["2: anew", "5: anew"]);
    let rust =
        "//! Starts anew.\n// anew\nfn anew() { say(\"anew\", \"\\\"start\\\" anew\", '\"'); }\n\"and\\\n anew\"\n";
    assert_eq!(found("a.rs", rust), ["1: anew", "3: anew", "5: anew"]);
    let html = "<p class=\"anew\"\nid=\"anew\">once</p>anew<meta name=\"description\" content=\"Learn anew\">";
    assert_eq!(found("a.html", html), ["2: anew", "2: anew"]);
}

#[test]
fn plain_english_passes() {
    let plain = "AC stands for atomic commitment. Half of the timeout is over 50 ms. There is no majority yet. If so, n1 \
        sends any more messages it has. It is time to go on. Bob may ask whether it's a quorum.";
    assert_eq!(found("a.md", plain), [""; 0]);
}
