//! A protocol family's engine loads on demand, and the page keeps working if the load fails.

use quorum_e2e::{LAPTOP, Page, browser_test};
use serde_json::Value;

/// Starts a cluster with another protocol from the sandbox's form.
fn choose(page: &Page, protocol: &str) {
    page.fill("protocol", protocol);
    page.click("[data-action=run-cluster]");
}

#[browser_test(LAPTOP.still())]
fn an_engine_that_fails_to_load_shows_an_error_and_keeps_the_open_run(page: &Page) {
    page.open_sandbox();
    page.forward();
    let digest = page.digest();
    page.host_loses(Some("engine-paxos_bg.wasmz"));
    page.expect_in_console("engine-paxos_bg.wasmz");
    page.expect_in_console("engine-paxos");
    choose(page, "paxos");
    page.read(".toast", "The engine for this protocol couldn’t be loaded.");
    assert_eq!(page.digest(), digest, "the run is unchanged");
    page.host_loses(None);
    page.close_drawer();
    page.forward();
    choose(page, "two-phase-commit");
    page.see_no(".drawer");
    page.open_drawer("state");
    page.see("[data-property=money-conserved]");
}

/// A trap in a worker reaches the page as the worker's error event.
#[browser_test(LAPTOP.still())]
fn the_run_can_be_saved_after_an_engine_crashes_in_its_worker(page: &Page) {
    let folder = crate::class::empty_folder("engine-broken");
    page.open_sandbox();
    choose(page, "zab");
    page.see_no(".drawer");
    page.open_drawer("state");
    page.see("[data-property=total-order]");
    page.pause();
    page.forward();
    page.click(".acts [data-act='crash n1']");
    page.just_did("crash n1");
    let digest = page.digest();
    page.value("workers.at(-1).dispatchEvent(new ErrorEvent('error'))", Value::Null);
    page.read("dialog#broken[open]", "Something in this page broke");
    let json = page.download("#broken-save", &folder.join("quorum-zab-42.json"));
    let scene = crate::sharing::open_natively(&json);
    assert_eq!(scene.digest, digest, "the saved run is the one that crashed");
}

#[browser_test(LAPTOP)]
fn a_lesson_reuses_the_worker_of_the_one_before(page: &Page) {
    page.go("#/lesson/test-election");
    page.see(".seat");
    page.go("#/lesson/majorities");
    page.see("[data-lesson=majorities]");
    page.see(".seat");
    assert_eq!(page.value("workers.length", Value::Null), 1);
}

#[browser_test(LAPTOP.still())]
fn the_start_page_and_a_lesson_report_a_missing_engine(page: &Page) {
    page.host_loses(Some("engine-board-rpc_bg.wasmz"));
    page.expect_in_console("engine");
    page.read(".live", "couldn’t be loaded");
    page.host_loses(Some("engine-raft_bg.wasmz"));
    page.go("lessons/test-election/");
    page.read(".screen [role=alert]", "couldn’t be loaded");
}
