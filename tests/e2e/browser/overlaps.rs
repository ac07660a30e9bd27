//! No text on the stage is covered, in any step of any lesson.

use std::{
    sync::{
        Mutex,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::{Value, json};

use crate::walk;

/// Checks the stage after each of a step's first events, and lists the text that can't be read.
const FIND_OVERLAPS: &str = include_str!("overlaps.js");

/// Which lessons a test checks.
#[derive(Clone, Copy)]
enum Lessons {
    All,
    /// The first lesson of each of the first units, up to this many.
    FirstOfUnits(usize),
    /// All but the first lesson of each unit, unless `QUORUM_LESSON` names some.
    RestOfUnits,
}

#[test]
#[ignore = "takes over 15 seconds"]
fn every_text_in_the_first_lesson_of_each_unit_can_be_read() {
    check_lessons("overlaps-sample", LAPTOP, Lessons::FirstOfUnits(usize::MAX));
}

#[test]
#[ignore = "takes minutes"]
fn every_other_text_can_be_read_on_a_laptop() {
    check_lessons("overlaps-laptop", LAPTOP, Lessons::RestOfUnits);
}

#[test]
#[ignore = "takes minutes"]
fn every_text_can_be_read_on_a_small_laptop() {
    check_lessons("overlaps-small-laptop", Screen { width: 1280, height: 720, ..LAPTOP }, Lessons::All);
}

#[test]
#[ignore = "takes minutes"]
fn every_text_can_be_read_on_a_phone() {
    check_lessons("overlaps-phone", PHONE, Lessons::All);
}

#[test]
fn every_chinese_text_of_the_first_lessons_can_be_read() {
    check_lessons("overlaps-chinese-start", LAPTOP.chinese(), Lessons::FirstOfUnits(2));
}

#[test]
#[ignore = "takes minutes"]
fn every_chinese_text_can_be_read_on_a_laptop() {
    check_lessons("overlaps-chinese-laptop", LAPTOP.chinese(), Lessons::All);
}

#[test]
#[ignore = "takes minutes"]
fn every_chinese_text_can_be_read_on_a_phone() {
    check_lessons("overlaps-chinese-phone", PHONE.chinese(), Lessons::All);
}

/// Checks lessons in two browsers, because this takes longer than any other test.
fn check_lessons(name: &str, screen: Screen, which: Lessons) {
    let curriculum = walk::curriculum();
    let lessons: Vec<&str> = match which {
        Lessons::RestOfUnits if walk::named_lessons().is_none() => {
            curriculum.units.iter().flat_map(|unit| &unit.lessons[1..]).map(String::as_str).collect()
        }
        Lessons::All | Lessons::RestOfUnits => curriculum.lessons().filter(|id| walk::is_wanted(id)).collect(),
        Lessons::FirstOfUnits(count) => curriculum.units.iter().take(count).map(|unit| &*unit.lessons[0]).collect(),
    };
    let next = AtomicUsize::new(0);
    let problems = Mutex::new(Vec::new());
    let check = |page: &Page| {
        while let Some(lesson) = lessons.get(next.fetch_add(1, Ordering::Relaxed)) {
            let steps: Vec<String> = walk::lesson(lesson).steps.iter().map(|step| step.id().to_owned()).collect();
            for (index, step) in steps.iter().enumerate() {
                let found = check_step(page, lesson, &steps[..index], step);
                problems.lock().expect("nothing panics with the lock").extend(found);
            }
        }
    };
    thread::scope(|scope| {
        scope.spawn(|| visit(name, screen.still(), check));
        visit(name, screen.still(), check);
    });
    let problems = problems.into_inner().expect("nothing panics with the lock");
    assert!(problems.is_empty(), "{} texts can't be read:\n{}", problems.len(), problems.join("\n"));
}

fn check_step(page: &Page, lesson: &str, done: &[String], step: &str) -> Vec<String> {
    let progress = json!({ "format": 2, "done": done, "open": step }).to_string();
    page.store(&walk::progress_key(&walk::lesson(lesson)), &progress);
    page.go(&format!("#/lesson/{lesson}"));
    page.see("[data-step], [name=student]");
    if page.count("[name=student]") > 0 {
        // A click would leave the pointer over the stage, where it shows the hidden label of each message that passes.
        page.value("one('[name=student]').focus()", Value::Null);
        page.type_in("Ada");
        page.press("Enter");
    }
    page.until(&format!("the step {step}"), "one(`[data-step='${arg}']`)", step);
    // Walking through a lesson on one screen checks its texts.
    if page.count(".screen") > 0 {
        page.go("#/nowhere");
        page.see_no(".screen");
        return Vec::new();
    }
    page.show("Stage");
    page.value("one('[data-view=cluster]')?.click()", Value::Null);
    page.see(".drawing [data-node]");
    let found = page.run(FIND_OVERLAPS);
    assert!(found["looks"].as_u64() > Some(0), "{lesson}, {step}: nothing was checked: {found}");
    // Progress is only read when a lesson opens, so leave the lesson. This page is the fastest to load.
    page.go("#/nowhere");
    page.see_no(".lesson");
    let problems = found["problems"].as_array().map_or(&[][..], Vec::as_slice);
    problems.iter().filter_map(Value::as_str).map(|problem| format!("{lesson}, {step}, {problem}")).collect()
}
