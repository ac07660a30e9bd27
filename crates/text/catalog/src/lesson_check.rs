//! The part of the lesson check that looks at the text. The page and the command line share it.

use quorum_kernel::{CompactSort, Text};
use quorum_lesson::{Bundle, Glossary, Lesson, prose::Prose};
use quorum_sim::Listing;

use crate::{ENGLISH, earlier_legend_names, exists, say, say_in_english};

/// Returns the problems in a lesson's text, in every language, as `FILE: line N: PROBLEM`. `listing` finds a protocol by
/// its ID.
pub fn check_texts(bundle: &Bundle, glossary: &Glossary, listing: fn(&str) -> Option<Listing>) -> Vec<String> {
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
                    problems.extend(prose.check_for(&lesson.words(), lesson.incident.is_some()));
                    let legend = legend(lesson, listing);
                    let names: Vec<String> = legend.iter().map(say_in_english).collect();
                    let earlier: Vec<String> = legend.iter().flat_map(earlier_legend_names).collect();
                    problems.extend(prose.check_kinds(&names, &earlier));
                }
                problems
            }
        };
        problems.compact_sort_by_key(|problem| problem.line);
        let is_inside = lesson.as_ref().is_some_and(|lesson| lesson.text.contains_key(language));
        let file = if is_inside { format!("text.{language}") } else { format!("{language}.md") };
        all.extend(problems.iter().map(|problem| format!("{file}: {}", say(&problem.text()))));
    }
    all.extend(lesson.iter().flat_map(|lesson| check_hidden(lesson, &legend(lesson, listing))));
    all
}

/// Finds the names in the steps' `hides` for which the protocols have no line on a card.
fn check_hidden(lesson: &Lesson, legend: &[Text]) -> Vec<String> {
    // The IDs in the legend tell how the names of the protocols' texts begin.
    let prefixes: Vec<&str> = legend.iter().filter_map(|text| Some(text.id.split_once("-look-")?.0)).collect();
    // The page only has a protocol's text once it has loaded its engine.
    if !prefixes.iter().all(|prefix| exists(&format!("{prefix}-rules-state"))) {
        return Vec::new();
    }
    let is_shown = |name: &str| {
        let ids = |prefix| ["disk", "memory", "timer"].map(|place| format!("{prefix}-card-{place}-{name}"));
        matches!(name, "details" | "lost")
            || prefixes.iter().flat_map(ids).any(|id| exists(&id) || exists(&(id + "-each")))
    };
    let mut problems = Vec::new();
    for step in &lesson.steps {
        for name in step.frame.hides.iter().filter(|name| !is_shown(name)) {
            let problem = Text::new("check-no-part").with("step", step.id()).with("name", name.as_str());
            problems.push(format!("lesson.json: {}", say(&problem)));
        }
    }
    problems
}

/// The names of all message kinds in a lesson's legends.
fn legend(lesson: &Lesson, listing: fn(&str) -> Option<Listing>) -> Vec<Text> {
    let comparison = lesson.comparisons.iter().map(|other| &other.protocol);
    let protocols = core::iter::once(&lesson.scenario.protocol).chain(comparison);
    protocols.filter_map(|id| listing(id)).flat_map(|listing| listing.legend).collect()
}
