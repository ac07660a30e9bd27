//! The browser tests' own lessons, in `tests/fixtures/lessons`.

use std::fs;

use quorum_dispatch::{check_json, check_texts};
use quorum_lesson::{Bundle, Glossary, Lesson};
use quorum_text::say;

use super::{curriculum, file};

#[test]
fn the_browser_tests_lessons_pass_the_check_and_are_not_on_the_site() {
    let glossary = Glossary::parse(&file("glossary/en.json")).expect("it's valid");
    let folders = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/fixtures/lessons")).expect("it can be read");
    let mut problems = Vec::new();
    for folder in folders.map(|entry| entry.expect("it can be read").path()) {
        let id = folder.file_name().unwrap_or_default().to_string_lossy();
        let read = |name: &str| fs::read_to_string(folder.join(name));
        let mut bundle = Bundle::new(read("lesson.json").expect(&id));
        for name in ["en.md", "zh.md"] {
            read(name).iter().for_each(|text| bundle.add_text(name, text));
        }
        let found =
            check_json(&bundle.json).into_iter().map(|problem| say(&problem)).chain(check_texts(&bundle, &glossary));
        problems.extend(found.map(|problem| format!("{id}: {problem}")));
        if let Ok(lesson) = Lesson::parse(&bundle.json) {
            assert_eq!(lesson.id, id, "the host finds a lesson by its folder");
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
    // The tests' host would answer with a fixture instead.
    assert_eq!(curriculum().lessons().find(|id| id.starts_with("test-")), None);
}
