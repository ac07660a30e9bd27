//! Many messages and high speeds, and what the page leaves out to stay smooth.

use quorum_e2e::{LAPTOP, Page, visit};
use serde_json::Value;

use crate::space_time::{count_lines, see_cursor};

/// The points of the screen at which the canvas has the color of a RequestVote.
const REQUEST_PIXELS: &str = "(() => {
    const canvas = one('.swarm'), { left, top } = canvas.getBoundingClientRect(), { width, height } = canvas;
    const pen = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
    pen.drawImage(canvas, 0, 0);
    pen.fillStyle = getComputedStyle(one('.legend .tone-ask')).color;
    pen.fillRect(0, 0, 1, 1);
    const pixels = new Uint32Array(pen.getImageData(0, 0, width, height).data.buffer), found = [];
    for (let at = 0; (at = pixels.indexOf(pixels[0], at + 1)) > 0;) found.push([left + at % width, top + Math.floor(at / width)]);
    return found;
})()";

fn step_to_a_crowd(page: &Page) {
    page.open_sandbox();
    page.fill("servers", "9");
    page.fill("latency", "1000");
    page.run_cluster();
    while page.count("[data-message]") <= 40 {
        assert_eq!(page.count(".trail"), page.count("[data-message]"));
        page.forward();
    }
}

#[test]
fn a_crowd_of_messages_moves_behind_the_nodes_without_most_of_its_trails() {
    visit("crowd", LAPTOP.still(), |page| {
        step_to_a_crowd(page);
        assert!(page.count(".trail") <= 6);
        assert_eq!(page.value("one(arg).matches('[data-message]')", "[data-message], [data-node]"), true);
        // An event doesn't draw these messages again, but they still move.
        let place = page.value("one('.flight').getAttribute('transform')", Value::Null);
        page.forward();
        page.until("the message to move", "one('.flight').getAttribute('transform') !== arg", place);

        // The stage takes the focus of a message that loses its element.
        page.value("(one('[data-message]').focus(), one('[data-action=play]').click())", Value::Null);
        page.see(".swarm");
        page.focus_on(".drawing");
    });
}

#[test]
fn while_play_runs_a_crowd_is_on_a_canvas_and_can_still_be_clicked() {
    visit("swarm", LAPTOP.still(), |page| {
        step_to_a_crowd(page);
        let (messages, event) = (page.count("[data-message]"), page.clock().event);
        page.play();
        page.see_no("[data-status=flying]");
        let place = page.until("painted messages", &format!("{REQUEST_PIXELS}.join()"), Value::Null);
        page.until("the messages to move", &format!("![arg, ''].includes({REQUEST_PIXELS}.join())"), place);
        page.until("more messages", "one('.swarm').dataset.count > arg", messages);
        page.until("more events", "one('.event.at').dataset.event > arg", event);
        let in_new_colors =
            format!("(one('html').dataset.theme = 'dark', Promise.resolve().then(() => {REQUEST_PIXELS}.length))");
        assert_ne!(page.value(&in_new_colors, Value::Null), 0, "a new theme doesn't wait until time moves");

        // At the lowest speed, the message is still there when the click arrives.
        page.type_in("[[");
        let is_free = "([x, y]) => !document.elementFromPoint(x, y).closest('[data-node]')";
        let at = page.until("a message to click", &format!("{REQUEST_PIXELS}.find({is_free})"), Value::Null);
        let at = (at[0].as_f64().expect("x"), at[1].as_f64().expect("y"));
        page.drag(at, at);
        page.read(".card", "RequestVote");
        page.see_no(".swarm");
        assert!(page.count("[data-message]") > messages, "pausing gives all messages their elements back");
    });
}

#[test]
fn the_event_list_keeps_up_in_real_time_and_then_reuses_its_rows() {
    visit("fast-events", LAPTOP.still(), |page| {
        step_to_a_crowd(page);
        page.full_speed();
        page.play();
        page.until("a full list", "one('.event.at').dataset.event > 200", Value::Null);
        assert_eq!(page.count(".event-row"), 8);
        page.pause();
        page.until("all rows", "all('.event-row').length === 120", Value::Null);
        page.see(&format!(".event.at[data-event='{}']", page.clock().event));

        page.value("void (window.rows = all('.event-row'))", Value::Null);
        page.forward();
        page.see(&format!(".event.at[data-event='{}']", page.clock().event));
        assert_eq!(page.value("rows.filter(row => row.isConnected).length", Value::Null), 119);
    });
}

#[test]
fn the_diagram_draws_a_crowd_as_thin_lines_and_fast_events_as_dots() {
    visit("crowd-diagram", LAPTOP.still(), |page| {
        step_to_a_crowd(page);
        let messages = page.count("[data-message][data-status=flying]");
        page.click("[data-view=space-time]");
        see_cursor(page);
        assert_eq!((count_lines(page, ".thin .way.open"), page.count(".moving")), (messages, 0));
        assert_eq!(page.value("getComputedStyle(one('.way.open')).strokeDasharray", Value::Null), "none");
        page.back();
        page.see(".moving");
        page.see_no(".thin .way");

        page.full_speed();
        page.play();
        page.see(".sheet .dots.tone-refuse");
        assert_eq!((page.count(".sheet .mark"), page.count(".labels text")), (0, 0));
        page.click("[data-act='crash n1']");
        page.see(".sheet .down");
        page.pause();
        see_cursor(page);
        page.see_no(".dots");
    });
}

#[test]
fn lanes_are_sketched_at_high_speeds_and_described_after_a_pause() {
    visit("crowd-lanes", LAPTOP.still(), |page| {
        step_to_a_crowd(page);
        page.click("[data-view=roles]");
        page.see("[data-lane=n1] .sr");
        page.full_speed();
        page.play();
        page.until("short bars", "one('[data-lane=n1] .lane-sketch .bars')?.getBBox().width > 100", Value::Null);
        assert_eq!(page.count(".lane-row .sr"), 0);
        page.pause();
        page.see_no(".lane-sketch");
        page.read("[data-lane=n1] .sr", "candidate in term");
        assert!(page.count("[data-lane=n1] .bar[title]") > 1);
    });
}
