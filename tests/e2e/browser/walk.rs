//! Walks through a lesson from its first step to its last page. All that it knows about a lesson comes from the site's
//! files, so a new lesson needs no code here.

mod controls;
mod puzzle;
pub mod screen;

use quorum_e2e::{Page, Screen, site_file, visit};
use quorum_lesson_core::{Curriculum, HandIn, Lesson, PlantedBug, StepTask};
use quorum_tests::plan::{self, Action, Plan};
use serde_json::{Value, json};

use crate::labs;
pub use controls::turn_dial;
pub use puzzle::continue_until;

/// The name for lessons that give each student their own seed.
const STUDENT: &str = "Ada";
/// The button that leaves a finished step.
const NEXT: &str = ".foot [data-next]";

/// The IDs in `QUORUM_LESSON`, if it's set.
pub fn named_lessons() -> Option<Vec<String>> {
    Some(std::env::var("QUORUM_LESSON").ok()?.split(',').map(str::to_owned).collect())
}

/// Whether `QUORUM_LESSON` is unset, or lists this lesson.
pub fn is_wanted(id: &str) -> bool {
    named_lessons().is_none_or(|named| named.iter().any(|wanted| wanted == id))
}

/// The site's lessons.
pub fn curriculum() -> Curriculum {
    Curriculum::parse(&site_file("lessons/index.json")).unwrap_or_else(|fault| panic!("lessons/index.json: {fault}"))
}

/// Reads one of the site's lessons.
pub fn lesson(id: &str) -> Lesson {
    Lesson::parse(&site_file(&format!("lessons/{id}/lesson.json"))).unwrap_or_else(|fault| panic!("{id}: {fault}"))
}

/// Where the browser stores the progress in a lesson.
pub fn progress_key(lesson: &Lesson) -> String {
    match lesson.edition() {
        1 => format!("quorum.progress.{}", lesson.id),
        edition => format!("quorum.progress.{}.{edition}", lesson.id),
    }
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

/// Walks through a lesson, from the start page and back to it.
pub fn walk_from_start_page(page: &Page, screen: Screen, id: &str) {
    page.click(&format!(".tracks a[href$='/{}']", address(id)));
    finish_lesson(page, id);
    page.go("#/");
    page.read(&format!("[data-card='{id}']"), if screen.language == "en-US" { "finished" } else { "已完成" });
}

fn finish_lesson(page: &Page, id: &str) {
    let mut lesson = lesson(id);
    let seed = HandIn { name: STUDENT.to_owned(), ..HandIn::new(id) }.seed_in(&lesson);
    if lesson.has_student_seeds() {
        crate::class::enter_name(page, STUDENT);
        lesson = lesson.with_seed(seed);
    }
    page.see("[data-lesson]");
    if page.count(".screen") > 0 {
        screen::finish_steps(page, &lesson);
    } else {
        finish_steps(page, id, &lesson, seed);
    }
    page.part("the ending", || check_ending(page, &lesson));
}

/// Plays all steps in the workbench, and opens the ending.
fn finish_steps(page: &Page, id: &str, lesson: &Lesson, seed: u64) {
    page.full_speed();
    page.hurry();
    for (index, (step, plan)) in lesson.steps.iter().zip(plan::plans(lesson)).enumerate() {
        page.part(&format!("step {}", step.id()), || {
            if index > 0 {
                page.click(NEXT);
            }
            page.see(&format!(".lesson[data-step='{}'][data-done=false]", step.id()));
            finish_step(page, id, &step.ask, step.planted_bug(Some(seed)), &plan);
            page.until("the step to be done", "one('.lesson').dataset.done === 'true'", Value::Null);
            page.show("Lesson");
            if plan.answer.is_some() {
                page.see(".question [data-verdict=right]");
            }
            page.must_fit("the finished step");
        });
    }
    page.show("Lesson");
    page.click(NEXT);
}

fn finish_step(page: &Page, id: &str, task: &StepTask, bug: Option<&PlantedBug>, plan: &Plan) {
    if let Some(answer) = &plan.answer {
        page.show("Lesson");
        page.click(&format!("[data-answer='{answer}'] input, button[data-answer='{answer}']"));
    }
    if let Some(moves) = &plan.moves {
        return puzzle::solve(page, moves);
    }
    match task {
        StepTask::Quiz { .. } | StepTask::Turn { .. } => {}
        StepTask::Fix { .. } => {
            page.see("[data-fix=searching], [data-fix=holds]");
            page.wait_while("[data-fix=searching]");
        }
        StepTask::Watch { .. } => play_until_done(page, "[data-play]"),
        StepTask::Do { .. } | StepTask::Predict { .. } => {
            page.show("Lesson");
            play_until_done(page, "[data-go]");
        }
        StepTask::Reach { .. } | StepTask::Break { .. } => {
            solve(page, &plan.actions);
            if let StepTask::Break { search: Some(search), .. } = task
                && let Some(shortest) = search.finds
            {
                run_search(page, "[data-action=search-step]", "found");
                page.see(&format!("[data-score='{shortest}']"));
            }
        }
        StepTask::Search { search, .. } => {
            run_search(page, "[data-go]", if search.finds.is_some() { "found" } else { "complete" });
        }
        StepTask::Write { solution, .. } => {
            let solution = bug.map_or(solution, |bug| &bug.file);
            let Some(file) = solution else { page.fail("a solution", "the step names none") };
            page.show("Code");
            page.until(
                "the code",
                "one('.workshop .editor')?.shadowRoot.querySelector('.cm-line') != null",
                Value::Null,
            );
            labs::paste(page, &site_file(&format!("lessons/{id}/{file}")));
            page.click("[data-action=run-tests]");
            page.see(".workshop h2:is([data-status=running], [data-status=passed], [data-status=failed])");
            labs::wait_for_results(page);
            page.see(".workshop h2[data-status=passed]");
            page.must_fit("the tests");
        }
    }
}

/// Performs a solution's actions, each after the right number of events. Then plays the rest.
fn solve(page: &Page, actions: &[Action]) {
    page.show("Stage");
    for action in actions {
        step_forward(page, action.events_before);
        let before = page.clock().event;
        controls::perform(page, &action.label);
        page.until(&format!("“{}” to happen", action.label), "one('.controls .clock').dataset.event > arg", before);
    }
    if page.count(".lesson[data-done=true]") == 0 {
        play_until_done(page, "[data-action=play]");
    }
}

fn step_forward(page: &Page, events: u32) {
    if events == 0 {
        return;
    }
    let target = page.clock().event + u64::from(events);
    // The click also moves the focus away from anything that has its own use for arrow keys.
    page.forward();
    page.press_repeatedly("ArrowRight", events - 1);
    page.at_event(target);
}

/// Clicks a button that starts time, and waits for the end of the step. Continues whenever a note has stopped the run.
fn play_until_done(page: &Page, button: &str) {
    const OUTCOME: &str = "one('.lesson').dataset.done === 'true' ? 'done'
        : one('.app[data-playing=false]') && one('[data-play]') && one('[data-note-words]')
            && Number(one('.controls .clock').dataset.event) > arg && 'note'";
    let mut button = button;
    loop {
        let before = page.clock().event;
        page.click(button);
        if page.until("the step to be done", OUTCOME, before) == "done" {
            return;
        }
        button = "[data-play]";
    }
}

/// Starts the step's search, and waits until it has this result.
fn run_search(page: &Page, button: &str, result: &str) {
    page.show("Lesson");
    page.click(button);
    page.see(".lesson [data-search]");
    page.wait_while(".lesson [data-search=under-way]");
    page.see(&format!(".lesson [data-search={result}]"));
}

fn check_ending(page: &Page, lesson: &Lesson) {
    page.see("[data-ending]");
    let is_question = |task: &StepTask| matches!(task, StepTask::Predict { .. } | StepTask::Quiz { .. });
    let puzzles = lesson.steps.iter().filter(|step| step.frame.puzzle.is_some()).count();
    if puzzles > 0 {
        page.until("a medal for each puzzle", "all('.ending [data-medal]').length >= arg", puzzles);
    } else if lesson.steps.iter().filter(|step| is_question(&step.ask)).count() > 1 {
        page.see(".first-answers");
    }
    if let Some(next) = curriculum().next(&lesson.id, None) {
        page.see(&format!("[data-next-lesson='{next}'][href$='/{}']", address(next)));
    }
    if !lesson.runs_programs() {
        page.see(&format!(".ending a[data-sandbox][href$='#/sandbox/{}']", lesson.scenario.protocol));
    }
    page.must_fit("the ending");
    // Progress is written a moment after it's shown, and the start page reads it once.
    page.until(
        "all steps to be stored",
        "JSON.parse(localStorage[arg[0]] ?? '{}').done?.length === arg[1]",
        json!([progress_key(lesson), lesson.steps.len()]),
    );
}
