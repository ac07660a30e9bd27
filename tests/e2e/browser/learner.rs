//! Using the site with a mouse: electing a leader, crashing it, and leaving a lesson.

use quorum_e2e::{LAPTOP, Page, browser_test, visit};
use serde_json::Value;

use crate::walk::screen::{answer, go_on_until, press_main, wait_for_stop};

/// A lesson with a prediction and a quiz.
pub const LESSON: &str = "#/lesson/test-election";

/// Opens the lesson's first step, at full speed.
fn open(page: &Page) {
    page.go(LESSON);
    page.see("[data-step=first-leader] .seat");
    page.full_speed();
}

/// Plays the current step to its end, and leaves it.
fn leave(page: &Page) {
    go_on_until(page, "the end of the step", "main === 'leave'");
    page.see(".screen[data-done=true]");
    // The heading comes first, because two clicks in one place would be a double click.
    page.click(".aim");
    page.click("[data-main=leave]");
}

fn next(page: &Page, step: &str) {
    leave(page);
    page.see(&format!(".screen[data-step={step}]"));
}

/// If the learner has already done what the step's button does, the page says how to restart the step.
#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn a_stuck_step_can_be_restarted(page: &Page) {
    const IS_COVERED: &str = "(({ x, y, width, height }) =>
        !one(arg).contains(document.elementFromPoint(x + width / 2, y + height / 2)))(one(arg).getBoundingClientRect())";
    open(page);
    next(page, "one-leader-a-term");
    answer(page, "never");
    next(page, "crash-the-leader");
    page.inspect("n3");
    page.click(".acts [data-act='wipe n3']");
    page.node_is("n3", "down");
    page.click("[data-action=close-drawer]");
    wait_for_stop(page);
    // The engine is slow, so the clock asks for the next event before the error has arrived.
    page.value("window.engineDelayMs = arg", 1_000);
    page.click("[data-main=start]");
    page.value("window.engineDelayMs = arg", 0);
    page.read(".toast", "Restart this step to try again.");
    let is_covered = page.value(IS_COVERED, "[data-action=try-again]");
    page.click(".toast button");
    page.click("[data-action=try-again]");
    page.node_is("n3", "up");
    wait_for_stop(page);
    press_main(page, "start");
    page.node_is("n3", "down");
    next(page, "split-vote");
    assert_eq!(is_covered, false, "the message covers the button that it asks for");
}

/// Leaving the page ends the run. The browser's Back and Forward buttons leave no state behind.
#[browser_test(LAPTOP)]
fn the_back_button_stops_a_running_lesson(page: &Page) {
    page.see(".hero");
    page.go(LESSON);
    page.see("[data-step=first-leader]");
    let leave_while_running = "one('[data-playing=true] .letter.flying') ? (history.back(), true)
        : void one('[data-main=run]')?.click()";
    page.until("a letter on its way", leave_while_running, Value::Null);
    page.see(".hero");
    for key in ["k", "ArrowRight", "End", "?"] {
        page.press(key);
    }
    page.see_no("dialog");
    page.value("history.forward()", Value::Null);
    page.see("[data-step=first-leader]");
    page.at_event(0);
    page.see(".screen[data-playing=false]");
}

/// Presses a lesson's start button while a slow engine is still changing the stage's view.
/// Play has to go on to the first event.
pub fn start_early(page: &Page) {
    // The tests' own clicks would wait for the engine.
    const START_AT_ONCE: &str = "window.engineDelayMs = 500; window.hasStopped = false;
        new MutationObserver(([{ target }]) => {
            hasStopped ||= target.matches(`[data-events='0'][data-playing=false]`);
        }).observe(document, { subtree: true, attributeFilter: ['data-playing'] });
        const pressing = setInterval(() => {
            const button = document.querySelector('#app [data-main]');
            if (button?.dataset.main === 'start') clearInterval(pressing);
            button?.click();
        }, 20)";
    page.before_each_page(START_AT_ONCE);
    page.go("lessons/test-paxos/?embed");
    page.until("the first event", "one('.screen').dataset.events > 0 || hasStopped", Value::Null);
    assert_eq!(page.value("hasStopped", Value::Null), false, "a scene from before the start has stopped Play");
}

#[test]
fn a_step_that_is_started_while_the_engine_is_busy_plays_on() {
    visit("start-early", LAPTOP.still(), start_early);
}
