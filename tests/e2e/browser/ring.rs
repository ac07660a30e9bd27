//! The hash ring view and the consistent hashing charts, including a handover in progress.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::Value;

use crate::{
    story::open_in_sandbox,
    walk::screen::{answer, leave_step, play_step, wait_for_stop},
};

const LESSON: &str = "test-ring";

/// Opens a consistent hashing sandbox and stores two keys.
fn store_two_keys(page: &Page) {
    page.open_ready_sandbox("hash-ring");
    page.fill("latency", "5");
    page.set_up(5, 2, "");
    for (client, request) in [("c1", "put x 1"), ("c2", "put y 2")] {
        page.send_request(client, request);
    }
    page.hurry();
    page.play();
    page.open_view("ring");
    page.see(".ring-view [data-key=x]:not(.unplaced)");
    page.see(".ring-view [data-key=y]:not(.unplaced)");
    page.pause();
}

/// Each node's share of the ring, in tenths of a percent, from the table of nodes.
fn shares(page: &Page) -> Vec<i64> {
    const OWNED: &str =
        "all('[data-ring=owners] tbody td:nth-child(2)').map(cell => Math.round(parseFloat(cell.textContent) * 10))";
    let shares = page.value(OWNED, Value::Null);
    shares.as_array().map(|all| all.iter().filter_map(Value::as_i64).collect()).unwrap_or_default()
}

#[browser_test(LAPTOP.still())]
fn the_ring_shows_owners_and_handovers(page: &Page) {
    store_two_keys(page);
    let before = shares(page);
    let all: i64 = before.iter().sum();
    assert!((998..=1002).contains(&all), "the shares add up to the whole ring: {before:?}");
    // The picture and the table agree about a key.
    let copies = page.count(".ring-view [data-key=x] .copy");
    let row = "all('[data-ring=keys] tbody tr').find(row => row.cells[0].textContent.trim() === 'x').cells[2].textContent.split(' ').length";
    assert_eq!(page.value(row, Value::Null).as_u64(), Some(1 + copies), "one dot per further replica");
    page.see(".ring-view .ring-strip.own-1");
    page.must_be_accessible("the ring");

    // A node joins. Its ranges are pale until the handover is complete.
    page.send_request("c1", "join n5");
    page.just_did("invoke c1 join n5");
    page.open_view("ring");
    while page.count("[data-moving$=n5]") == 0 {
        page.forward();
    }
    page.see(".ring-view .next[data-moving$=n5]");
    page.click(".ring-words details:last-child summary");
    page.read("[data-ring=arcs]", "n5");
    page.must_be_accessible("a handover");
    page.play();
    page.until(
        "the handover to finish",
        "!one('[data-moving]') && one('[data-ring=owners]').textContent.includes('n5')",
        Value::Null,
    );
    page.pause();
    let after = shares(page);
    assert_ne!(before, after, "n5 owns something by now");
}

#[browser_test(LAPTOP.still(), LAPTOP.dark().still(), PHONE.still(), PHONE.dark().still())]
#[ignore = "takes over 15 seconds"]
fn the_ring_is_accessible_and_the_bar_chart_matches_its_table(page: &Page) {
    const HAS_LABELS: &str =
        "all('[data-chart] tbody th').every(name => one('.plot').textContent.includes(name.textContent))";
    store_two_keys(page);
    page.must_be_accessible("the ring");
    page.open_view("load");
    page.see("[data-open-view=load] .plot .plot-bar");
    assert_eq!(page.count(".plot .plot-bar"), page.count("[data-chart] tbody tr"), "one bar per row");
    assert_eq!(page.value(HAS_LABELS, Value::Null), true, "every bar has its name");
    page.must_be_accessible("bars");

    page.open_view("moved");
    page.see("[data-open-view=moved] [data-chart]");
    page.must_be_accessible("moved keys");
}

#[browser_test(LAPTOP.still())]
fn a_new_step_returns_to_its_first_view(page: &Page) {
    page.open_step(LESSON, "one-point-each");
    page.click(".subjects [data-view=holdings]");
    page.see("[data-open-view=holdings]");
    page.full_speed();
    leave_step(page);
    page.see("[data-step=who-inherits] [data-open-view=ring] [data-key=p]");
}

#[browser_test(LAPTOP.still())]
fn the_keys_that_have_moved_stay_marked_after_another_view(page: &Page) {
    open_in_sandbox(page, LESSON, "one-more");
    page.click(".subjects [data-view=ring]");
    page.see(".buckets [data-key=p]");
    assert_eq!(page.count(".buckets .moved"), 0);
    page.send_request("c2", "join n6");
    page.close_drawer();
    page.full_speed();
    page.play();
    page.until("14 keys to move", "all('.buckets .moved').length === 14", Value::Null);
    page.pause();
    page.click(".subjects [data-view=cluster]");
    page.see_no(".buckets");
    page.click(".subjects [data-view=ring]");
    page.see(".buckets .moved");
    assert_eq!(page.count(".buckets .moved"), 14);
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn without_a_ring_every_key_is_on_its_servers_card(page: &Page) {
    const KEYS_BY_SERVER: &str =
        "all('.seat[data-node^=n] .plain .thing b').map(keys => keys.textContent.split(' ').sort().join('')).join(' ')";
    open_in_sandbox(page, LESSON, "one-more");
    assert_eq!(page.until("the keys", KEYS_BY_SERVER, Value::Null), "bcjlp efhn gko adim");
}

#[browser_test(LAPTOP.still())]
fn a_lesson_draws_a_simple_ring_and_marks_the_keys_that_moved(page: &Page) {
    page.open_step(LESSON, "one-more-again");
    page.see(".simple-ring");
    page.full_speed();
    answer(page, "few");
    play_step(page);
    page.read(".simple-ring", "2 keys moved");
    assert_eq!(page.value("all(arg).map(key => key.dataset.key).sort().join()", ".simple-ring .moved"), "d,e");
    page.open_drawer("timeline");
    page.click(".drawer [data-view=ring]");
    page.see(".drawer [data-ring=keys]");
}

#[browser_test(LAPTOP.still(), PHONE.dark().still())]
fn with_key_mod_n_a_lesson_moves_the_keys_between_boxes(page: &Page) {
    const KEYS_BY_BOX: &str = "all('.bucket rect').map(rect => rect.getBoundingClientRect()).map(box => all('.buckets .key')
        .filter(key => (at => at.left > box.left && at.right < box.right && at.top > box.top)(key.getBoundingClientRect()))
        .map(key => key.dataset.key).sort().join('')).join(' ') === arg";
    page.open_step(LESSON, "one-more");
    page.until("the keys on four servers", KEYS_BY_BOX, "bcjlp efhn gko adim ");
    page.full_speed();
    answer(page, "most");
    play_step(page);
    page.until("the keys on five servers", KEYS_BY_BOX, "abfhjmn glop d k cei");
    assert_eq!(page.count(".buckets .moved"), 14);
    page.must_be_accessible("keys in boxes");
}

#[browser_test(LAPTOP.still())]
fn a_double_click_only_removes_a_server_once(page: &Page) {
    const DOUBLE_CLICK: &str = "(button => [1, 2].map(detail =>
        button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail }))))(one('[data-node=n4] [data-move=invoke]'))";
    page.open_step(LESSON, "one-less");
    let before = page.clock().event;
    page.read("[data-node=n4] [data-move=invoke]", "Remove n4");
    page.value(DOUBLE_CLICK, Value::Null);
    page.at_event(before + 1);
    page.open_drawer("state");
    page.read(".drawer .events", "invoke c1 leave n4");
    assert_eq!(page.events().iter().filter(|event| event.contains("invoke c1 leave")).count(), 1);
}

#[browser_test(LAPTOP.still())]
fn a_servers_card_removes_it_from_the_ring_and_adds_it_again(page: &Page) {
    open_in_sandbox(page, LESSON, "one-less");
    page.full_speed();
    for (words, request) in [("Remove n4", "leave"), ("Add n4", "join")] {
        let button = format!(".narration [data-act='invoke c1 {request} n4']");
        page.select_card("n4");
        page.read(&button, words);
        page.click(&button);
        page.just_did(&format!("invoke c1 {request} n4"));
        page.play();
        page.see("[data-action=step][aria-disabled=true]");
    }
}

#[test]
fn clicking_a_server_in_the_boxes_or_on_the_ring_answers_a_prediction() {
    for (step, server, screen) in [("nobody-is-asked", "rect", LAPTOP), ("the-circle", "text", PHONE)] {
        visit("ring-answer", screen, |page| {
            page.open_step(LESSON, step);
            wait_for_stop(page);
            let words = page.text("[data-answer=n3]");
            page.click(&format!("[data-point=n3] {server}"));
            page.read(".news", &format!("Your answer: {words}"));
        });
    }
}
