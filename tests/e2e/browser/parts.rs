//! A lesson's optional parts: notes, hints, restricted controls, and a property to break. The test lesson is in
//! `tests/fixtures/lessons/try-it`.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use serde_json::{Value, json};

use crate::{
    keyboard::step,
    walk::{
        perform,
        screen::{go_on_until, wait_for_stop},
    },
};

const JSON: &str = include_str!("../../fixtures/lessons/try-it/lesson.json");
const TEXT: &str = include_str!("../../fixtures/lessons/try-it/en.md");

/// Opens the lesson at one of its steps.
fn open_at(page: &Page, step: &str, done: &[&str]) {
    page.host_gives("/try-it/lesson.json", JSON);
    page.host_gives("/try-it/en.md", TEXT);
    let progress = json!({ "format": 2, "done": done, "open": step }).to_string();
    page.store("quorum.progress.try-it", &progress);
    page.go("#/lesson/try-it");
    page.see(&format!("[data-step={step}] .seat"));
}

#[browser_test(LAPTOP.still())]
fn the_narrator_says_each_note_at_its_event(page: &Page) {
    const STANDS: &str = "The ring of n3 ran out, so it stands for election.";
    open_at(page, "notes", &[]);
    assert_eq!(page.text(".thought"), "Press play.");
    step(page, "ArrowRight");
    // Screen readers announce it.
    page.read(".news[aria-live=polite]", STANDS);
    page.see("[data-node=n3].in-the-news");

    step(page, "ArrowRight");
    assert_eq!(page.text(".news"), "This RequestVote asks n1 for its vote.");
    // Stepping back shows the earlier note again.
    step(page, "ArrowLeft");
    assert_eq!(page.text(".news"), STANDS);
    step(page, "ArrowLeft");
    assert!(!page.text(".thought").contains(STANDS));
}

/// Steps through the first step until its hint is offered.
fn earn_hint(page: &Page) {
    open_at(page, "notes", &[]);
    page.value("one('[data-main]').focus()", Value::Null);
    while page.count("[data-node].leader") == 0 {
        assert_eq!(page.count("[data-hint]"), 0, "there is no leader yet");
        assert!(page.clock().event < 30, "a leader is elected");
        step(page, "ArrowRight");
    }
    page.read("[data-hint]", "New hint");
}

/// A hint doesn't take the focus, and only opens on request.
#[browser_test(LAPTOP.still())]
fn a_hint_is_offered_when_its_condition_is_true(page: &Page) {
    earn_hint(page);
    page.read("[aria-live=polite], [role=status]", "hint");
    page.see_no("[data-hint-words]");
    page.focus_on("[data-main]");
    step(page, "ArrowLeft");
    page.click("[data-hint]");
    page.read("[data-hint-words]", "There is a leader.");
}

/// On a phone, nothing covers the stage: the text above it shows the note.
#[browser_test(PHONE.still())]
fn a_phone_shows_notes_above_the_stage(page: &Page) {
    open_at(page, "notes", &[]);
    step(page, "ArrowRight");
    page.read(".thought", "The ring of n3 ran out");
    page.see(".thought");
    page.see("[data-node=n3]");
    let is_above = "one('.thought').getBoundingClientRect().bottom <= one('.scene').getBoundingClientRect().top";
    assert_eq!(page.value(is_above, Value::Null), true);
    page.must_be_accessible("a note on a phone");
}

fn make_moves(page: &Page, labels: &[&str]) {
    for label in labels {
        let event = page.clock().event;
        perform(page, label);
        page.at_event(event + 1);
    }
}

/// Elects two leaders in one term. Also checks the message for going over budget.
#[browser_test(LAPTOP.still())]
fn a_property_is_broken_within_its_budget(page: &Page) {
    open_at(page, "two-leaders", &["notes"]);
    page.read(".aim:not([data-verdict])", "Two leaders of one term.");
    page.read("[data-move=fire]", "2 left");
    page.see("[data-action=retry]:disabled");
    make_moves(page, &["fire n1 election"]);
    page.read("[data-move=fire]", "1 left");
    page.see("[data-action=retry]:enabled");
    make_moves(page, &["deliver n1>n2 RequestVote#1", "deliver n2>n1 Vote#1"]);
    page.click("[data-message='n1>n3 RequestVote#1']");
    page.read("[data-move=deliver]", "2 left");
    // The budget allows one drop, so the second is too many.
    make_moves(page, &["fire n3 election", "drop n3>n1 RequestVote#1", "drop n3>n2 RequestVote#1"]);
    page.see("[data-verdict=wrong]");
    page.read(".news", "You went over budget.");
    page.click("[data-message='n3>n4 RequestVote#1']");
    page.read("[data-move=drop]", "0 left");
    page.must_be_accessible("an overspent budget");
    // Stepping back brings the run within budget again.
    page.back();
    page.see(".aim:not([data-verdict])");
    page.back();
    page.read("[data-move=drop]", "1 left");
    make_moves(page, &["deliver n3>n4 RequestVote#1", "deliver n4>n3 Vote#1"]);
    page.read("[data-verdict=right]", "You broke it with 6 moves!");
    assert!(page.text(".news").starts_with("Two and two are four"), "no better score is known");
    page.see("[data-step=two-leaders][data-done=true] [data-main=leave]");
    page.must_be_accessible("a broken property");
    page.back();
    page.see("[data-step=two-leaders][data-done=true]");
    page.click("[data-action=retry]");
    page.at_event(0);
    page.read("[data-move=fire]", "2 left");
    page.see("[data-go-step=by-hand]:enabled");
    let best = "JSON.parse(localStorage[arg]).best['two-leaders'] === 6";
    page.until("the best score to be kept", best, "quorum.progress.try-it");
}

/// Controls that a step doesn't allow are hidden, in the drawer too.
#[browser_test(LAPTOP.still())]
fn a_step_only_offers_the_controls_it_allows(page: &Page) {
    let moves = || page.value("all('[data-move]').map(move => move.dataset.move)", Value::Null);
    open_at(page, "two-leaders", &["notes"]);
    assert_eq!(moves(), json!(["fire", "fire", "fire", "fire"]));
    page.see("[data-node=n2] [data-move=fire]:enabled");
    page.must_be_accessible("a card with restricted controls");
    page.press("x");
    page.inspect("n2");
    page.see(".acts [data-act='fire n2 election']");
    page.see_no(".acts [data-act='crash n2']");
    page.at_event(0);
    page.node_is("n2", "up");
    make_moves(page, &["fire n1 election"]);
    page.click("[data-message='n1>n2 RequestVote#1']");
    page.see(".letter.in-hand");
    assert_eq!(moves(), json!(["deliver", "drop", "fire", "fire", "fire", "fire"]));
}

#[browser_test(LAPTOP.still())]
fn a_step_switches_to_manual_mode(page: &Page) {
    open_at(page, "by-hand", &["notes", "two-leaders"]);
    page.see(".ask .actions");
    page.see_no("[data-move]");
    page.read("[data-main=start]", "Crash n1");
    go_on_until(page, "the end of the step", "main === 'leave'");
    page.node_is("n1", "down");
    page.see(".screen[data-done=true]");
}

/// Checks every step of the test lesson with axe.
#[test]
#[ignore = "takes over 15 seconds"]
fn every_part_is_accessible() {
    let narrow = Screen { width: 320, height: 640, ..PHONE };
    for (name, screen) in [
        ("parts-light", LAPTOP),
        ("parts-dark", LAPTOP.dark()),
        ("parts-phone", PHONE.dark()),
        ("parts-narrow", narrow),
    ] {
        visit(name, screen.still(), |page| {
            for (step, done) in
                [("notes", &[][..]), ("two-leaders", &["notes"]), ("by-hand", &["notes", "two-leaders"])]
            {
                open_at(page, step, done);
                page.must_be_accessible(&format!("the step {step}"));
                page.go("#/nowhere");
                page.see_no(".screen");
            }
        });
    }
}

/// In an untrusted lesson, HTML and scripts have no effect, and unsafe links become plain text.
#[browser_test(LAPTOP.still())]
fn html_and_unsafe_links_in_a_lesson_have_no_effect(page: &Page) {
    const HOSTILE: &str = "# <img src=x onerror=\"window.owned=1\"> Title\n\
        <script>window.owned=2</script>\n\nSummary [out](javascript:window.owned=3) and [data](data:text/html,<script>parent.owned=4</script>).\n\n\
        ## notes\n### <svg onload=\"window.owned=5\"> Step\n\
        <iframe srcdoc=\"<script>parent.owned=6</script>\"></iframe>\n\n\
        <a href=\"javascript:window.owned=7\" onclick=\"window.owned=8\">raw</a> ![picture](x\" onerror=\"window.owned=9) and\n\
        [a fine link](https://example.org/) and [out](JavaScript:window.owned=10) and [file](file:///etc/passwd) and [up](../x).\n\n\
        ## two-leaders\n### Two\nMore.\n\n## by-hand\n### Three\nMore.\n";
    page.see(".hero");
    page.host_lists("locks", "test-election");
    page.host_gives("/index.json", r#"{"units":[{"id":"locks","lessons":["try-it","test-election"]}]}"#);
    page.host_gives("/try-it/lesson.json", JSON);
    page.host_gives("/try-it/en.md", HOSTILE);
    page.reload();
    page.see("[data-card=try-it] a[title*=Summary]");
    page.go("#/lesson/try-it");
    page.see("[data-step=notes]");
    // The drawer has all thoughts at once.
    wait_for_stop(page);
    page.open_drawer("story");
    page.read(".story-so-far", "a fine link");
    page.see(".story-so-far a[href='https://example.org/']");
    // The unsafe links are plain text. Only the safe one is still a link.
    page.read(".story-so-far", "out");
    let links = page.value("all('.story-so-far a').map(one => one.getAttribute('href'))", Value::Null);
    assert_eq!(links, json!(["https://example.org/"]));
    page.read("[data-notice]", "try-it/en.md, line 4: the link to “javascript:");
    page.value(
        "all(':is(.thought, .story-so-far) *').forEach(one => one.click && !one.closest('a') && one.click())",
        Value::Null,
    );
    assert_eq!(page.value("window.owned ?? null", Value::Null), Value::Null, "a script in the lesson ran");
    assert_eq!(page.count(".screen :is(script, iframe, img, svg[onload])"), 0);
    page.go("#/");
    page.read("[data-card=test-election]", "A test election");
}
