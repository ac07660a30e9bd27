//! Using the site with a keyboard. The tests also check where the focus is along the way.

use quorum_e2e::{LAPTOP, Page, browser_test};
use serde_json::Value;

const MAIN: &str = "[data-main]";

#[browser_test(LAPTOP)]
fn playback_the_timeline_and_its_branches_work_with_a_keyboard(page: &Page) {
    const CRASH: &str = "[data-node=n1] [data-move=crash]";
    page.open_sandbox();
    page.press_repeatedly("]", 2);
    page.press("k");
    page.leader_after(0);
    page.press("k");
    page.see(".screen[data-playing=false]");
    let before_crash = page.clock().event;
    page.tab_and_enter(CRASH);
    page.node_is("n1", "down");
    page.focus_on(CRASH);

    page.press("d");
    page.focus_on("[data-action=close-drawer]");
    press_earlier(page, "[data-tab=timeline]");
    page.tab_to("[data-timeline]");
    while page.clock().event >= before_crash {
        step(page, "ArrowLeft");
    }
    page.focus_on("[data-timeline]");
    let branches = page.branches().len();
    page.press("Escape");
    page.see_no(".drawer");

    page.tab_and_enter("[data-node=n2] [data-move=crash]");
    page.open_drawer("timeline");
    let fork = page.new_branch(branches + 1);
    for (branch, status) in [(0, "down"), (fork.id, "up")] {
        let button = format!("[data-branch='{branch}']");
        page.tab_and_enter(&button);
        page.focus_on(&format!("{button}[aria-pressed=true]"));
        page.node_is("n1", status);
    }
}

/// Moves the cursor by one event with an arrow key. Most steps of a lesson have no button for that.
#[track_caller]
pub fn step(page: &Page, key: &str) {
    let event = page.clock().event;
    page.press(key);
    page.at_event(if key == "ArrowLeft" { event - 1 } else { event + 1 });
}

/// Presses Enter on the main button, which has to keep the focus, until time stands still with `css` on the screen.
#[track_caller]
pub fn press_on_until(page: &Page, css: &str) {
    const PRESSES_MAX: usize = 100;
    const NEXT: &str = "one('.screen[data-playing=false]')
        && (one(arg) ? 'stop' : one('[data-main=start], [data-main=run]') && 'press')";
    for _ in 0..PRESSES_MAX {
        let next = page.until(&format!("a way on to {css}"), NEXT, css);
        page.focus_on(MAIN);
        if next == "stop" {
            return;
        }
        page.press("Enter");
    }
    page.fail(css, "the main button doesn't lead there");
}

/// Tabs back to a control and presses it.
#[track_caller]
pub fn press_earlier(page: &Page, css: &str) {
    page.tab_back_to(css);
    page.press("Enter");
}

#[browser_test(LAPTOP.still())]
fn a_wrong_prediction_can_be_tried_again_but_stays_on_record(page: &Page) {
    const MISSED: &str = "[data-go-step=split-vote][aria-label*='your first answer was wrong']";
    page.open_step("test-election", "split-vote");
    page.tab_to(MAIN);
    page.full_speed();
    press_on_until(page, ".answer-list");
    page.see("[data-main=choose][aria-disabled=true]");
    let truth = page.text("[data-answer=nobody]");
    answer(page, "n2");
    press_on_until(page, "[data-verdict=wrong]");
    page.read(".thought", &truth);
    // The run has revealed the answer, so the step is done. The wrong prediction is still recorded.
    page.see("[data-step=split-vote][data-done=true]");
    page.see(MISSED);
    press_earlier(page, "[data-action=try-again]");
    page.see_no("[data-verdict]");
    answer(page, "nobody");
    press_on_until(page, "[data-verdict=right]");
    page.see(MISSED);
}

/// Plays on to the question, and gives an answer. The focus starts and ends on the main button.
pub fn answer(page: &Page, answer: &str) {
    press_on_until(page, ".answer-list");
    press_earlier(page, &format!("[data-answer={answer}]"));
    page.see_no(".answer-list");
    page.focus_on(MAIN);
}

/// Also checks where the focus is after each key press.
#[browser_test(LAPTOP.still())]
fn the_whole_lesson_works_with_a_keyboard(page: &Page) {
    let press = |key: &str, then: &str| {
        page.press(key);
        page.focus_on(then);
    };
    let finish_step = || {
        press_on_until(page, "[data-main=leave]");
        page.see(".screen[data-done=true]");
        page.press("Enter");
    };
    let next_step = |step: &str| {
        finish_step();
        page.see(&format!("[data-step={step}]"));
        page.focus_on(MAIN);
    };
    page.host_lists("replicated-log", "test-election");
    page.tab_to("[data-station=replicated-log]");
    press("Enter", "[data-unit=replicated-log]");
    page.tab_to("[data-card=test-election] a");
    press("Enter", "h1.aim");
    page.see("[data-step=first-leader]");
    for _ in 0..5 {
        press("]", "h1.aim");
    }
    page.tab_to(MAIN);

    next_step("one-leader-a-term");
    answer(page, "never");
    page.see("[data-verdict=right]");

    next_step("crash-the-leader");
    press_on_until(page, "[data-main=start]");
    press("Space", MAIN);
    page.node_is("n3", "down");

    for (step, choice, verdict) in [
        ("split-vote", "nobody", "right"),
        ("cut-off-a-minority", "elect", "wrong"),
        ("minority-returns", "stays", "wrong"),
    ] {
        next_step(step);
        answer(page, choice);
        press_on_until(page, &format!("[data-verdict={verdict}]"));
    }

    next_step("cut-off-the-leader");
    for server in ["n1", "n2"] {
        let before = page.clock().event;
        page.tab_back_to(&format!("[data-node={server}] [data-move=cross]"));
        press("Enter", MAIN);
        page.until("the move", "one('.screen').dataset.event > arg", before);
    }

    next_step("heal");
    page.tab_to("[data-hint]");
    press("Enter", "[data-hint]");
    page.see("[data-hint-words]");
    page.tab_back_to("[data-action=details]");
    press("Enter", "[data-action=close-drawer]");
    press_earlier(page, "[data-tab=state]");
    page.tab_to("#faults-title ~ button");
    press("Enter", ".drawer");
    page.see_no(".faults");
    page.tab_to("[data-action=close-drawer]");
    press("Enter", "[data-action=details]");
    page.see_no(".drawer");
    page.tab_to(MAIN);

    next_step("no-more-leaders");
    for server in ["n1", "n2", "n3"] {
        page.tab_back_to(&format!("[data-node={server}] [data-move=crash]"));
        press("Enter", MAIN);
        page.node_is(server, "down");
    }

    next_step("how-many-may-crash");
    answer(page, "one");
    finish_step();
    page.focus_on(".ending h1");
    page.tab_to(".ending a[href$='#/']");
    press("Enter", ".hero h1");
    page.read(".units", "finished");
    // The map arrives after the heading, and mustn't take the focus from it.
    page.focus_on(".hero h1");
}

#[browser_test(LAPTOP.still())]
fn the_moves_of_cards_letters_and_links_work_with_a_keyboard(page: &Page) {
    let make = |css: &str| {
        let before = page.clock().event;
        page.tab_and_enter(css);
        page.at_event(before + 1);
        page.focus_on(".step-view *");
    };
    page.open_sandbox();
    page.tab_to(MAIN);
    for act in ["pause n1", "resume n1", "fire n1 election"] {
        press_earlier(page, "[data-node=n1] .tap");
        make(&format!(".narration [data-act='{act}']"));
    }
    press_earlier(page, "[data-message='n1>n2 RequestVote#1']");
    make("[data-act='duplicate n1>n2 RequestVote#1']");
    press_earlier(page, "[data-message='n1>n3 RequestVote#1']");
    make("[data-move=drop]");
    press_earlier(page, "[data-node=n1] .tap");
    page.tab_to("[name=link]");
    page.press("ArrowDown");
    page.at_event(6);
    page.focus_on(".step-view *");
    let done = [
        "cut n1|n2",
        "drop n1>n3 RequestVote#1",
        "duplicate n1>n2 RequestVote#1",
        "fire n1 election",
        "resume n1",
        "pause n1",
    ];
    assert_eq!(page.events(), done);
}

/// The event list is one tab stop. Arrow keys move between rows. Enter goes to a past event or runs a pending one.
#[browser_test(LAPTOP.still())]
fn the_event_list_works_with_a_keyboard(page: &Page) {
    page.open_sandbox();
    page.open_drawer("state");
    page.tab_to(".event.next");
    let label = page.text(".event.next:focus .label");
    page.press("Enter");
    page.just_did(&label);
    for event in 2..=5 {
        page.press("ArrowRight");
        page.at_event(event);
    }
    page.tab_back_to("[data-filter]");
    page.tab_to(".event[data-event='5']");
    page.press("ArrowDown");
    page.press("ArrowDown");
    page.focus_on(".event[data-event='3']");
    page.press("Enter");
    page.at_event(3);
    page.focus_on(".event[data-event='3']");
    page.press("ArrowUp");
    page.focus_on(".event[data-event='4']");
}

#[browser_test(LAPTOP.still())]
fn shortcuts_work_after_clicks_but_not_in_text_fields(page: &Page) {
    page.open_sandbox();
    page.open_drawer("timeline");
    page.click("[data-action=forward]");
    page.at_event(1);
    page.press("Space");
    page.see(".screen[data-playing=true]");
    page.press("Space");
    page.see(".screen[data-playing=false]");
    page.inspect("n2");
    page.press("Home");
    page.at_event(0);
    page.press("ArrowRight");
    page.at_event(1);
    page.press("ArrowRight");
    page.at_event(2);
    page.press("ArrowLeft");
    page.at_event(1);
    page.press("End");
    page.until("the end", "one('.screen').dataset.event === one('.screen').dataset.events", Value::Null);
    page.press("4");
    page.see("[data-inspect=n4][aria-pressed=true]");

    page.press("/");
    page.focus_on("[data-filter]");
    let before = page.clock();
    page.type_in("k 4");
    page.press("Home");
    page.read("[data-inspect=n4][aria-pressed=true]", "n4");
    assert_eq!(page.clock(), before, "keys in a field moved the run");
    page.see(".screen[data-playing=false]");
}

/// The dialog opens with a key, takes the focus, and returns it.
#[browser_test(LAPTOP.still())]
fn the_list_of_shortcuts_opens_and_closes(page: &Page) {
    page.open_sandbox();
    page.tab_to(MAIN);
    page.press("?");
    page.see("dialog[open]");
    page.read("dialog[open]", "Keyboard shortcuts");
    page.focus_on("dialog *");
    // After the dialog's only button, the focus leaves the page. Keys have no effect behind the dialog.
    page.press("Tab");
    page.press("Space");
    page.press("ArrowRight");
    page.see("dialog[open]");
    page.see(".screen[data-playing=false]");
    page.at_event(0);
    page.press("Escape");
    page.see_no("dialog");
    page.focus_on(MAIN);
}

#[browser_test(LAPTOP.still())]
fn a_number_opens_a_lessons_details_with_that_node(page: &Page) {
    page.go("lessons/test-election/");
    page.see("[data-node=n3]");
    page.press("3");
    step(page, "ArrowRight");
    page.see("[data-inspect=n3][aria-pressed=true]");
}
