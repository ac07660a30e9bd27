//! The views in the drawer, with a mouse, with a keyboard, and on a phone.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

/// Plays three servers and a client until there is a leader.
pub fn play_to_leader(page: &Page) {
    page.open_ready_sandbox("raft");
    page.set_up(3, 1, "");
    (0..2).for_each(|_| page.press("]"));
    page.hurry();
    page.play();
    page.leader_after(0);
}

/// Wipes all three servers after an acknowledged write, so that the client reads nothing.
fn lose_a_write(page: &Page) {
    play_to_leader(page);
    page.send_request("c1", "put x 1");
    page.open_view("operations");
    page.until("an answer", "all('.bar:not(.open)').length === 1", Value::Null);
    page.pause();
    page.open_drawer("state");
    for node in ["n1", "n2", "n3"] {
        page.click(&format!("[data-inspect={node}]"));
        page.click(&format!(".acts [data-act='wipe {node}']"));
        page.click(&format!(".acts [data-act='restart {node}']"));
    }
    page.send_request("c1", "get x");
    page.open_view("operations");
    page.play();
    page.until("an answer", "all('.bar:not(.open)').length === 2", Value::Null);
    page.pause();
}

#[browser_test(LAPTOP.still())]
fn a_typed_document_appears_in_the_index_and_does_not_widen_the_page(page: &Page) {
    page.open_ready_sandbox("search");
    page.send_request("c1", "index Pho is a soup with rice noodles, basil and chili");
    page.open_view("index");
    page.play();
    page.until("the new word", "one('[data-open-view=index]').textContent.includes('noodles: pho')", Value::Null);
    page.pause();
    page.must_fit("a long request");
}

#[browser_test(LAPTOP.still())]
fn a_non_linearizable_result_is_highlighted_and_explained(page: &Page) {
    lose_a_write(page);
    page.read(
        ".finding.faulty",
        "Not linearizable: no order of the requests on “x” could produce the result “c1: get x → nothing”.",
    );
    page.read("[data-view=operations] .alarm", "not linearizable");
    page.read("[data-model=consistency-read-your-writes] .faulty", "No, because of “c1: get x → nothing”");
    page.read("[data-model=consistency-monotonic-reads]", "Yes");
    assert_eq!(page.count(".bar.faulty"), 1);
    page.see("[data-lane=c1] .bar:not(.faulty) u");
    page.must_be_accessible("the operations");
    page.open_view("logs");
    page.read("[data-board=logs] tbody tr:first-child th", "n1");
    page.must_be_accessible("a table");
}

#[browser_test(LAPTOP.still())]
fn views_can_be_selected_by_keyboard_and_stay_open_while_stepping(page: &Page) {
    page.open_sandbox();
    page.open_drawer("timeline");
    page.tab_to("[data-view=space-time][aria-selected=true]");
    let event = page.clock().event;
    (0..2).for_each(|_| page.press("ArrowRight"));
    page.see("[data-view=roles][aria-selected=true]");
    page.see("[data-open-view=roles]");
    assert_eq!(page.clock().event, event, "the arrow went to the next tab, not to the next event");
    page.press("End");
    page.see("[data-open-view=logs]");
    page.press("Home");
    page.see(".drawer [data-open-view=space-time]");
    (0..2).for_each(|_| page.press("ArrowRight"));
    page.forward();
    page.see("[data-open-view=roles] [data-lane=n1]");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn lanes_show_whole_names_and_line_up_with_their_cursor_and_axis(page: &Page) {
    const LEFT_EDGES: &str = "new Set(all('.lane-track, .lane-over, .lane-axis svg')
        .map(part => Math.round(part.getBoundingClientRect().left))).size";
    const CUT_NAMES: &str = "all('.lane-row > b').filter(name => name.scrollWidth > name.clientWidth).length";
    page.go("#/lesson/test-paxos?step=spoil-it");
    page.open_view("ballots");
    page.read(".lane-row > b", "La Paz");
    assert_eq!(page.value(LEFT_EDGES, Value::Null), 1);
    assert_eq!(page.value(CUT_NAMES, Value::Null), 0);
}

#[browser_test(PHONE)]
fn views_work_on_a_phone(page: &Page) {
    page.open_sandbox();
    page.open_view("roles");
    page.see("[data-lane=n5]");
    page.must_be_accessible("lanes on a phone");
    page.open_view("logs");
    page.see("[data-board=logs]");
    page.must_fit("a table on a phone");
}

#[browser_test(LAPTOP.still())]
fn a_step_starts_in_its_own_view_and_hides_the_others(page: &Page) {
    page.go("#/lesson/test-ring?step=one-point-each");
    page.see("[data-open-view=ring]");
    assert_eq!(page.count(".subjects [data-view]"), 2);
    page.see_no("[data-view=placements]");
    page.open_drawer("timeline");
    page.see(".drawer [data-view=placements]");

    let file = "lessons/test-ring/lesson.json";
    page.go("#/lesson/test-ring?step=nobody-is-asked");
    page.see("[data-step=nobody-is-asked]");
    page.see(".buckets");
    page.read("[data-view=ring]", "Keys");
    assert_eq!(page.count(".simple-ring:not(.buckets)"), 0, "key mod n has no ring");
    page.host_gives(file, &page.site_file(file).replace(r#"["ring"]"#, r#"["rnig"]"#));
    page.reload();
    page.read("[role=alert]", "no view called “rnig”. Choose from cluster");
}
