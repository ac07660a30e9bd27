//! The lessons have all their text, and the lesson check finds mistakes. The command line's tests run it on all lessons.

mod answer_keys;
mod assigned;
mod assignments;
mod author;
mod board_cache;
mod board_cart;
mod board_chat;
mod board_chats;
mod board_checkout;
mod board_kafka;
mod board_parts;
mod board_pbft;
mod board_primary_backup;
mod board_quorum_store;
mod board_runs;
mod board_second_games;
mod boards;
mod budget;
mod capture;
mod claims;
mod editions;
mod etcd_cards;
mod false_proofs;
mod findings;
mod fixes;
mod fixtures;
mod form;
mod games;
mod gold;
mod grading;
mod homework;
mod inventing;
mod lanes;
mod learner;
mod letters;
mod locks_compared;
mod pictures;
mod predictions;
mod problems;
mod proofs;
mod puzzles;
mod raft_sheets;
mod reference;
mod replaced;
mod resuming;
mod revision;
mod rules;
mod schema;
mod shape;
mod sheets;
mod shortcuts;
mod solver;
mod stakes_of_systems;
mod systems;
mod tables;
pub mod text_claims;
pub mod traces;
mod turns;
mod walk;

use std::{fs, path::PathBuf};

use quorum_dispatch::check;
use quorum_kernel::{Condition, LabProtocol, Text};
use quorum_lesson::{Curriculum, Lesson, edition_folder, prose::Prose};
use quorum_protocols::{Family, Visitor, families, family_of, raft::Raft, visit};
use quorum_sim::{History, Scenario};
use quorum_text::{known, say};
use serde_json::{Value, json};

fn folder() -> PathBuf {
    PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons"))
}

/// Reads a file in `lessons/`. An earlier edition counts as a folder: `editions/1/quorums/en.md`.
pub fn file(name: &str) -> String {
    if let Some((edition, part)) = name.rsplit_once('/').filter(|_| name.starts_with("editions/")) {
        let json = fs::read_to_string(folder().join(format!("{edition}.json"))).expect(edition);
        let Some(language) = part.strip_suffix(".md") else { return json };
        return quorum_lesson::Bundle::new(json).texts.remove(language).expect(name);
    }
    let path = folder().join(name);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The path from `lessons/` to a page for instructors.
fn teaching(name: &str) -> String {
    format!("../docs/teaching/{name}")
}

/// The parts of the guide that have examples.
fn authoring_guide() -> String {
    file(&teaching("writing.md")) + &file(&teaching("format.md"))
}

/// Fails unless a generated file has this text. `UPDATE_GOLDENFILES=1` writes it first.
fn assert_current(name: &str, text: &str) {
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(folder().join(name), text).expect("it can be written");
    }
    assert!(file(name) == text, "{name} is outdated. Run this test again with UPDATE_GOLDENFILES=1");
}

fn curriculum() -> Curriculum {
    Curriculum::parse(&file("index.json")).unwrap_or_else(|fault| panic!("{fault}"))
}

/// The IDs of the lessons that no game has replaced, in order.
fn offered() -> Vec<String> {
    let curriculum = curriculum();
    curriculum.lessons().filter(|id| curriculum.is_offered(id)).map(str::to_owned).collect()
}

/// Whether `QUORUM_LESSON` is unset, or lists this lesson. Only the slow tests ask.
fn is_wanted(id: &str) -> bool {
    std::env::var("QUORUM_LESSON").ok().is_none_or(|named| named.split(',').any(|wanted| wanted == id))
}

fn source(folder: &str) -> String {
    file(&format!("{folder}/lesson.json"))
}

fn lesson(id: &str) -> Lesson {
    Lesson::parse(&source(id)).unwrap_or_else(|fault| panic!("{id}: {fault}"))
}

/// The IDs of the offered lessons that aren't games.
fn guided() -> Vec<String> {
    offered().into_iter().filter(|id| !lesson(id).is_game()).collect()
}

/// The folder of each lesson that has steps to watch and to solve. For a game, that's the newest edition of that kind.
fn guided_folders() -> Vec<String> {
    let newest = |id: &str| {
        let earlier = (1..lesson(id).edition()).rev().map(|edition| edition_folder(id, edition));
        [id.to_owned()].into_iter().chain(earlier).find(|folder| !lesson(folder).is_game())
    };
    curriculum().lessons().filter_map(newest).collect()
}

/// The folder of the newest edition that has this step, and the step's index there. A step's ID always means the same task.
fn find_step(id: &str, step: &str) -> (String, u32) {
    let earlier = (1..lesson(id).edition()).rev().map(|edition| edition_folder(id, edition));
    let find = |folder: String| {
        let index = lesson(&folder).steps.iter().position(|other| other.id() == step)?;
        Some((folder, index as u32))
    };
    [id.to_owned()].into_iter().chain(earlier).find_map(find).unwrap_or_else(|| panic!("{id} never had a step {step}"))
}

/// The problems in a lesson's text, one message each.
fn text_problems(lesson: &Lesson, markdown: &str) -> Vec<String> {
    let prose = match Prose::parse(markdown) {
        Ok(prose) => prose,
        Err(problems) => return problems.iter().map(|problem| say(&problem.text())).collect(),
    };
    prose.check(&lesson.words()).iter().map(|problem| say(&problem.text())).collect()
}

#[test]
fn every_lesson_has_text_for_every_step() {
    for id in curriculum().lessons() {
        let (lesson, markdown) = (lesson(id), file(&format!("{id}/en.md")));
        assert_eq!(text_problems(&lesson, &markdown), Vec::<String>::new(), "{id}");
        let prose = Prose::parse(&markdown).expect("it was parsed just now");
        assert!(prose.end.is_some(), "{id} has no closing section");
        // Homework only shows its sheet's options as reasons, and a run explains the right one.
        // A level's question has the words of its table.
        let is_level = |id: &str| lesson.steps.iter().any(|step| step.id() == id && step.level().is_some());
        let is_sheet = |id: &str| lesson.sheet.as_ref().is_some_and(|sheet| sheet.id == id);
        let steps = prose.sections.iter().filter(|section| !is_sheet(&section.id) && !is_level(&section.id));
        for question in steps.filter_map(|section| section.question.as_ref()) {
            for answer in &question.answers {
                assert!(!answer.why.is_empty(), "{id}, line {}: no explanation for “{}”", answer.line, answer.id);
            }
        }
    }
}

/// The lesson map is drawn left to right and read top to bottom, so prerequisites have to come first.
#[test]
fn prerequisites_come_before_the_lessons_that_need_them() {
    let curriculum = curriculum();
    let requires = curriculum.lessons().map(|id| (id.to_owned(), lesson(id).requires)).collect();
    for id in curriculum.lessons() {
        assert_eq!(curriculum.misplaced(id, &requires), [], "{id}");
    }
    let first = curriculum.lessons().next().expect("a curriculum has a lesson");
    let family = family_of(&lesson(first).scenario.protocol);
    assert_eq!(family, Some(families::Raft::ID), "the page contains the protocol of the first lesson");
    for unit in &curriculum.units {
        for id in [format!("unit-{}", unit.id), format!("unit-{}-about", unit.id)] {
            assert!(known(&Text::new(&id)).is_some(), "{id} is not in the catalog");
        }
    }
}

/// The contents of the code blocks that start with `fence`.
fn blocks<'a>(markdown: &'a str, fence: &str) -> Vec<&'a str> {
    let opened = markdown.split(fence).skip(1);
    opened.map(|rest| rest.split_once("\n```").expect("every block ends").0).collect()
}

#[test]
fn the_examples_in_the_authoring_guide_work() {
    let guide = authoring_guide();
    let [level, timed, scenario, step] = blocks(&guide, "```json\n")[..] else {
        panic!("the guide shows two lessons, a scenario and a step")
    };
    let texts = blocks(&guide, "```markdown\n").into_iter().map(Prose::parse).collect::<Result<Vec<_>, _>>();
    let texts = texts.unwrap_or_else(|problems| panic!("{problems:?}"));
    for ((folder, example), text) in [("my-level", level), ("my-lesson", timed)].into_iter().zip(texts) {
        assert_eq!(example, file(&format!("starter/{folder}/lesson.json")).trim_end());
        assert!(guide.contains(&file(&format!("starter/{folder}/en.md"))));
        let lesson = Lesson::parse(example).unwrap_or_else(|fault| panic!("{fault}"));
        assert_eq!(check(&lesson), Ok(()));
        assert_eq!(text.check(&lesson.words()), [], "the example's text matches its lesson.json");
    }
    let step = serde_json::from_str(step).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(Lesson::parse(&one_step_lesson(step)).and_then(|lesson| check(&lesson)), Ok(()));
    let scenario: Scenario = serde_json::from_str(scenario).unwrap_or_else(|error| panic!("{error}"));
    History::<Raft>::new(scenario).unwrap_or_else(|wrong| panic!("{wrong}"));
    let mut parts = guide.split("\n## Conditions for ");
    let moves = rows(parts.next().expect("the guide has text before the conditions"));
    assert_eq!(moves.len(), 6, "the guide lists the moves");
    for json in moves {
        serde_json::from_str::<quorum_lesson::Move>(&json).unwrap_or_else(|error| panic!("{json}: {error}"));
    }
    for part in parts {
        let (title, table) = part.split_once('\n').expect("a heading ends");
        let (table, _) = table.split_once("\n## ").unwrap_or((table, ""));
        visit(&title.to_lowercase(), CheckConditions(rows(table)))
            .unwrap_or_else(|| panic!("there is no protocol {title}"));
    }
}

/// The JSON in the first column of each table row.
fn rows(markdown: &str) -> Vec<String> {
    let rows = markdown.lines().filter_map(|line| line.strip_prefix("| `{")?.split_once('`'));
    rows.map(|(json, _)| format!("{{{json}")).collect()
}

/// Checks that the conditions listed in the guide are valid for a protocol.
struct CheckConditions(Vec<String>);

impl Visitor for CheckConditions {
    type Output = ();

    fn visit<P: LabProtocol>(self) {
        assert!(self.0.len() >= 9, "the guide lists the conditions for {}", P::ID);
        for json in self.0 {
            serde_json::from_str::<Condition<P>>(&json).unwrap_or_else(|error| panic!("{json}: {error}"));
        }
    }
}

/// A lesson with one step.
fn one_step_lesson(step: Value) -> String {
    json!({
        "format": 1,
        "id": "one",
        "minutes": 1,
        "scenario": {"protocol": "raft", "servers": 5, "seed": "1"},
        "steps": [step],
    })
    .to_string()
}

/// The error that the check reports for a lesson with this one step.
fn check_error(step: Value) -> String {
    match Lesson::parse(&one_step_lesson(step)).and_then(|lesson| check(&lesson)) {
        Ok(()) => panic!("the check found nothing"),
        // The whole lesson is on one line.
        Err(fault) => say(&fault.text()).trim_start_matches("line 1, ").to_owned(),
    }
}

/// A valid step: it partitions four servers in half, with the variant that treats half as a majority.
fn two_leaders() -> Value {
    json!({"break": {
        "id": "b",
        "start": [],
        "cluster": {"servers": 4, "mutant": "counts-half", "seed": "7"},
        "property": "election-safety",
        "budget": {"cuts": 4},
        "solution": [
            {"act": "cut n1|n3"},
            {"act": "cut n1|n4"},
            {"act": "cut n2|n3"},
            {"act": "cut n2|n4"},
            {"run-for-ms": 1_000},
        ],
        "par": 4,
    }})
}

/// Changes or adds one field of a step. A `null` value removes the field.
fn with(mut step: Value, field: &str, value: Value) -> Value {
    let fields = step.as_object_mut().and_then(|step| step.values_mut().next()).and_then(Value::as_object_mut);
    let fields = fields.expect("a step is an object in an object");
    if value.is_null() {
        fields.remove(field);
    } else {
        fields.insert(field.to_owned(), value);
    }
    step
}
