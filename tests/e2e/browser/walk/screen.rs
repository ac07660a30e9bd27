//! Plays a lesson's steps with the main button. Whenever time stands still, it checks that nothing has moved, and that
//! every text can be read.

use quorum_e2e::{Page, site_file};
use quorum_lesson::{Lesson, Step, StepTask};
use quorum_tests::plan::{self, Action, Plan, PuzzleMove};
use serde_json::Value;

use super::controls::{perform, press_move};
use crate::labs;

/// Makes time run sixteen times as fast, and starts the checks.
pub fn prepare(page: &Page) {
    watch(page);
    page.press_repeatedly("]", 2);
    page.hurry();
}

/// Starts the checks, which look at the screen whenever `inspectScreen` is called.
pub fn watch(page: &Page) {
    page.see("[data-main]");
    page.until(
        "the typeface",
        "document.fonts.check('16px Figtree') && document.fonts.status === 'loaded'",
        Value::Null,
    );
    page.value(&format!("(() => {{ {}\nreturn true; }})()", include_str!("screen.js")), Value::Null);
}

/// On a busy machine, the buttons are drawn before the stage. A press would then let a letter pass unseen.
pub const STAGE_IS_BEHIND: &str = "(one('[data-main=run]')?.textContent === 'Let it pass' && !one('.letter.in-hand'))";

/// After the board's size has changed, it takes a frame to open and close letters.
const SKY_IS_MEASURED: &str =
    "all('.airspace').every(sky => [0, Number(sky.dataset.filledFor)].includes(sky.clientHeight))";

/// Lets time run, until the letter in hand matches this selector.
pub fn go_on_to_letter(page: &Page, css: &str) {
    let script = format!(
        "one('[data-playing]').dataset.playing === 'false' && !{STAGE_IS_BEHIND}
        && (one('.letter.in-hand')?.matches(arg) || void one('[data-main=run]')?.click())"
    );
    page.until(&format!("the letter {css}"), &script, css);
}

/// Lets time run, until it stands still with this condition true. The condition can use `main`, which is what
/// the main button does, and `clock`.
pub fn go_on_until(page: &Page, what: &str, condition: &str) {
    let script = format!(
        "((clock, main) => clock.playing === 'false' && {SKY_IS_MEASURED} && (window.inspectScreen?.(), {condition}
            || void one('[data-main=start], [data-main=run], [data-main=watch]')?.click()))
        (one('[data-playing]').dataset, one('[data-main]').dataset.main)"
    );
    page.until(what, &script, Value::Null);
}

/// Waits until time stands still.
pub fn wait_for_stop(page: &Page) {
    go_on_until(page, "time to stop", "true");
}

/// Plays the open step to its end.
pub fn play_step(page: &Page) {
    go_on_until(page, "the end of the step", "main === 'leave'");
}

pub fn leave_step(page: &Page) {
    play_step(page);
    press_main(page, "leave");
}

/// Presses the main button. A real click right after another one would count as a double click.
pub fn press_main(page: &Page, action: &str) {
    page.until(&format!("the main button to {action}"), "(one(`[data-main=${arg}]`).click(), true)", action);
}

/// Plays all steps, and opens the ending. `seed` is the student's.
pub fn finish_steps(page: &Page, lesson: &Lesson, seed: u64) {
    prepare(page);
    for (step, plan) in lesson.steps.iter().zip(plan::plans(lesson)) {
        page.part(&format!("step {}", step.id()), || {
            page.see(&format!(".screen[data-step='{}'][data-done=false]", step.id()));
            if let StepTask::Write { solution, .. } = &step.ask {
                let file = step.planted_bug(Some(seed)).map_or(solution, |bug| &bug.file);
                let file = file.as_ref().unwrap_or_else(|| page.fail("a solution", "the step names none"));
                pass_tests(page, &site_file(&format!("lessons/{}/{file}", lesson.id)));
            }
            finish_step(page, step, &plan);
            page.must_fit("the finished step");
            press_main(page, "leave");
        });
    }
    must_be_readable(page);
}

pub fn must_be_readable(page: &Page) {
    let problems = page.value("[...screenProblems].join('; ')", Value::Null);
    assert!(problems == "", "{problems}");
}

pub fn answer(page: &Page, answer: &str) {
    go_on_until(page, "the question", "one('.answer-list') != null");
    let takes_apart = page.count(".answer-list input") > 0;
    let button = format!("[data-answer='{answer}']");
    page.until(&format!("the answer {answer}"), "(one(arg).click(), true)", button.as_str());
    if takes_apart {
        press_main(page, "answer");
    }
    page.until("the answer to count", "!one('.answer-list') || one(arg + ' .tried') != null", button);
}

fn pass_tests(page: &Page, code: &str) {
    page.show("Code");
    page.until("the code", "one('.workshop .editor')?.shadowRoot.querySelector('.cm-line') != null", Value::Null);
    labs::paste(page, code);
    page.click("[data-action=run-tests]");
    page.see(".workshop h2:is([data-status=running], [data-status=passed], [data-status=failed])");
    labs::wait_for_results(page);
    page.see(".workshop h2[data-status=passed]");
    page.must_fit("the tests");
    page.show("Lesson");
}

/// Plays a step until the main button leaves it.
pub fn finish_step(page: &Page, step: &Step, plan: &Plan) {
    if let Some(right) = &plan.answer {
        answer(page, right);
    }
    for PuzzleMove { event, at, labels, button } in plan.moves.iter().flatten() {
        let is_there = format!("Number(clock.event) === {event} && Number(clock.us) >= {at}");
        go_on_until(page, &format!("time to wait for “{}”", labels[0]), &is_there);
        match button {
            Some(id) => press_move(page, &format!("[data-move='{id}']:enabled")),
            None => perform(page, &labels[0]),
        }
        wait_for_event(page, u64::from(*event) + labels.len() as u64);
    }
    for Action { events_before, label } in &plan.actions {
        wait_for_stop(page);
        let target = page.clock().event + u64::from(*events_before);
        page.value("document.activeElement.blur()", Value::Null);
        page.press_repeatedly("ArrowRight", *events_before);
        wait_for_event(page, target);
        perform(page, label);
        wait_for_event(page, target + 1);
    }
    match &step.ask {
        StepTask::Search { search, .. } => {
            wait_for_stop(page);
            press_main(page, "search");
            wait_for_search(page, if search.finds.is_some() { "found" } else { "complete" });
        }
        StepTask::Break { search: Some(search), .. } if plan.moves.is_none() && search.finds.is_some() => {
            page.click("[data-action=search-step]");
            wait_for_search(page, "found");
            page.see(&format!("[data-score='{}']", search.finds.unwrap_or_default()));
        }
        StepTask::Fix { .. } => {
            go_on_until(page, "the search", "main !== 'run'");
            page.wait_while("[data-main=wait]");
        }
        _ => {}
    }
    go_on_until(page, "the step's end", "main === 'leave'");
    if plan.answer.is_some() && !step.takes_apart() || plan.moves.is_some() || !plan.actions.is_empty() {
        page.see("[data-verdict=right]");
    }
}

fn wait_for_event(page: &Page, event: u64) {
    page.until(&format!("event {event}"), "one('.screen').dataset.event >= arg", event);
}

fn wait_for_search(page: &Page, result: &str) {
    page.see(".ask [data-search]");
    page.wait_while(".ask [data-search=under-way]");
    page.see(&format!(".ask [data-search={result}]"));
}
