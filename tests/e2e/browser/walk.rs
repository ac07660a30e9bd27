//! Walks through a lesson from its first step to its last page. All that it knows about a lesson comes from the site's
//! files, so a new lesson needs no code here.

mod controls;
pub mod screen;

use quorum_e2e::{Page, Screen, site_file, visit};
use quorum_lesson::{Curriculum, HandIn, Lesson, StepTask, edition_file};
use serde_json::json;

pub use controls::{perform, press_move, turn_dial};
pub use quorum_e2e::progress_key;

/// The name for lessons that give each student their own seed.
const STUDENT: &str = "Ada";

/// The site's lessons.
pub fn curriculum() -> Curriculum {
    Curriculum::parse(&site_file("lessons/index.json")).unwrap_or_else(|fault| panic!("lessons/index.json: {fault}"))
}

/// Reads one of the site's lessons.
pub fn lesson(id: &str) -> Lesson {
    Lesson::parse(&site_file(&format!("lessons/{id}/lesson.json"))).unwrap_or_else(|fault| panic!("{id}: {fault}"))
}

/// The address that links use for a lesson.
fn address(id: &str) -> String {
    format!("lessons/{id}/")
}

/// Walks through a lesson as a new visitor, so that no other lesson has loaded any engine or text for it.
pub fn walk(screen: Screen, id: &str) {
    visit(&format!("{id}-{}px-{}", screen.width, screen.language), screen, |page| {
        page.go(&address(id));
        finish_lesson(page, id);
    });
}

/// Walks through the steps of a lesson's first edition.
pub fn walk_first_edition(screen: Screen, id: &str) {
    let json = site_file(&format!("lessons/{}", edition_file(id, 1)));
    let lesson = Lesson::parse(&json).unwrap_or_else(|fault| panic!("{id}: {fault}"));
    visit(&format!("{id}-first-edition"), screen, |page| {
        page.go(&format!("{}?edition=1", address(id)));
        finish_steps(page, lesson);
    });
}

/// Walks through a lesson, from the start page and back to it.
pub fn walk_from_start_page(page: &Page, screen: Screen, id: &str) {
    page.click(&format!(".units a[href$='/{}']", address(id)));
    finish_lesson(page, id);
    page.go("#/");
    page.read(&format!("[data-card='{id}']"), if screen.language == "en-US" { "finished" } else { "已完成" });
}

fn finish_lesson(page: &Page, id: &str) {
    let lesson = finish_steps(page, lesson(id));
    page.part("the ending", || check_ending(page, &lesson));
}

/// Returns the lesson with the student's own tasks.
fn finish_steps(page: &Page, mut lesson: Lesson) -> Lesson {
    let seed = HandIn { name: STUDENT.to_owned(), ..HandIn::new(&lesson.id) }.seed_in(&lesson);
    let is_homework = lesson.has_student_seeds();
    if is_homework {
        crate::class::enter_name(page, STUDENT);
        lesson = lesson.with_seed(seed);
    }
    if lesson.is_game() {
        finish_game(page, &lesson);
    } else {
        screen::finish_steps(page, &lesson, seed);
    }
    lesson
}

fn finish_game(page: &Page, lesson: &Lesson) {
    for (index, step) in lesson.steps.iter().enumerate() {
        let open = format!("[data-step={}]", step.id());
        page.see(&open);
        page.must_fit(step.id());
        crate::board::solve(page, lesson, index, || {});
        page.must_fit(step.id());
        page.click("[data-action=next]");
    }
}

fn check_ending(page: &Page, lesson: &Lesson) {
    page.see("[data-ending]");
    let is_question = |task: &StepTask| matches!(task, StepTask::Predict { .. } | StepTask::Quiz { .. });
    let puzzles = lesson.steps.iter().filter(|step| step.frame.puzzle.is_some() || step.level().is_some()).count();
    if lesson.is_game() && page.count("[data-hand-in]") > 0 {
        page.see_no("[data-medal]");
    } else if puzzles > 0 {
        page.until("a medal for each puzzle", "all('.ending [data-medal]').length >= arg", puzzles);
    } else if lesson.steps.iter().filter(|step| is_question(&step.ask)).count() > 1 {
        page.see(".first-answers");
    }
    if let Some(next) = curriculum().next(&lesson.id, None) {
        page.see(&format!("[data-next-lesson='{next}'][href$='/{}']", address(next)));
    }
    if !lesson.runs_programs() {
        let sandbox = if lesson.is_game() { "board" } else { "sandbox" };
        page.see(&format!(".ending a[data-sandbox][href$='#/{sandbox}/{}']", lesson.scenario.protocol));
    }
    page.must_fit("the ending");
    // Progress is written a moment after it's shown, and the start page reads it once.
    page.until(
        "all steps to be stored",
        "JSON.parse(localStorage[arg[0]] ?? '{}').done?.length === arg[1]",
        json!([progress_key(lesson), lesson.steps.len()]),
    );
}
