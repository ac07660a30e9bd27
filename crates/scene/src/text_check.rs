//! The part of the lesson check that looks at the text. The page and the command line share it.

use quorum_kernel::{CompactSort, LabProtocol, Text};
use quorum_lesson::{Bundle, Glossary, Lesson, prose::Prose};
use quorum_protocols::{Visitor, visit};

use crate::i18n::{ENGLISH, say, say_in_english};

/// Returns the problems in a lesson's text, in every language, as `FILE: line N: PROBLEM`.
pub fn check_texts(bundle: &Bundle, glossary: &Glossary) -> Vec<String> {
    let lesson = Lesson::parse_outline(&bundle.json).ok();
    let terms: Vec<&str> = glossary.terms.iter().map(|term| term.id.as_str()).collect();
    let mut all = Vec::new();
    if lesson.is_some() && !bundle.texts.contains_key(ENGLISH) {
        all.push(say(&Text::new("check-no-english")));
    }
    let english = bundle.texts.get(ENGLISH).and_then(|markdown| Prose::parse(markdown).ok());
    for (language, markdown) in &bundle.texts {
        let mut problems = match Prose::read(markdown) {
            Err(problems) => problems,
            Ok((prose, mut problems)) => {
                problems.extend(prose.check_terms(&terms));
                problems.extend(english.iter().flat_map(|english| prose.check_translation(english)));
                if let Some(lesson) = &lesson {
                    problems.extend(prose.check(&lesson.words()));
                    problems.extend(prose.check_kinds(&message_kinds(lesson)));
                }
                problems
            }
        };
        problems.compact_sort_by_key(|problem| problem.line);
        let is_inside = lesson.as_ref().is_some_and(|lesson| lesson.text.contains_key(language));
        let file = if is_inside { format!("text.{language}") } else { format!("{language}.md") };
        all.extend(problems.iter().map(|problem| format!("{file}: {}", say(&problem.text()))));
    }
    all
}

/// The names of all message kinds in a lesson, as the legends show them.
fn message_kinds(lesson: &Lesson) -> Vec<String> {
    struct Legend;
    impl Visitor for Legend {
        type Output = Vec<Text>;
        fn visit<P: LabProtocol>(self) -> Vec<Text> {
            P::legend().into_iter().map(|(_, name)| name).collect()
        }
    }
    let comparison = lesson.comparisons.iter().map(|other| &other.protocol);
    let protocols = core::iter::once(&lesson.scenario.protocol).chain(comparison);
    protocols.filter_map(|id| visit(id, Legend)).flatten().map(|name| say_in_english(&name)).collect()
}
