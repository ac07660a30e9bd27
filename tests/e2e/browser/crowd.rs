//! Many messages and high speeds, and what the page leaves out to stay smooth.

use quorum_e2e::{LAPTOP, Page, browser_test};
use serde_json::Value;

use crate::space_time::{count_lines, see_cursor};

/// Six candidates ask eight servers each, and no request has arrived yet.
fn step_to_a_crowd(page: &Page) {
    page.open_ready_sandbox("raft");
    page.fill("servers", "9");
    page.fill("latency", "1000");
    page.run_cluster();
    page.forward_by(6);
}

#[browser_test(LAPTOP.still())]
fn a_crowd_of_letters_is_limited_has_few_words_and_a_click_stops_it(page: &Page) {
    const FULLEST: &str = "Math.max(...all('.inbox').map(inbox => inbox.querySelectorAll(arg).length))";
    step_to_a_crowd(page);
    assert_eq!(page.count(".letter"), 6 * 8);
    page.forward_by(12);
    assert_eq!(page.value(FULLEST, ".letter"), 8);
    assert!(matches!(page.value(FULLEST, ".letter.open").as_u64(), Some(1..=3)));
    page.type_in("[[");
    page.play();
    page.click(".letter.open");
    page.read("[data-playing=false] .aim", "RequestVote from");
}

#[browser_test(LAPTOP.still())]
fn in_real_time_letters_are_specks_and_the_event_list_keeps_up_and_then_reuses_its_rows(page: &Page) {
    step_to_a_crowd(page);
    page.open_drawer("state");
    page.full_speed();
    page.play();
    page.until("a full list", "one('.event.at').dataset.event > 200", Value::Null);
    assert_eq!((page.count(".event-row"), page.count(".letter")), (8, 0));
    page.see(".speck");
    page.pause();
    page.see(".letter.open");
    page.until("all rows", "all('.event-row').length === 120", Value::Null);
    page.see(&format!(".event.at[data-event='{}']", page.clock().event));

    page.value("void (window.rows = all('.event-row'))", Value::Null);
    page.forward();
    page.see(&format!(".event.at[data-event='{}']", page.clock().event));
    assert_eq!(page.value("rows.filter(row => row.isConnected).length", Value::Null), 119);
}

#[browser_test(LAPTOP.still())]
fn the_diagram_draws_a_crowd_as_thin_lines_and_fast_events_as_dots(page: &Page) {
    step_to_a_crowd(page);

    page.open_view("space-time");
    see_cursor(page);
    assert_eq!((count_lines(page, ".thin .way.open"), page.count(".moving")), (6 * 8, 0));
    assert_eq!(page.value("getComputedStyle(one('.way.open')).strokeDasharray", Value::Null), "none");
    page.back();
    page.see(".moving");
    page.see_no(".thin .way");

    page.full_speed();
    page.play();
    page.see(".sheet .dots.tone-refuse");
    assert_eq!((page.count(".sheet .mark"), page.count(".labels text")), (0, 0));
    page.value("one('[data-move=crash]').click()", Value::Null);
    page.see(".sheet .down");
    page.pause();
    see_cursor(page);
    page.see_no(".dots");
}

#[browser_test(LAPTOP.still())]
fn lanes_are_sketched_at_high_speeds_and_described_after_a_pause(page: &Page) {
    step_to_a_crowd(page);
    page.open_view("roles");
    page.see("[data-lane=n1] .sr");
    page.full_speed();
    page.play();
    page.until("short bars", "one('[data-lane=n1] .lane-sketch .bars')?.getBBox().width > 100", Value::Null);
    assert_eq!(page.count(".lane-row .sr"), 0);
    page.pause();
    page.see_no(".lane-sketch");
    page.read("[data-lane=n1] .sr", "candidate in term");
    assert!(page.count("[data-lane=n1] .bar[title]") > 1);
}
