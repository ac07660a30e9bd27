//! The messages in the lessons' solutions say what they carry, in few words.

use std::collections::BTreeSet;

use quorum_lesson::prose::Prose;
use quorum_scene::{Command, LessonSource};
use quorum_tests::Ask;
use quorum_text::with_names;
use quorum_timed_words::stage_words::of_letter;

use super::{file, guided, lesson};

/// A longer letter is wider than a phone.
const CHARS_MAX: usize = 48;
/// How many events of each step are looked at.
const EVENTS: u32 = 60;

fn problems(folder: &str) -> BTreeSet<String> {
    let lesson = lesson(folder);
    let id = &lesson.id;
    let prose = Prose::parse(&file(&format!("{folder}/en.md"))).expect("it's valid");
    let seed = lesson.has_student_seeds().then_some(0);
    let (mut engine, mut found) = (quorum_tests::engine(), BTreeSet::new());
    let source = LessonSource { seed, ..LessonSource::new(id, file(&format!("{folder}/lesson.json"))) };
    engine.ask(Command::OpenLesson(source)).expect("it opens");
    for (index, step) in (0..).zip(&lesson.steps) {
        for command in [Command::StartAt { index }, Command::ShowCards, Command::Demonstrate] {
            engine.ask(command).unwrap_or_else(|problem| panic!("{id}, {}: {problem:?}", step.id()));
        }
        for scene in (0..EVENTS).map_while(|_| engine.ask(Command::Forward).ok()) {
            let cards = scene.cards.as_ref().expect("they were asked for");
            with_names(prose.names_in(step.id()), || {
                found.extend(scene.flights.iter().filter_map(|flight| match of_letter(cards, flight) {
                    None => Some(format!("{id}: {} has no words", flight.kind)),
                    Some(words) => (words.chars().count() > CHARS_MAX).then(|| format!("{id}: “{words}” is too long")),
                }));
            });
        }
    }
    found
}

#[test]
fn every_letter_in_a_solution_has_a_few_words() {
    // In a lab, the messages are the learner's own.
    let folders = guided().into_iter().filter(|folder| !lesson(folder).runs_programs());
    let found: Vec<String> = folders.flat_map(|folder| problems(&folder)).collect();
    assert!(found.is_empty(), "{found:#?}");
}
