//! The sandbox by hand, the list of runs, and new levels. `tests/tests/lessons/board_runs.rs` tests their rules.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

use crate::{class::empty_folder, sandbox};

pub fn make(page: &Page, label: &str) {
    page.see(".by-hand");
    let at = page.value("+one('.by-hand').dataset.at", "").as_u64().expect("a number");
    page.click(&format!("[data-move^='{label}']:enabled"));
    page.see(&format!(".by-hand[data-at='{}']", at + 1));
}

pub fn switch_rule(page: &Page, rule: &str, option: &str) {
    page.click(&format!("[data-rule={rule}] summary"));
    page.click(&format!("[data-choice={option}]"));
    page.see(&format!("[data-rule={rule}] details:not([open])"));
}

pub fn link(page: &Page, name: &str) -> String {
    page.until("the link", "one(`[name=${arg}]`)?.value", name).as_str().expect("a text").to_owned()
}

#[browser_test(LAPTOP.still())]
fn a_run_is_kept_captioned_and_shared_as_a_story(page: &Page) {
    page.go("#/board/raft");
    make(page, "crash n1");
    page.click("[name=caption]");
    page.type_in("Oslo <b>falls</b>");
    make(page, "timeout n2");
    page.reload();
    page.see(".by-hand[data-at='7'] [data-node=n1].down");

    page.click("[data-action=runs]");
    page.read("[data-kept]", "Raft, three servers");
    page.must_be_accessible("the list of runs");
    page.click("[data-prepared=figure-8] a");
    page.see(".by-hand[data-at='9']");
    page.click("[data-action=play]");
    page.until("the next caption", "one('[name=caption]').value.startsWith(arg)", "(a)");
    page.value("history.back()", Value::Null);
    page.see(".by-hand[data-at='7'] [data-node=n1].down");

    page.click("[name=details]");
    page.read(".lanes", "commitIndex");
    page.must_be_accessible("the sandbox by hand");
    page.click("[data-action=share]");
    page.go_to(&(link(page, "link") + "?embed-run"));
    page.read(".by-hand[data-at='6'] .talk", "Oslo <b>falls</b>");
    page.see_no(".lanes .move");
}

#[browser_test(PHONE.still())]
fn a_run_that_cannot_be_stored_says_so_and_can_be_downloaded_and_opened(page: &Page) {
    const FULL: &str = "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError') }";
    let folder = empty_folder("by-hand-full");
    page.download_into(&folder);
    page.go("#/board/paxos");
    page.see(".by-hand .move");
    page.value(&format!("(() => {{ {FULL} }})()"), Value::Null);
    make(page, "crash n3");
    page.read("[data-notice]", "storage is full or blocked");
    page.must_fit("the sandbox by hand");
    page.click("[data-action=share]");
    page.click("[data-action=save-gif]");
    page.wait_while(".share .line > [role=status]:not(:empty)");
    assert!(page.downloaded_bytes(&folder.join("Paxos-three-acceptors.gif")).starts_with(b"GIF89a"));
    page.click("[data-action=download]");
    let file = page.downloaded(&folder.join("Paxos-three-acceptors.json"));

    page.go("#/history");
    page.drop_text("run.json", &file);
    page.see(".by-hand [data-node=n3].down");
    // The storage works again after a reload, and then a run from a file survives the next one.
    page.reload();
    page.drop_text("run.json", &file);
    page.see(".by-hand [data-node=n3].down");
    page.reload();
    page.see(".by-hand [data-node=n3].down");
    page.drop_text("run.json", &file.replace("\"board-run\":1", "\"board-run\":7"));
    page.read("main [role=alert]", "has format 7");
}

#[browser_test(LAPTOP.still())]
fn a_run_with_the_clock_is_kept_from_its_first_move(page: &Page) {
    page.open_ready_sandbox("raft");
    page.click("[data-node=n2] [data-move=crash]");
    page.until("the run's address", "location.hash.startsWith(arg)", "#/kept/");
    page.reload();
    page.node_is("n2", "down");
    page.use_menu("runs");
    page.click("[data-action=delete-run]");
    page.click("[data-action=restore-run]");
    page.read("[data-kept]", "Open");
}

#[browser_test(LAPTOP.still())]
fn a_run_goes_on_with_the_clock_and_its_captions(page: &Page) {
    page.go("#/board/raft");
    make(page, "crash n1");
    page.click("[name=caption]");
    page.type_in("Oslo falls");
    page.click("[data-action=with-clock]");
    page.see(".sandbox [data-node=n1][data-status=down]");
    assert_eq!(page.value("one('[name=caption]').value", Value::Null), "Oslo falls");

    sandbox::press(page, "[data-node=n2] [data-move=crash]");
    page.click("[name=caption]");
    page.type_in("So does <b>n2</b>");
    page.until("the kept run", "Object.values(localStorage).some(run => run.includes(arg))", "n2</b>");
    page.reload();
    page.click("[data-action=share]");
    page.read(".subtitle", "So does <b>n2</b>");
    let embed = link(page, "link") + "?embed-run";
    page.press("Escape");

    page.open_drawer("rules");
    page.click("details:has([data-variant=forgets-vote]) summary");
    page.must_be_accessible("a rule's variants");
    page.click("[data-variant=forgets-vote]");
    page.read(".cluster-name", "with a bug");
    page.until("the kept bug", "Object.values(localStorage).some(run => run.includes(arg))", "forgets-vote");
    page.reload();
    page.read(".cluster-name", "with a bug");
    page.node_is("n2", "down");
    assert_eq!(page.count(".time-slider i"), 2, "the captions are still there");
    page.open_drawer("timeline");
    let room = "one('.drawer').getBoundingClientRect().left - one('.scene').getBoundingClientRect().right";
    assert!(page.value(room, Value::Null).as_f64() >= Some(0.0), "the drawer covers the board");

    page.go_to(&embed);
    page.read(".own-caption", "Oslo falls");
    page.click("[data-main=play]");
    page.read("[data-playing=false] .own-caption", "So does <b>n2</b>");
}

#[browser_test(LAPTOP.still())]
fn a_run_that_goes_to_the_clock_and_back_is_the_same_run(page: &Page) {
    const SHARED: &str = "[one('.by-hand').dataset.at, one('[name=caption]').value, one('.cluster-name').textContent, one('.lanes').textContent, all('.time-slider i').length].join()";
    page.go("#/board/figure-8");
    page.see(".by-hand [data-node=n1]");
    let before = page.value(SHARED, Value::Null);
    page.click("[data-action=with-clock]");
    page.read(".sandbox [data-node=n1]", "Oslo");
    page.read(".cluster-name", "Figure 8");
    page.reload();
    page.until("all captions", "all('.sandbox .time-slider i').length === 5", Value::Null);
    page.click("[role=switch][aria-checked=true]");
    page.see(".by-hand [data-node=n1]");
    assert_eq!(page.value(SHARED, Value::Null), before);
}
