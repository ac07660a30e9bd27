//! The protocols' pictures and the recap: moves by mouse and keyboard, recalled events, and accessibility.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

use crate::{
    story::open_in_sandbox,
    walk::{
        perform,
        screen::{answer, go_on_until},
    },
};

/// The IDs of a lesson and of one of its steps.
type Step = (&'static str, &'static str);

const FIGURE_8: Step = ("test-logs", "four-copies");
const REFUND: Step = ("test-checkout", "overtake");
const SCALING: Step = ("scaling-too-late", "the-sale");
/// A step for each kind of picture that's part of the seats.
const ON_SEATS: [Step; 4] = [FIGURE_8, ("test-paxos", "spoil-it"), ("kubernetes-pod-twice", "move-it"), REFUND];
/// The same for the kinds that have their own drawing.
const DRAWN: [Step; 5] = [
    ("commit-wait", "missing-rent"),
    ("test-redlock", "leases"),
    ("retry-storm", "rush-hour"),
    ("slow-service", "one-team"),
    SCALING,
];

fn open(page: &Page, (lesson, step): Step) {
    page.go(&format!("#/lesson/{lesson}?step={step}"));
    page.see(&format!("[data-lesson={lesson}]"));
    page.see(".scene [data-node]");
    page.full_speed();
    page.hurry();
}

#[browser_test(LAPTOP.still(), PHONE.dark().still())]
fn figure_8_is_won_on_the_cards_and_its_recap_shows_earlier_events(page: &Page) {
    let tickets = |css: &str| page.count(&format!(".seat {css}[data-item='put x 1']"));
    open(page, FIGURE_8);
    assert_eq!(tickets(".thing"), 4);
    perform(page, "crash n1");
    perform(page, "restart n5");
    go_on_until(page, "the win", "one('[data-outcome=won]') != null");
    page.see("[data-stake=write].broken");
    assert_eq!((tickets(".thing"), tickets("[data-state=lost]")), (4, 3));
    page.read(".thought", "overwrote her write");
    page.open_drawer("story");
    page.see(".recap");
    page.must_be_accessible("the cards with their recap");

    page.click(".recap li:first-child button");
    page.node_is("n5", "down");
    page.see(".recap li:first-child [aria-pressed=true]");
    assert_eq!((tickets("[data-state=lost]"), page.count(".stake.broken")), (0, 0));
    page.click(".recap li:first-child button");
    page.node_is("n5", "up");
    page.see("[data-stake=write].broken");
}

#[browser_test(LAPTOP.still(), PHONE.dark().still())]
fn a_pictures_nodes_are_selected_by_mouse_and_by_keyboard(page: &Page) {
    page.open_ready_sandbox("load-balancer");
    page.click(".subject [data-node=n2] .tap");
    page.click(".narration [data-act='crash n2']");
    page.see(".subject [data-node=n2][data-status=down]");
    crate::keyboard::press_earlier(page, ".subject [data-node=n3] .tap");
    crate::keyboard::press_earlier(page, ".narration [data-act='pause n3']");
    page.see(".subject [data-node=n3][data-status=paused]");
}

#[browser_test(LAPTOP.dark().still(), PHONE.chinese().still())]
#[ignore = "takes over 15 seconds"]
fn every_kind_of_picture_is_accessible(page: &Page) {
    for place @ (lesson, step) in ON_SEATS.into_iter().chain(DRAWN) {
        open(page, place);
        page.must_be_accessible(lesson);
        open_in_sandbox(page, lesson, step);
        if DRAWN.contains(&place) {
            page.open_view("picture");
            page.see(".drawer .subject [data-node]");
        }
        page.must_be_accessible(&format!("{lesson} in the sandbox"));
    }
}

#[browser_test(LAPTOP.still())]
fn the_first_lesson_loads_neither_the_pictures_styles_nor_the_workshop(page: &Page) {
    const LOADED: &str = "performance.getEntriesByType('resource').some(file => file.name.includes(arg))";
    page.go("#/lesson/what-can-go-wrong");
    page.see(".seat");
    page.see("[data-node=n1]");
    assert_eq!(["pictures.css", "workshop", "?node"].map(|name| page.value(LOADED, name)), [false; 3]);
    open(page, SCALING);
    assert_eq!(page.value(LOADED, "pictures.css"), true);
}

#[browser_test(LAPTOP.still())]
fn a_flow_shows_its_cut_links_and_a_silent_worker_is_not_booting(page: &Page) {
    page.go("#/lesson/scaling-too-late?step=idle-in-an-outage");
    page.click("[data-move=cut-users]");
    page.read(".stream.blocked", "cut off");
    page.click("[data-action=undo-move]");
    page.see_no(".stream.blocked");
    page.click("[data-move=cut-workers]");
    page.read(".subject [data-node=n3]", "cut off");
    page.hurry();
    go_on_until(page, "three silent workers", "one('.capacity[data-ready=\"1\"]') != null");
    page.read(".capacity", "0 booting");
}

#[browser_test(LAPTOP.still())]
fn a_double_click_only_delays_a_message_once(page: &Page) {
    open(page, REFUND);
    go_on_until(page, "a held message", "one('[data-move=delay]:enabled') != null");
    let clicks =
        "(button => [1, 2].map(detail => button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail }))))";
    page.value(&format!("{clicks}(one('[data-move=delay]'))"), Value::Null);
    go_on_until(page, "the end", "one('[data-outcome]') != null");
    page.open_drawer("story");
    page.see(".recap");
    assert_eq!(page.value("one('.recap').textContent.match(/your move/g).length", Value::Null), 1);
}

#[browser_test(PHONE.still())]
fn a_phone_shows_the_damage_in_a_turns_database(page: &Page) {
    page.go("#/lesson/test-checkout?step=you-charge&beat=1");
    page.see(".seat .disk");
    page.hurry();
    answer(page, "key-after-charge");
    go_on_until(page, "the verdict", "one('[data-verdict=wrong]') != null");
    page.read("[data-node=n5] .thing[data-state=wrong]", "Charge");
}
