//! Runs under load: queues on the stage, charts, and dials.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::Value;

use crate::walk::{screen::go_on_until, turn_dial};

const LOAD: &str = "[data-dial=load]";

fn load_is(page: &Page, value: &str) {
    page.until("the dial's value", "one('[data-dial=load]').getAttribute('aria-valuetext') === arg", value);
}

#[browser_test(LAPTOP.still())]
fn a_dial_is_an_action_that_the_keyboard_can_make_and_going_back_undoes(page: &Page) {
    page.open_ready_sandbox("load-balancer");
    load_is(page, "20/s");
    page.speed_is("Real time");
    page.value("one(arg).focus() ?? true", LOAD);
    page.press("ArrowRight");
    page.just_did("invoke c1 set load 40");
    load_is(page, "40/s");
    page.must_be_accessible("the dials and charts");
    page.click("[data-action=back]");
    load_is(page, "20/s");
    assert_eq!(page.value("one(arg).value", LOAD), "2");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn a_storm_fills_the_queue_with_wasted_jobs_and_shows_in_the_charts(page: &Page) {
    page.go("#/lesson/retry-storm?step=rush-hour");
    page.see(LOAD);
    assert_eq!((page.count("[data-dial]"), page.count("[data-row=n2] .bad")), (1, 0));
    page.must_fit("the puzzle");
    turn_dial(page, "load", "invoke c1 set load 200");
    go_on_until(page, "the win", "one('[data-outcome=won]') != null");
    page.read("[data-row=n2]", "already timed out");
    let line = |name: &str| page.value("Number(one(`[data-line=trend-${arg}] b`).textContent)", name).as_u64();
    assert!(line("waiting") > Some(50) && line("sent") > Some(200), "{:?}, {:?}", line("waiting"), line("sent"));
}

/// A lesson only shows its speed as “Faster”, which is pressed at the speed just below real time.
#[test]
fn a_step_in_real_time_changes_the_speed_until_it_is_left() {
    const IS_FASTER: &str = "one('[data-action=faster]')?.ariaPressed ?? void one('[data-main=run]')?.click()";
    for (slows_down, is_faster) in [(false, "false"), (true, "true")] {
        visit("load-speed", LAPTOP.still(), |page| {
            page.open_step("idle-servers", "race-the-dice");
            if slows_down {
                page.press("[");
            }
            page.go_to_step("good-host");
            page.see(".screen[data-step=good-host]");
            page.see_no(".trends");
            assert_eq!(page.until("time to run", IS_FASTER, Value::Null), is_faster);
        });
    }
}
