//! The glossary and the lessons fit together: lessons use every term, and every lesson that a term lists exists.

use std::collections::{BTreeMap, BTreeSet};

use quorum_lesson::{Curriculum, Glossary, prose::Prose};
use quorum_text::say;

use crate::lessons::file as read;

fn glossary() -> Glossary {
    Glossary::parse(&read("glossary/en.json"))
        .unwrap_or_else(|fault| panic!("glossary/en.json: {}", say(&fault.text())))
}

/// The lessons, each with the IDs of the terms that are marked in its text.
fn lessons(glossary: &Glossary) -> BTreeMap<String, BTreeSet<String>> {
    let curriculum = Curriculum::parse(&read("index.json")).expect("the curriculum is valid");
    let marked = |id: &str| {
        let mut prose = Prose::parse(&read(&format!("{id}/en.md"))).expect("the lesson’s text is valid");
        (id.to_owned(), glossary.mark(id, &mut prose).into_iter().map(|term| term.id).collect())
    };
    curriculum.lessons().map(marked).collect()
}

#[track_caller]
fn assert_none(problems: &[String]) {
    assert!(problems.is_empty(), "lessons/glossary/en.json:\n{}", problems.join("\n"));
}

#[test]
fn every_term_is_used_by_a_lesson_or_says_why_not() {
    let glossary = glossary();
    let lessons = lessons(&glossary);
    let mut problems = Vec::new();
    for term in &glossary.terms {
        let is_used = lessons.values().any(|terms| terms.contains(&term.id));
        if !is_used && term.unused.is_none() {
            problems.push(format!(
                "no lesson uses “{}”. Add the form that they use to “forms”, or say in “unused” why it stays",
                term.id
            ));
        }
        if is_used && term.unused.is_some() {
            problems.push(format!("a lesson uses “{}”, so remove “unused”", term.id));
        }
    }
    assert_none(&problems);
}

#[test]
fn every_lesson_that_a_term_lists_exists() {
    let glossary = glossary();
    let lessons = lessons(&glossary);
    let mut problems = Vec::new();
    for term in &glossary.terms {
        for lesson in term.lessons.iter().chain(&term.only_in).filter(|lesson| !lessons.contains_key(*lesson)) {
            problems.push(format!("“{}” lists the lesson “{lesson}”, which doesn’t exist", term.id));
        }
    }
    assert_none(&problems);
}

/// A word with two meanings needs `only-in`, so that each lesson shows the right one.
#[test]
fn a_word_means_one_thing_in_each_lesson() {
    let glossary = glossary();
    let mut problems = Vec::new();
    for lesson in lessons(&glossary).keys() {
        let mut meanings: BTreeMap<String, &str> = BTreeMap::new();
        for term in glossary.terms.iter().filter(|term| term.only_in.is_empty() || term.only_in.contains(lesson)) {
            for form in [&term.term].into_iter().chain(&term.forms).chain(&term.except) {
                if let Some(other) = meanings.insert(form.to_lowercase(), &term.id) {
                    problems.push(format!("in “{lesson}”, “{form}” means both “{other}” and “{}”", term.id));
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn every_source_is_used() {
    let glossary = glossary();
    let used: BTreeSet<&String> = glossary.terms.iter().map(|term| &term.source).collect();
    let unused: Vec<String> = glossary.sources.keys().filter(|id| !used.contains(id)).cloned().collect();
    assert_none(&unused);
}
