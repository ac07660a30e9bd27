//! Checks of what students and instructors have stored: the browser's storage, hand-ins and lessons.

use std::{collections::BTreeMap, fs, path::Path};

use quorum_lesson::{Bundle, HandIn, Lesson, SavedProgress, Step, StepGrade};
use quorum_node::{Judge, TestStatus};
use quorum_sim::link::unpack;
use serde_json::{Value, json};

use crate::{
    facts::{digest, set},
    release::Release,
};

/// Reads a lesson's folder.
pub fn bundle(release: &Release, folder: &str) -> Bundle {
    let read = |name: &str| fs::read_to_string(release.folder.join(folder).join(name)).ok();
    let mut bundle = Bundle::new(release.read(&format!("{folder}/lesson.json")));
    bundle.attach(read);
    bundle.add_text("en.md", &release.read(&format!("{folder}/en.md")));
    bundle
}

pub fn storage(release: &Release, file: &str) -> Value {
    let entries: BTreeMap<String, String> = serde_json::from_str(&release.read(file)).expect("keys and their texts");
    let mut page = String::new();
    for folder in ["crates", "www"] {
        add_sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(folder), &mut page);
    }
    let open = |(key, text): (&String, &String)| {
        (key.clone(), json!({ "page-has-key": has_key(&page, key), "content": entry(release, key, text) }))
    };
    entries.iter().map(open).collect()
}

/// What a stored entry means.
fn entry(release: &Release, key: &str, text: &str) -> Value {
    let [_, kind, lesson, ref step @ ..] = key.split('.').collect::<Vec<_>>()[..] else { return json!(text) };
    let lesson = Lesson::parse(&bundle(release, &format!("lessons/{lesson}")).json).expect("a frozen lesson opens");
    let steps: Vec<&str> = lesson.steps.iter().map(Step::id).collect();
    let content = match kind {
        "progress" => SavedProgress::parse(text, &steps).map(|saved| {
            json!({
                "done": saved.done, "first-answers": saved.first_answers, "open": saved.open,
                "resume": saved.resume(&steps),
            })
        }),
        "work" => HandIn::parse(text).map(|work| {
            let step = |(index, id): (usize, &&str)| {
                let step = work.steps.get(*id)?;
                let seed = lesson.has_student_seeds().then(|| work.seed());
                let json = release.read(&format!("lessons/{}/lesson.json", lesson.id));
                let facts = json!({
                    "done": step.done, "first-answer": step.first_answer, "right": step.right, "hint": step.hint,
                    "has-run": step.run.is_some(), "code": step.code.as_deref().map(digest),
                    "is-same-task": step.task.map(|task| Some(task) == quorum_lesson::task_digest(&json, index, seed)),
                });
                Some(((*id).to_owned(), facts))
            };
            let steps: Value = steps.iter().enumerate().filter_map(step).collect();
            json!({ "name": work.name, "seed": work.seed(), "steps": steps })
        }),
        _ => {
            let index = steps.iter().position(|id| [*id] == step).expect("the key names a step");
            let assignment = quorum_node::assignment(&lesson, index).expect("the step is a lab");
            Judge::tests(&assignment, text).map(|judge| {
                let report = judge.finish();
                let passed = report.tests.iter().filter(|test| test.status == TestStatus::Passed);
                json!({ "passed": set(passed.map(|test| test.id)), "fails": report.failure.map(|failure| failure.test) })
            })
        }
    };
    content.unwrap_or_else(|why| json!(why.id))
}

/// Whether the page's source still builds keys like this one. The page only runs in a browser, so this test can't call
/// it.
fn has_key(page: &str, key: &str) -> bool {
    let pattern = match key.split('.').collect::<Vec<_>>()[..] {
        [_, "code" | "other-code", ..] => {
            r#"`quorum.${page.isHosted ? "code" : "other-code"}.${this.lesson.id}.${this.task.id}`"#.to_owned()
        }
        [_, kind, _] => format!("\"quorum.{kind}.{{lesson}}\""),
        _ => format!("\"{key}\""),
    };
    page.contains(&pattern)
}

fn add_sources(folder: &Path, all: &mut String) {
    for path in fs::read_dir(folder).expect("the folder exists").flatten().map(|entry| entry.path()) {
        if path.is_dir() {
            add_sources(&path, all);
        } else if path.extension().is_some_and(|end| end == "rs" || end == "js") {
            all.push_str(&fs::read_to_string(path).unwrap_or_default());
        }
    }
}

pub fn grade(release: &Release, lesson: &str, hand_in: &str) -> Value {
    let (lesson, text) = (bundle(release, lesson).json, release.read(hand_in));
    let hand_in = HandIn::link_in(&text).map_or_else(|| text.clone(), |payload| unpack(payload).unwrap_or_default());
    let is_lab = Lesson::parse(&lesson).is_ok_and(|lesson| lesson.runs_programs());
    let grade = if is_lab { quorum_node::grade } else { quorum_dispatch::grade };
    let step = |step: &StepGrade| match step {
        StepGrade::NotSolved(_) => json!("NotSolved"),
        StepGrade::NoReplay(_) => json!("NoReplay"),
        other => json!(other),
    };
    grade(&lesson, &hand_in).map_or_else(
        |why| json!(why.id),
        |grade| json!({ "name": grade.name, "hints": grade.hints, "steps": grade.steps.iter().map(step).collect::<Value>() }),
    )
}

pub fn lesson_link(release: &Release, file: &str) -> Value {
    let link = release.read(file);
    let (_, payload) = link.trim().split_once("#/open/").expect("a link to a lesson");
    let bundle = Bundle::new(unpack(payload).unwrap_or_default());
    let steps = Lesson::parse(&bundle.json).ok().map(|lesson| lesson.steps.iter().map(Step::id).collect::<Value>());
    let texts: Value = bundle.texts.iter().map(|(language, text)| (language.clone(), digest(text))).collect();
    json!({ "steps": steps, "texts": texts, "problems": quorum_dispatch::check_json(&bundle.json).len() })
}
