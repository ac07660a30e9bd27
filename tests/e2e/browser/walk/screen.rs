//! Plays a lesson on one screen, with its main button. Whenever time stands still, it checks that nothing has moved, and
//! that every text can be read.

use quorum_e2e::Page;
use quorum_lesson_core::Lesson;
use quorum_sim::MESSAGE_VERBS;
use quorum_tests::plan::{self, Plan, PuzzleMove};
use serde_json::Value;

/// Makes time run sixteen times as fast, and starts the checks.
pub fn prepare(page: &Page) {
    page.see(".node-card");
    page.until(
        "the typeface",
        "document.fonts.check('16px Figtree') && document.fonts.status === 'loaded'",
        Value::Null,
    );
    page.press_repeatedly("]", 2);
    page.hurry();
    page.value(&format!("(() => {{ {}\nreturn true; }})()", include_str!("screen.js")), Value::Null);
}

/// Reads on and lets time run, until it stands still with this condition true. The condition can use `main`, which is what
/// the main button does, and `clock`.
pub fn go_on_until(page: &Page, what: &str, condition: &str) {
    let script = format!(
        "((clock, main) => clock.playing === 'false' && (inspectScreen(), {condition}
            || void one('[data-main=read], [data-main=start], [data-main=run], [data-main=watch]')?.click()))
        (one('.screen').dataset, one('[data-main]').dataset.main)"
    );
    page.until(what, &script, Value::Null);
}

/// Presses the main button. A real click right after another one would count as a double click.
pub fn press_main(page: &Page, action: &str) {
    page.until(&format!("the main button to {action}"), "(one(`[data-main=${arg}]`).click(), true)", action);
}

/// Plays all steps, and opens the ending.
pub fn finish_steps(page: &Page, lesson: &Lesson) {
    prepare(page);
    for (step, plan) in lesson.steps.iter().zip(plan::plans(lesson)) {
        page.part(&format!("step {}", step.id()), || {
            page.see(&format!(".screen[data-step='{}'][data-done=false]", step.id()));
            finish_step(page, &plan);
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
    page.click(&format!("[data-answer='{answer}']"));
    press_main(page, "answer");
    page.see_no(".answer-list");
}

fn finish_step(page: &Page, plan: &Plan) {
    if let Some(right) = &plan.answer {
        answer(page, right);
    }
    for PuzzleMove { event, at, labels, button } in plan.moves.iter().flatten() {
        let is_there = format!("main !== 'read' && Number(clock.event) === {event} && Number(clock.us) >= {at}");
        go_on_until(page, &format!("time to wait for “{}”", labels[0]), &is_there);
        make_move(page, button.as_deref(), &labels[0]);
        page.until(
            &format!("“{}” to happen", labels[0]),
            "one('.screen').dataset.event >= arg",
            *event as usize + labels.len(),
        );
    }
    go_on_until(page, "the step's last thought", "main === 'leave'");
    if plan.answer.is_some() || plan.moves.is_some() {
        page.see("[data-verdict=right]");
    }
}

fn make_move(page: &Page, button: Option<&str>, label: &str) {
    let click = |id: &str| page.click(&format!("[data-move='{id}']:enabled"));
    match (button, label.split(' ').collect::<Vec<_>>().as_slice()) {
        (Some(id), _) => click(id),
        (None, [verb, link, name, ..]) if MESSAGE_VERBS.contains(verb) => {
            let letter = format!("[data-message='{link} {name}']");
            if page.count(&format!("{letter}[aria-pressed=true]")) == 0 {
                super::controls::press_enter_on(page, &letter);
            }
            click(verb);
        }
        (None, [verb, node]) => {
            click(verb);
            page.click(&format!(".aiming [data-node={node}] .tap"));
        }
        _ => page.fail(&format!("a control for “{label}”"), "no button offers this move"),
    }
}
