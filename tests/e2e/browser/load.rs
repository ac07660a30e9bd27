//! Runs under load: queues on the stage, charts, and dials.

use quorum_e2e::{LAPTOP, PHONE, Page, visit};
use serde_json::Value;

use crate::walk::turn_dial;

const LOAD: &str = "[data-dial=load]";

fn load_is(page: &Page, value: &str) {
    page.until("the dial's value", "one('[data-dial=load]').getAttribute('aria-valuetext') === arg", value);
}

#[test]
fn a_dial_is_an_action_that_the_keyboard_can_make_and_going_back_undoes() {
    visit("load-dial", LAPTOP.still(), |page| {
        page.go("#/sandbox/load-balancer");
        load_is(page, "20/s");
        page.speed_is("Real time");
        page.value("one(arg).focus() ?? true", LOAD);
        page.press("ArrowRight");
        page.just_did("invoke c1 set load 40");
        load_is(page, "40/s");
        page.must_be_accessible("the dials and charts");
        page.back();
        load_is(page, "20/s");
        assert_eq!(page.value("one(arg).value", LOAD), "2");
    });
}

#[test]
fn a_storm_fills_the_queue_with_wasted_jobs_and_shows_in_the_charts() {
    for screen in [LAPTOP, PHONE] {
        visit("load-storm", screen.still(), |page| {
            page.go("#/lesson/retry-storm");
            page.see(LOAD);
            assert_eq!((page.count("[data-dial]"), page.count(".queue .wasted"), page.count(".story")), (1, 0, 0));
            page.must_fit("the puzzle");
            turn_dial(page, "load", "invoke c1 set load 200");
            page.see("[data-outcome=won]");
            page.read("[data-row=n2]", "already timed out");
            page.click("[data-view=cluster]");
            page.see("[data-node=n2] .queue .wasted .remaining");
            page.see("[data-node=c1] .queue .spill");
            let line = |name: &str| page.value("Number(one(`[data-line=trend-${arg}] b`).textContent)", name).as_u64();
            assert!(
                line("waiting") > Some(50) && line("sent") > Some(200),
                "{:?}, {:?}",
                line("waiting"),
                line("sent")
            );
        });
    }
}

#[test]
fn a_step_in_real_time_changes_the_speed_until_it_is_left() {
    visit("load-speed", LAPTOP.still(), |page| {
        page.open_step("idle-servers", &["bad-host", "good-host"], "race-the-dice");
        page.speed_is("Real time");
        page.value("all('.steps button')[0].click() ?? true", Value::Null);
        page.see(".lesson[data-step=bad-host]");
        page.speed_is("1×");
        page.see_no(".trends");
    });
}
