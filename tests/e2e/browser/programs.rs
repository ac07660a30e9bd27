//! A learner writes a server in Python, and watches it in the page: from a file, and live.

use std::{fs, path::PathBuf};

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};

use crate::{
    class::{empty_folder, quorum},
    labs::{wait_for_results, watch_two_holders},
    servers::Server,
};

const SOLUTION: &str = include_str!("../../../crates/labs/processes/languages/python/lock/solution.py");

fn project(name: &str) -> PathBuf {
    let folder = empty_folder(name);
    quorum(&folder, &["node", "new", "lab-lock", "--language", "python", "--out", "."]);
    folder
}

fn follow_first_line(page: &Page, code: &str) {
    page.click(".code-recap summary");
    page.click(".code-recap details [data-action=effect-line]");
    page.until(
        code,
        "one('.workshop .editor').shadowRoot.querySelector('.cm-activeLine')?.textContent.includes(arg)",
        code,
    );
}

#[browser_test(LAPTOP.still())]
fn the_lab_shows_the_api_in_the_chosen_language(page: &Page) {
    let choose = |language: &str| {
        page.see("[data-action=programming-language]");
        page.value("Object.assign(one('[data-action=programming-language]'), { value: arg }).onchange()", language);
    };
    page.go("#/lesson/lab-at-most-once");
    choose("go");
    page.reload();
    page.read(".local-setup", "quorum node new lab-at-most-once --language go");
    page.read(".thought", "s.Disk");
    page.must_be_accessible("the setup for Go");
    choose("");
    page.read(".thought", "this.disk");
    page.click("[data-action=run-tests]");
    follow_first_line(page, "this.reply(");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn a_failing_run_opens_without_its_program(page: &Page) {
    let folder = project("recorded-program");
    quorum(&folder, &["node", "test", "--lesson", "lab-lock", "--", "python3", "server.py"]);
    page.go("#/history");
    page.read("main", "Drop a history");
    page.drop_paths(&[&folder.join("violation.json")]);
    page.read(".listing", "── server.py ──");
    page.click("[data-action=run-code]");
    page.read(".scene, .story", "holds");
    page.show("Code");
    page.read(".workshop .why", "both hold the lock");
    follow_first_line(page, "self.reply(");
    page.must_be_accessible("a recorded program");
    page.click(".code-recap details [data-action=show-event]");
    page.at_event(1);
    page.show("Code");
    page.click("[data-action=rewind]");
    page.at_event(0);
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_served_program_is_tested_again_when_it_changes() {
    let folder = project("live-program");
    let server = Server::built(&folder, &["--", "python3", "server.py"]);
    let save = |code: &str| fs::write(folder.join("server.py"), code).expect("written");
    visit("live-program", LAPTOP.still(), |page| {
        page.go_to(&format!("{}#/lesson/lab-lock", server.address));
        page.read("[data-test=several-clients][data-status=failed]", "both hold the lock");
        watch_two_holders(page);
        save("if if");
        page.read(".workshop .tests", "SyntaxError");
        save(SOLUTION);
        page.see("[data-test=several-clients][data-status=passed]");
        wait_for_results(page);
        page.see("[data-done=true] [data-verdict=right]");
        // Only the new program has a queue, so the stage has called it.
        page.read(".scene", "queue");
        page.must_be_accessible("a live program");
    });
}
