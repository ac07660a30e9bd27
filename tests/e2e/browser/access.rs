//! Checks every screen with axe, at both sizes and in both themes.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test};

use crate::{
    keyboard::step,
    walk::screen::{answer, leave_step, prepare},
};

#[browser_test(PHONE.dark().still())]
fn the_dark_theme_is_accessible_on_a_phone(page: &Page) {
    check_all_screens(page);
}

#[browser_test(LAPTOP.still(), LAPTOP.dark().still(), PHONE.still())]
#[ignore = "takes over 15 seconds"]
fn the_other_themes_and_sizes_are_accessible(page: &Page) {
    check_all_screens(page);
}

fn check_all_screens(page: &Page) {
    page.see(".units");
    page.see(".live [data-node=n1]");
    page.must_be_accessible("the start page");

    page.open_step("test-election", "first-leader");
    page.must_be_accessible("a lesson's text");
    while page.count(".letter") == 0 {
        step(page, "ArrowRight");
    }
    page.must_be_accessible("a lesson's stage");
    check_question(page);
    page.click("[data-action=lesson-menu]");
    page.see("#screen-menu");
    page.must_be_accessible("a lesson's menu");
    page.press("Escape");

    page.open_sandbox();
    page.must_be_accessible("the sandbox");
    page.select_card("n2");
    page.must_be_accessible("a card's moves");
    page.click(".narration [data-act='crash n2']");
    page.node_is("n2", "down");
    page.open_drawer("timeline");
    page.click("[data-action=seed]");
    page.see(".popover");
    page.must_be_accessible("the seed's panel");
    page.press("Escape");
    page.press("?");
    page.see("dialog[open]");
    page.must_be_accessible("the list of shortcuts");
    page.press("Escape");
    page.open_drawer("state");
    page.must_be_accessible("the inspector");
}

/// Answers a question incorrectly, and checks the verdict and explanation.
fn check_question(page: &Page) {
    prepare(page);
    leave_step(page);
    answer(page, "timers");
    page.see("[data-verdict=wrong]");
    page.must_be_accessible("a question with its verdict");
}

/// More widths: a narrow phone, a tablet in both orientations, small laptops and a wide screen.
#[browser_test(LAPTOP.still())]
fn every_page_fits_every_width(page: &Page) {
    for place in ["#/", "#/lesson/test-logs", "#/lesson/majorities", "#/sandbox"] {
        page.go(place);
        page.see("[data-action=theme], .seat");
        for (width, height) in [(360, 640), (768, 1024), (1024, 768), (1120, 700), (1280, 800), (1920, 1080)] {
            page.look_on(Screen { width, height, ..LAPTOP.still() });
            page.must_fit(&format!("{place} at {width} pixels"));
        }
    }
}
