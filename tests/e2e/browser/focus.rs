//! Keyboard focus, screen reader announcements, and the size of click targets.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::Value;

/// It isn't a puzzle, so it has buttons that go on by one event and that start it again.
const STEP_WITH_MOVES: &str = "#/lesson/test-election?step=no-more-leaders";

/// Focuses an element, steps forward one event, and checks that the element still has the focus.
fn check_focus_survives_an_event(page: &Page, css: &str) {
    page.see(css);
    page.value("one(arg).focus()", css);
    page.focus_on(css);
    let before = page.clock().event;
    // The focused control might use the key itself.
    page.value(
        "document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))",
        Value::Null,
    );
    page.at_event(before + 1);
    let has_focus = page.value("document.activeElement.matches(arg)", css);
    assert_eq!(has_focus, true, "the focus moved from {css} to {}", page.focus());
}

#[browser_test(LAPTOP.still())]
fn the_focus_stays_when_the_scene_changes(page: &Page) {
    page.open_sandbox();
    let check = |all: &[&str]| all.iter().for_each(|css| check_focus_survives_an_event(page, css));
    check(&["[data-main]", "[data-action=back]", "[data-action=step]", "[data-move=split]", "[data-move=crash]"]);
    check(&["[data-node=n1] .tap", "[data-node=n3] .tap", ".brand"]);
    page.open_drawer("timeline");
    check(&["[data-action=forward]", "[data-action=seed]", "[data-action=speed]", "[data-timeline]"]);
    page.open_drawer("state");
    check(&["[data-inspect=n4]", ".acts [data-act='crash n1']", "[data-filter]", ".event[data-event='2']"]);
    // The focus also stays during playback.
    page.value("one('[data-inspect=n4]').focus()", Value::Null);
    page.value("one('[data-main=play]').click()", Value::Null);
    let start = page.clock().event;
    page.until("more events", "one('.screen').dataset.event > arg", start + 10);
    page.focus_on("[data-inspect=n4]");
}

#[browser_test(LAPTOP.still())]
fn the_focus_stays_when_a_lessons_scene_changes(page: &Page) {
    page.go(STEP_WITH_MOVES);
    for css in [
        "[data-hint]",
        "[data-main]",
        "[data-action=back]",
        "[data-node=n1] [data-move=crash]",
        "[data-node=n3] [data-move=crash]",
        "[data-go-step=first-leader]",
        "[data-action=details]",
        ".brand",
    ] {
        check_focus_survives_an_event(page, css);
    }
    page.open_drawer("state");
    for css in ["[data-tab=state]", "[data-inspect=n4]", "[data-filter]"] {
        check_focus_survives_an_event(page, css);
    }
}

/// If using a control removes it, the focus moves to something nearby, not to the top of the page.
#[browser_test(LAPTOP.still())]
fn the_focus_moves_nearby_when_its_element_disappears(page: &Page) {
    let crash_and_restart = || {
        page.click("[data-inspect=n2]");
        page.click(".acts [data-act='crash n2']");
        page.tab_and_enter(".faults [data-act='restart n2']");
        page.node_is("n2", "up");
    };
    page.open_sandbox();
    page.open_drawer("state");
    crash_and_restart();
    page.focus_on(".drawer");

    page.go(STEP_WITH_MOVES);
    page.open_drawer("state");
    let start = page.clock().event;
    crash_and_restart();
    page.focus_on(".drawer");
    page.click("[data-action=close-drawer]");
    page.tab_and_enter("[data-action=retry]");
    page.at_event(start);
    page.focus_on("[data-main]");
}

#[browser_test(LAPTOP.still())]
fn the_live_region_announces_each_event(page: &Page) {
    page.open_sandbox();
    let mut announcement = String::new();
    for _ in 0..6 {
        page.forward();
        page.until(
            "a new announcement",
            "one('[data-live]').textContent !== arg && one('[data-live]').textContent",
            announcement.as_str(),
        );
        announcement = page.text("[data-live]");
    }
}

/// Click targets are at least 24 by 24 pixels, and the most used ones on a phone are 44 by 44. Links inside text are
/// exempt.
#[test]
fn click_targets_are_large_enough() {
    const SMALL: &str = "(() => {
        const [within, least] = arg;
        return all(`${within} :is(button, a, input, select, summary)`)
            .filter(one => one.checkVisibility({ visibilityProperty: true }))
            .filter(one => !one.closest('svg') && !one.matches('p a, .prose a, .node-chip, [type=range], [type=radio]'))
            .map(one => [one, one.getBoundingClientRect()])
            .filter(([, box]) => box.width > 1 && (Math.round(box.width) < least || Math.round(box.height) < least))
            .map(([one, box]) => `${one.outerHTML.slice(0, 90)} is ${Math.round(box.width)} by ${Math.round(box.height)}`);
    })()";
    let mut small = Vec::new();
    for (name, screen) in [("targets-laptop", LAPTOP), ("targets-phone", PHONE)] {
        visit(name, screen.still(), |page| {
            let mut check_sizes = |what: &str, within: &str, min_size: u32| {
                page.see(within);
                let found = page.value(SMALL, serde_json::json!([within, min_size]));
                small
                    .extend(found.as_array().expect("a list").iter().map(|target| format!("{name}, {what}: {target}")));
            };
            page.see(".units a");
            check_sizes("the start page", "main", 24);
            page.go(STEP_WITH_MOVES);
            page.see(".seat");
            check_sizes("a lesson", ".screen", 24);
            if screen.width < 600 {
                check_sizes("a lesson's buttons", ":is(.way-on, .move-bar)", 44);
                page.click("[data-action=lesson-menu]");
                check_sizes("a lesson's steps", "#screen-menu nav", 44);
                page.press("Escape");
            }
            page.go_to_step("first-leader");
            page.see("[data-step=first-leader]");
            page.open_drawer("state");
            page.see("#state-title");
            check_sizes("its drawer", ".drawer", 24);
            page.open_sandbox();
            page.select_card("n1");
            check_sizes("the sandbox", ".sandbox", 24);
            if screen.width < 600 {
                check_sizes("the sandbox's buttons", ":is(.way-on, .move-bar)", 44);
            }
            for tab in ["setup", "state", "timeline"] {
                page.open_drawer(tab);
                check_sizes(&format!("the sandbox's {tab}"), ".drawer", 24);
            }
        });
    }
    assert!(small.is_empty(), "too small:\n{}", small.join("\n"));
}
