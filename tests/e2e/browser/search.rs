//! Searching for a violation: the dialog, the worker, and viewing the result.

use std::time::Duration;

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

/// Opens the search dialog and selects a variant of the current protocol.
pub fn open_dialog(page: &Page, variant: &str) {
    page.see("[data-main]");
    page.use_menu("find-violation");
    choose(page, "search-variant", variant);
}

/// Opens the dialog in a protocol's sandbox.
fn open_in(page: &Page, protocol: &str, variant: &str) {
    page.open_ready_sandbox(protocol);
    open_dialog(page, variant);
}

/// Sets a field in the dialog.
pub fn choose(page: &Page, name: &str, value: &str) {
    page.choose(&format!("form.search-form [name={name}]"), value);
}

pub fn begin(page: &Page) {
    page.click("[data-action=begin-search]");
    page.see_no("dialog[open]");
    page.see("[data-search]");
    page.focus_on(".search, .search *");
}

/// Begins the search, and waits until it has this outcome.
pub fn finish(page: &Page, outcome: &str) {
    begin(page);
    page.see(&format!("[data-search={outcome}]"));
}

/// Waits until the middle of an element is neither covered nor scrolled out of view.
fn see_uncovered(page: &Page, css: &str) {
    const HIT: &str = "(found => { const box = found?.getBoundingClientRect();
        return box && found.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)); })(one(arg))";
    page.until(&format!("{css} to be in view and uncovered"), HIT, css);
}

/// Reads one of the search's statistics.
fn figure(page: &Page, id: &str) -> u64 {
    let digits = "one(`[data-figure=${arg}] dd`)?.textContent.replace(/[^0-9]/g, '') || '0'";
    page.value(digits, id).as_str().and_then(|text| text.parse().ok()).unwrap_or_default()
}

/// Opens the run that was found, and plays it at full speed.
fn skip_to_violation(page: &Page) {
    page.click("[data-action=show-found]");
    page.see(".screen[data-playing=true]");
    page.full_speed();
    page.see(".screen[data-playing=false]");
}

#[browser_test(LAPTOP.still())]
fn a_violation_is_found_and_stepped_through(page: &Page) {
    open_in(page, "raft", "forgets-vote");
    page.must_be_accessible("the search dialog");
    finish(page, "found");
    page.read(".search .end", "“Election safety” is false: ");
    page.read(".search", "The shortest run that breaks this property has 7 actions.");
    assert!(figure(page, "states") > 1_000, "{} states", figure(page, "states"));
    page.must_be_accessible("the search result");
    page.press("]");
    page.press("]");
    page.click("[data-action=show-found]");
    // It's played from the start, and stops at the violation.
    page.read(".story", "starts an election");
    page.open_drawer("state");
    page.see("[data-property=election-safety][data-status=no]");
    page.see(".screen[data-playing=false]");
    page.at_event(7);
    // It's an ordinary run, so you can step through it.
    page.back();
    page.see("[data-property=election-safety][data-status=yes]");
    page.forward();
    page.see("[data-property=election-safety][data-status=no]");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn the_result_is_in_view_and_the_form_shows_its_variant(page: &Page) {
    open_in(page, "zab", "delivers-proposals");
    page.must_fit("the search dialog");
    finish(page, "found");
    page.must_fit("the search result");
    see_uncovered(page, ".search .end");
    see_uncovered(page, "[data-action=show-found]");
    skip_to_violation(page);
    page.open_drawer("setup");
    page.until("the form to show the variant", "one('form.setup [name=variant]')?.value === arg", "delivers-proposals");
}

#[browser_test(LAPTOP.still())]
fn a_search_without_a_violation_reports_its_size_and_fault_model(page: &Page) {
    open_in(page, "raft", "");
    choose(page, "fires", "1");
    finish(page, "complete");
    // The native search's tests expect the same number.
    page.read(".search .end", "Searched all 4,703 reachable states");
    page.read(".search", "Allowed: one crash and one timeout.");
    page.read(".search", "guaranteed even with lost messages");
    page.click("[data-action=put-away]");
    page.see_no("[data-search]");
}

/// A search of millions of states.
#[browser_test(LAPTOP)]
fn a_long_search_keeps_the_page_responsive_and_can_be_paused_and_canceled(page: &Page) {
    open_in(page, "raft", "");
    choose(page, "fires", "3");
    begin(page);
    page.until("two levels", "Number(one('[data-figure=depth] dd')?.textContent) > 2", Value::Null);
    // Frames continue during the search. If the search blocked the page, it would freeze for many seconds.
    let frame = |_| page.time(|| drop(page.run("requestAnimationFrame(arguments[0])")));
    let worst = (0..60).map(frame).max().unwrap_or_default();
    assert!(worst < Duration::from_secs(3), "a frame took {worst:?}");
    page.click("[data-action=pause-search]");
    page.see("[data-search=paused]");
    // Work that was in progress before the pause can still finish, which takes a while on a busy machine.
    let stable_states = |_| {
        let states = figure(page, "states");
        std::thread::sleep(Duration::from_millis(600));
        (figure(page, "states") == states).then_some(states)
    };
    let paused_states = (0..4).find_map(stable_states).expect("the search is paused");
    page.click("[data-action=pause-search]");
    page.until(
        "the search to resume",
        "Number(one('[data-figure=states] dd')?.textContent.replace(/[^0-9]/g, '')) > arg",
        paused_states,
    );
    page.click("[data-action=cancel-search]");
    page.see_no("[data-search]");
    // A late error from the stopped worker doesn't break the page.
    let stopped = "workers.findLast(worker => worker.url.endsWith('?raft'))";
    page.value(&format!("{stopped}.dispatchEvent(new Event('error'))"), Value::Null);
    page.forward();
}

#[browser_test(LAPTOP.still())]
fn a_search_reports_that_it_reached_its_limit(page: &Page) {
    open_in(page, "raft", "");
    choose(page, "search-states", "100000");
    finish(page, "stopped");
    page.read(".search .end", "Stopped after 100,000 states (state limit reached).");
}

#[browser_test(LAPTOP.still())]
fn a_search_can_start_at_the_cursor(page: &Page) {
    page.open_sandbox();
    page.set_up(3, 0, "forgets-vote");
    // One server is already a candidate, so the search needs one fewer timeout.
    while page.count(".letter.flying") == 0 {
        page.forward();
    }
    let event = page.clock().event;
    open_dialog(page, "forgets-vote");
    choose(page, "fires", "1");
    page.click("form.search-form [value=here]");
    finish(page, "found");
    page.read(".search", "The shortest run that breaks this property has 6 actions.");
    skip_to_violation(page);
    page.at_event(event + 6);
    page.open_drawer("state");
    page.see("[data-property=election-safety][data-status=no]");
}

#[browser_test(LAPTOP.still())]
fn a_worker_that_fails_to_load_shows_an_error_and_the_page_keeps_working(page: &Page) {
    page.open_ready_sandbox("raft");
    page.host_loses(Some("engine-raft.js"));
    page.expect_in_console("engine-raft.js");
    open_dialog(page, "");
    page.click("[data-action=begin-search]");
    page.see("[data-search=failed]");
    page.read(".search [role=alert]", "The search couldn’t be loaded.");
    page.host_loses(None);
    page.forward();
}

#[browser_test(LAPTOP.still())]
fn a_search_uses_the_forms_variant_and_is_cleared_with_its_cluster(page: &Page) {
    page.open_sandbox();
    // Select the variant, but don't run it.
    page.fill("variant", "forgets-vote");
    page.open_drawer("state");
    page.click("[data-action=search]");
    page.until("the chosen variant", "one('[name=search-variant]')?.value === arg", "forgets-vote");
    finish(page, "found");
    skip_to_violation(page);
    // One of the two leaders has stepped down by now, so the message has to say what happened.
    page.read(".narration .reason", "both won the election in term 1");
    page.must_be_accessible("the violation message");
    page.back();
    page.see_no(".narration .reason");
    page.fill("variant", "");
    page.run_cluster();
    page.see_no("[data-search]");
}
