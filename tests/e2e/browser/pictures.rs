//! The protocols' pictures and the recap: moves by mouse and keyboard, recalled events, and accessibility.

use quorum_e2e::{LAPTOP, PHONE, Page, visit};
use serde_json::Value;

use crate::walk;

/// A lesson for each kind of picture.
const LESSONS: [&str; 9] = [
    "raft-figure-8",
    "fifth-server",
    "commit-wait",
    "fencing-tokens",
    "retry-storm",
    "kubernetes-pod-twice",
    "refund-first",
    "slow-service",
    "scaling-too-late",
];

fn open(page: &Page, lesson: &str) {
    page.go(&format!("#/lesson/{lesson}"));
    page.see(&format!("[data-lesson={lesson}]"));
    page.see(".subject [data-node]");
    page.full_speed();
    page.hurry();
}

#[test]
fn figure_8_is_won_on_the_picture_and_its_recap_shows_earlier_events() {
    for screen in [LAPTOP, PHONE.dark()] {
        visit("picture-figure-8", screen.still(), |page| {
            let tickets = |css: &str| page.count(&format!("{css}[data-item='put x 1']"));
            open(page, "raft-figure-8");
            assert_eq!(tickets(".item"), 4);
            page.open_card(".subject [data-node=n1]");
            page.press_action('x');
            page.tab_to(".subject [data-node=n5]");
            page.press("Enter");
            page.focus_on(".card [data-shortcut=r]");
            page.press("Enter");
            page.focus_on(".subject [data-node=n5][data-status=up]");
            walk::screen::go_on_until(page, "the win", "one('[data-outcome=won]') != null");
            page.see("[data-stake=write].broken");
            assert_eq!((tickets(".item"), tickets(".erased")), (4, 3));
            page.read("[data-outcome=won]", "overwrote her write");
            page.must_be_accessible("a picture with its recap");

            page.click(".recap li:first-child button");
            page.see(".subject [data-node=n5][data-status=down]");
            page.see(".recap li:first-child [aria-pressed=true]");
            assert_eq!((tickets(".erased"), page.count(".stake.broken")), (0, 0));
            page.click("[data-view=cluster]");
            page.see(".drawing [data-node=n5][data-status=down]");
            page.click(".recap li:first-child button");
            page.see(".drawing [data-node=n5][data-status=up]");
            page.see("[data-stake=write].broken");
        });
    }
}

#[test]
#[ignore = "takes over 15 seconds"]
fn every_kind_of_picture_is_accessible() {
    for screen in [LAPTOP.dark(), PHONE.chinese()] {
        visit("picture-kinds", screen.still(), |page| {
            for lesson in LESSONS {
                open(page, lesson);
                page.must_fit(lesson);
                page.must_be_accessible(lesson);
            }
        });
    }
}

#[test]
fn a_handout_has_the_picture() {
    visit("picture-handout", LAPTOP.still(), |page| {
        page.go("#/lesson/raft-figure-8?handout");
        page.see("[data-printed=four-copies] .subject [data-item='put x 1']");
    });
}

#[test]
fn the_first_lesson_does_not_load_the_pictures_styles() {
    const LOADED: &str = "performance.getEntriesByType('resource').some(file => file.name.endsWith('pictures.css'))";
    visit("picture-styles", LAPTOP.still(), |page| {
        page.go("#/lesson/what-can-go-wrong");
        page.see(".lesson");
        assert_eq!(page.value(LOADED, Value::Null), false);
        open(page, "raft-figure-8");
        assert_eq!(page.value(LOADED, Value::Null), true);
    });
}

#[test]
fn a_flow_shows_its_cut_links_and_a_silent_worker_is_not_booting() {
    visit("picture-cuts", LAPTOP.still(), |page| {
        page.go("#/lesson/scaling-too-late?step=false-calm");
        page.click("[data-button=cut-users]");
        page.read(".stream.blocked", "cut off");
        page.click("[data-action=undo-move]");
        page.see_no(".stream.blocked");
        page.click("[data-button=cut-workers]");
        page.read(".subject [data-node=n3]", "cut off");
        page.hurry();
        walk::screen::go_on_until(page, "three silent workers", "one('.capacity[data-ready=\"1\"]') != null");
        page.read(".capacity", "0 booting");
    });
}

#[test]
fn a_double_click_only_delays_a_message_once() {
    visit("picture-double-click", LAPTOP.still(), |page| {
        open(page, "refund-first");
        walk::screen::go_on_until(page, "a held message", "one('[data-move=delay]') != null");
        let clicks = "(button => [1, 2].map(detail => button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail }))))";
        page.value(&format!("{clicks}(one('[data-move=delay]'))"), Value::Null);
        walk::screen::go_on_until(page, "the end", "one('[data-outcome]') != null");
        assert_eq!(page.value("one('.recap').textContent.match(/your move/g).length", Value::Null), 1);
    });
}

#[test]
fn a_phone_shows_all_databases_in_a_turn() {
    const FITS: &str = "(figure => figure.scrollHeight <= figure.clientHeight + 2)(one('.subject .figure'))";
    visit("picture-turn-phone", PHONE.still(), |page| {
        page.go("#/lesson/unheard-order?step=you-charge&beat=1");
        page.see(".databases");
        page.until("all rows before the answer", FITS, Value::Null);
        page.hurry();
        page.click("[data-answer=key-after-charge]");
        page.see("[data-fix=fell]");
        page.until("all rows after it", FITS, Value::Null);
    });
}
