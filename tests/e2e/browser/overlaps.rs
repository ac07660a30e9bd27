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

/// Checks the stage after each of a step's first events, and lists the text that can't be read.
const FIND_OVERLAPS: &str = include_str!("overlaps.js");
const ALL: usize = usize::MAX;

#[test]
fn every_text_can_be_read_on_a_laptop() {
    check_lessons("overlaps-laptop", LAPTOP, ALL);
}

#[test]
#[ignore = "takes minutes"]
fn every_text_can_be_read_on_a_small_laptop() {
    check_lessons("overlaps-small-laptop", Screen { width: 1280, height: 720, ..LAPTOP }, ALL);
}

#[test]
#[ignore = "takes minutes"]
fn every_text_can_be_read_on_a_phone() {
    check_lessons("overlaps-phone", PHONE, ALL);
}

#[test]
fn every_chinese_text_of_the_first_lessons_can_be_read() {
    check_lessons("overlaps-chinese-start", LAPTOP.chinese(), 2);
}

#[test]
#[ignore = "takes minutes"]
fn every_chinese_text_can_be_read_on_a_laptop() {
    check_lessons("overlaps-chinese-laptop", LAPTOP.chinese(), ALL);
}

#[test]
#[ignore = "takes minutes"]
fn every_chinese_text_can_be_read_on_a_phone() {
    check_lessons("overlaps-chinese-phone", PHONE.chinese(), ALL);
}

/// Checks the first `count` lessons, in two browsers, because this takes longer than any other test.
fn check_lessons(name: &str, screen: Screen, count: usize) {
    let next = AtomicUsize::new(0);
    let problems = Mutex::new(Vec::new());
    let check = |page: &Page| {
        let read = |path: &str| -> Value { serde_json::from_str(&page.site_file(path)).expect("JSON") };
        let index = read("lessons/index.json");
        let units = index["units"].as_array().expect("units").iter();
        let lessons = units.flat_map(|unit| unit["lessons"].as_array().expect("lessons")).filter_map(Value::as_str);
        let lessons: Vec<&str> = lessons.take(count).collect();
        while let Some(lesson) = lessons.get(next.fetch_add(1, Ordering::Relaxed)) {
            let steps = read(&format!("lessons/{lesson}/lesson.json"))["steps"].as_array().expect("steps").clone();
            let id = |step: &Value| step.as_object()?.values().next()?["id"].as_str().map(str::to_owned);
            let steps: Vec<String> = steps.iter().map(|step| id(step).expect("a step's id")).collect();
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
    page.store(&format!("quorum.progress.{lesson}"), &progress);
    page.go(&format!("#/lesson/{lesson}"));
    page.until(&format!("the step {step}"), "one(`[data-step='${arg}']`)", step);
    page.show("Stage");
    page.value("one('[data-view=cluster]')?.click()", Value::Null);
    page.see(".drawing [data-node]");
    let found = page.run(FIND_OVERLAPS);
    assert!(found["looks"].as_u64() > Some(0), "{lesson}, {step}: nothing was checked");
    // Progress is only read when a lesson opens, so leave the lesson. This page is the fastest to load.
    page.go("#/nowhere");
    page.see_no(".lesson");
    let problems = found["problems"].as_array().map_or(&[][..], Vec::as_slice);
    problems.iter().filter_map(Value::as_str).map(|problem| format!("{lesson}, {step}, {problem}")).collect()
}
