//! Lessons on one screen: the rule for time, the narrator, the moves, the cards and the drawer.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::Value;

use crate::{
    lessons::SHORT_PHONE,
    walk::screen::{go_on_to_letter, go_on_until, must_be_readable, prepare, press_main, wait_for_stop},
};

fn open(page: &Page, lesson: &str, step: &str) {
    page.go(&format!("#/lesson/{lesson}?step={step}"));
    page.see(&format!(".screen[data-step={step}] .seat"));
    prepare(page);
}

#[browser_test(LAPTOP.still())]
fn a_reload_keeps_the_moves_of_a_lessons_first_step(page: &Page) {
    page.go("#/lesson/test-shop");
    page.see(".letter.in-hand");
    page.click("[data-move=drop]:enabled");
    page.until("the attempt to be kept", "sessionStorage.length === 1", Value::Null);
    page.reload();
    page.read("[data-move=drop]", "1 left");
    page.inspect("n1");
    page.see("[data-inspect=n1][aria-pressed=true]");
    assert!(!page.text(".inspector").contains("is down"), "n1 is running, although it has nothing in its memory");
}

#[browser_test(SHORT_PHONE.dark().still())]
fn time_continues_after_a_move_on_a_letter_and_a_reload_keeps_the_moves(page: &Page) {
    open(page, "test-paxos", "spoil-it");
    page.read(".letter.in-hand", "Accept pizza, 1.Oslo");
    page.must_be_accessible("a held letter");
    let start = page.clock().event;
    page.click("[data-move=drop]");
    page.read("[data-playing=false] .news", "a message from Oslo to Kiel");
    page.read(".news", "You dropped");
    page.focus_on("[data-main=run]");
    page.until("the attempt to be kept", "sessionStorage.length === 1", Value::Null);
    assert_eq!(page.clock().event, start + 1, "only the move has happened");

    page.reload();
    page.read("[data-move=drop]", "1 left");
    prepare(page);
    go_on_to_letter(page, "[data-message]");
    page.click("[data-move=drop]:enabled");
    page.see("[data-verdict=right] [data-medal=gold]");
    page.must_be_accessible("a win");
    page.until(
        "the win to count",
        "Object.values(localStorage).some(work => work.includes('drop n1>n3'))",
        Value::Null,
    );
    page.until("the attempt to be forgotten", "sessionStorage.length === 0", Value::Null);
}

#[browser_test(LAPTOP.still())]
fn without_a_move_time_passes_each_note_and_the_story_keeps_them(page: &Page) {
    open(page, "test-paxos", "order-pizza");
    press_main(page, "start");
    page.read("[data-playing=false] .news", "dinner is settled");
    for note in ["Phase 1", "promises to reject", "Phase 2", "announces"] {
        page.read(".earlier", note);
    }
    assert!(!page.text(".news").contains("Phase 1"), "the run has moved on");
    page.click("[data-action=details]");
    page.read("[data-rule=promise]", "Promise");
    let is_beside = "one('.thought').getBoundingClientRect().right <= one('.drawer').getBoundingClientRect().left";
    page.until("room for the drawer", is_beside, Value::Null);
    page.click("[data-tab=story]");
    page.read(".story-so-far", "Phase 1");
    page.must_be_accessible("the drawer");
    page.click("[data-tab=state]");
    page.read(".drawer", "promised");
    page.click("[data-tab=timeline]");
    page.see(".drawer [data-open-view=space-time]");
    page.click("[data-action=close-drawer]");
    page.see_no(".drawer");
}

#[browser_test(LAPTOP.still())]
fn a_reboot_wipes_the_memory_and_keeps_the_disk(page: &Page) {
    open(page, "test-paxos", "forget-a-promise");
    page.read("[data-node=n3] .memory", "Promised 1.Oslo");
    page.click("[data-node=n3] [data-move=reboot-n3]");
    page.see_no("[data-node=n3] .memory");
    page.see("[data-node=n4] .memory");

    open(page, "test-logs", "two-at-once");
    page.see_no(".move-bar [data-move=crash], .tap");
    page.click("[data-node=n3] [data-move=crash]");
    page.read("[data-node=n3][data-status=down] .summary", "Term 1");
    go_on_until(page, "the miss", "main === 'retry'");
    page.read(".thought", "A crashed leader doesn’t count.");
    must_be_readable(page);
}

#[browser_test(PHONE.still())]
fn a_move_leads_straight_to_the_next_held_letter_and_a_win_keeps_its_letters_apart(page: &Page) {
    let held = "one('[data-playing=false] .letter.in-hand')?.dataset.message";
    open(page, "never-deciding", "late-votes");
    go_on_to_letter(page, "[data-message]");
    wait_for_stop(page);
    let (first, event) = (page.value(held, Value::Null), page.clock().event);
    page.click("[data-move=delay]:enabled");
    page.until("the second vote", &format!("![undefined, arg].includes({held})"), first);
    assert_eq!(page.clock().event, event + 1, "only the move has happened");
    page.click("[data-move=delay]:enabled");
    go_on_until(page, "the win", "main === 'leave'");
    page.read(".inbox", "Vote for me in term 2?");
    let are_apart =
        "all('.letter').map(it => it.getBoundingClientRect()).every((a, index, boxes) => boxes.slice(0, index)
        .every(b => a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top))";
    assert!(page.count(".letter") > 3);
    assert_eq!(page.value(are_apart, Value::Null), true);
}

#[browser_test(PHONE.still())]
fn cards_on_a_phone_show_cut_links_old_values_and_labels(page: &Page) {
    open(page, "split-brain", "one-mug");
    page.until(
        "a wall between the people too",
        "one('.brick-wall').offsetHeight >= one('.airspace').offsetHeight",
        Value::Null,
    );
    page.see_no("[data-status=deaf]");

    open(page, "test-zab", "keep-the-gift");
    page.see("[data-node=n3] .thing small");
    wait_for_stop(page);
    must_be_readable(page);

    open(page, "test-cache", "new-price");
    page.click("[data-move=raise]");
    go_on_until(page, "the old copy", "one('[data-node=n1] [data-state=outdated]') != null");
    must_be_readable(page);
}

#[browser_test(PHONE.still())]
fn a_note_waits_for_the_last_move_and_a_retry_starts_the_story_again(page: &Page) {
    open(page, "test-cache", "old-price");
    let (introduction, start) = (page.text(".thought"), page.clock().event);
    page.click("[data-move=delay]");
    page.read("[data-playing=false] .earlier", "You’re the network");
    page.at_event(start + 1);
    go_on_until(page, "the miss", "main === 'retry'");
    press_main(page, "retry");
    page.see("[data-main=run]");
    assert_eq!(page.text(".thought"), introduction);
}

#[browser_test(PHONE.still())]
fn a_tap_reconnects_a_cut_link_or_lets_a_held_letter_pass(page: &Page) {
    open(page, "test-logs", "one-link");
    page.tap("button.cut-mark");
    page.see_no(".cut-mark");
    assert!(page.events().contains(&"heal n1|n2".to_owned()));

    open(page, "test-shop", "pay-twice");
    page.tap(".letter.in-hand[data-message='c1>n1 Call#1']");
    page.see(".letter.in-hand[data-message='n1>c1 Reply#1']");
}

#[test]
fn a_step_hides_a_field_and_gives_words_to_routine_letters() {
    const FILE: &str = "lessons/appended-twice/lesson.json";
    for has_options in [true, false] {
        visit("screen-hides", LAPTOP.still(), |page| {
            let mut lesson: Value = page.site_file(FILE).parse().expect("JSON");
            let step = lesson["steps"][0]["do"].as_object_mut().expect("a step");
            step.retain(|key, _| has_options || !["hides", "letters"].contains(&key.as_str()));
            page.host_gives(FILE, &lesson.to_string());
            open(page, "appended-twice", "first-sale");
            go_on_until(page, "the end of the step", "main === 'leave'");
            assert_eq!(page.text(".floor").contains("Version"), !has_options);
            let since = page.events().iter().position(|label| label == "deliver n1>n2 Grant#1").expect("a Grant");
            (0..=since).for_each(|_| page.back());
            assert_eq!(page.count(".letter.open[data-message*=' Grant#']"), u64::from(has_options));
        });
    }
}
