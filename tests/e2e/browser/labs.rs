//! A learner writes a server in the page, tests it, watches it fail, shares it and hands it in.

use std::fs;

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_lesson::{HandIn, Lesson, student_copy};
use serde_json::{Value, json};

use crate::class::{empty_folder, enter_name, open_as_new_visitor, quorum};

const SOLUTION: &str = include_str!("../../../lessons/lab-lock/solution.js");
const LAB: &str = "lessons/lab-lock/lesson.json";
const REPAIR: &str = "lessons/repair-lock/lesson.json";
const STORED: &str = "quorum.code.lab-lock.lock";
const RUNNING: &str = ".workshop h2[data-status=running]";

fn open_lab(page: &Page) {
    page.go("#/lesson/lab-lock");
    page.show("Code");
    wait_for_code(page, "TODO");
}

#[browser_test(LAPTOP.still())]
fn starting_a_lab_over_keeps_its_code_and_says_so(page: &Page) {
    page.store(STORED, "// my own code");
    page.go("#/lesson/lab-lock");
    page.show("Code");
    wait_for_code(page, "my own code");
    page.use_menu("forget");
    page.read("dialog[open]", "Your code stays");
    page.click("[data-action=start-over]");
    page.see_no("dialog[open]");
    page.show("Code");
    wait_for_code(page, "my own code");
}

/// Makes the host serve the lab with only these tests, and returns it.
fn keep_tests(page: &Page, tests: [&str; 2]) -> Value {
    let mut lab: Value = serde_json::from_str(&page.site_file(LAB)).expect("JSON");
    lab["steps"][0]["write"]["tests"] = json!(tests);
    page.host_gives(LAB, &lab.to_string());
    lab
}

/// Opens the lab with two of its tests, for when it only matters that correct code passes.
fn open_short_lab(page: &Page) {
    keep_tests(page, ["one-client", "several-clients"]);
    open_lab(page);
}

pub fn wait_for_code(page: &Page, code: &str) {
    page.until(code, "one('.workshop .editor')?.shadowRoot.textContent.includes(arg)", code);
}

/// Replaces the code, like pasting does.
pub fn paste(page: &Page, code: &str) {
    const PASTE: &str = "(() => {
        const content = one('.workshop .editor').shadowRoot.querySelector('.cm-content'), clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', arg);
        content.dispatchEvent(new KeyboardEvent('keydown', { key: 'a', ctrlKey: true }));
        content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    })()";
    page.click(".workshop .editor");
    page.value(PASTE, code);
}

fn write(page: &Page, code: &str) {
    paste(page, code);
    page.until("the code to be stored", "localStorage[arg[0]] === arg[1]", json!([STORED, code]));
}

fn test(page: &Page, code: &str, result: &str) {
    write(page, code);
    page.click("[data-action=run-tests]");
    wait_for_results(page);
    page.read(".workshop .results", result);
}

/// Waits until the tests or the attack have ended.
pub fn wait_for_results(page: &Page) {
    page.wait_while(RUNNING);
}

/// Waits until the run has stopped at the violation.
pub fn wait_for_two_holders(page: &Page) {
    let holders =
        "all('[data-playing=false] [data-node^=c]').filter(card => card.textContent.includes('holds the lock'))";
    page.until("two clients with the lock", &format!("{holders}.length === 2"), Value::Null);
}

/// Watches the failed run up to its violation.
pub fn watch_two_holders(page: &Page) {
    page.hurry();
    page.click("[data-action=watch]");
    wait_for_two_holders(page);
}

pub fn choose(page: &Page, action: &str) {
    page.click("[data-action=more]");
    page.click(&format!("[data-action={action}]"));
}

#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn a_lab_goes_from_the_starter_to_the_grade(page: &Page) {
    let (root, hand_ins) = (empty_folder("lab"), empty_folder("lab/hand-ins"));
    open_lab(page);
    page.click("[data-action=run-tests]");
    page.read("[data-test=several-clients][data-status=failed]", "both hold the lock");
    page.click("[data-hint]");
    page.read("[data-hint-words]", "you don’t need a queue");
    page.must_be_accessible("a failed test");
    watch_two_holders(page);
    page.read(".step-view > :not(.workshop)", "both hold the lock");

    test(page, SOLUTION, "All 20 tests passed");
    page.read(".story, [data-notice]", "With your new code, the run on the stage differs");
    page.see("[data-done=true] [data-verdict=right]");
    page.click("[data-action=attack]");
    page.see(RUNNING);
    wait_for_results(page);
    page.read(".workshop h2", "survived the attack");

    page.reload();
    page.read(".workshop h2", "All 20 tests passed");
    choose(page, "reset-code");
    wait_for_code(page, "TODO");
    page.click("[data-action=run-tests]");
    page.see("[data-status=failed] .why");
    page.use_menu("hand-in");
    page.type_into("[name=student]", "Ada");
    let ada = page.download("[data-action=download-hand-in]", &hand_ins.join("lab-lock-Ada.json"));
    fs::write(hand_ins.join("bob.json"), ada.replace("this.disk", "this.memory").replace("Ada", "Bob"))
        .expect("written");

    open_as_new_visitor(page, "#/grade");
    page.drop_paths(&[&hand_ins]);
    page.see("[data-file='lab-lock-Ada.json'] .solved");
    page.read(".grades", "The test “restart” fails");
    page.click("[data-file='bob.json'] .not-solved button");
    page.read("dialog .listing", "this.memory.lock");
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/lab-lock");
    let printed = quorum(&root, &["lesson", "grade", "hand-ins", "--lesson", lesson]);
    assert!(printed.contains("Ada.json: Ada, 1 of 1") && printed.contains("bob.json: Bob, 0 of 1"), "{printed}");
}

#[browser_test(LAPTOP.still())]
fn a_repair_only_counts_if_it_changes_few_lines(page: &Page) {
    let mut lab: Value = serde_json::from_str(&page.site_file(REPAIR)).expect("JSON");
    lab["steps"][0]["write"]["tests"] = json!(["lost-reply", "late-copies", "restart"]);
    page.host_gives(REPAIR, &lab.to_string());
    let lesson = Lesson::parse(&lab.to_string()).expect("it's valid");
    let seed = HandIn { name: "Ada".to_owned(), ..HandIn::new(&lesson.id) }.seed_in(&lesson);
    let bug = lesson.steps[0].planted_bug(Some(seed)).expect("it has bugs");

    page.go("#/lesson/repair-lock");
    page.store("quorum.programming-language", "go");
    enter_name(page, "Ada");
    page.see("[data-main]");
    page.show("Code");
    wait_for_code(page, &bug.with);
    page.see_no("[data-action=programming-language]");
    page.click("[data-action=run-tests]");
    page.see(&format!("[data-test={}][data-status=failed]", bug.fails));

    paste(page, SOLUTION);
    page.click("[data-action=run-tests]");
    page.read(".workshop h2", "the limit for a repair is 3");
    page.see(".screen[data-done=false]");

    let file = bug.file.as_ref().expect("it has a server");
    paste(page, &page.site_file(&format!("lessons/repair-lock/{file}")));
    page.click("[data-action=run-tests]");
    page.see("[data-done=true] [data-verdict=right]");
}

#[browser_test(LAPTOP.still())]
fn a_class_site_says_that_a_repair_is_not_assigned(page: &Page) {
    page.host_gives(REPAIR, &student_copy(&page.site_file(REPAIR)));
    page.go("#/lesson/repair-lock");
    enter_name(page, "Ada");
    page.see("[data-main]");
    page.show("Code");
    page.read(".workshop", "hasn’t assigned this repair task");
}

#[browser_test(LAPTOP.still())]
fn a_hand_in_has_untested_code_and_the_help_that_was_used(page: &Page) {
    let folder = empty_folder("lab-untested");
    open_lab(page);
    page.click("[data-action=run-tests]");
    page.read("[data-hint]", "New hint");
    page.click("[data-hint]");
    choose(page, "show-solution");
    page.click("[data-action=own-code]");
    write(page, SOLUTION);
    page.use_menu("hand-in");
    page.read("[data-work=lock]", "with the code in your editor");
    page.download_into(&folder);
    enter_name(page, "Ada");
    let work = &page.downloaded(&folder.join("lab-lock-Ada.json")).parse::<Value>().expect("JSON")["steps"]["lock"];
    assert_eq!([&work["code"], &work["hint"], &work["solution"]], [&json!(SOLUTION), &json!(true), &json!(true)]);
}

#[browser_test(LAPTOP.still())]
fn exported_progress_brings_back_code_and_keeps_newer_code(page: &Page) {
    let folder = empty_folder("lab-export");
    let file = folder.join("quorum-progress.json");
    open_lab(page);
    write(page, "// exported");
    page.go("#/");
    page.download_into(&folder);
    page.click("[data-action=export-progress]");
    let json = page.downloaded(&file);

    page.value("localStorage.clear()", Value::Null);
    page.drop_text("cut.json", &json[..json.len() - 2]);
    page.read("[data-refused=true]", "Nothing was imported");
    page.pick(".progress-file input", &[&file]);
    page.read("[data-imported]", "added to this browser");
    page.click("[data-imported] button");
    page.go("#/lesson/lab-lock");
    wait_for_code(page, "// exported");

    write(page, "// newer");
    page.drop_paths(&[&file]);
    page.read("[data-imported]", "several versions");
    page.click("[data-imported] button");
    page.go("#/lesson/lab-lock");
    wait_for_code(page, "// newer");
    for code in ["// exported", "// newer"] {
        choose(page, "switch-code");
        wait_for_code(page, code);
    }
}

#[browser_test(LAPTOP.still())]
fn the_grades_page_gives_partial_credit(page: &Page) {
    let code = SOLUTION.replace("this.disk", "this.memory");
    let hand_in = json!({ "hand-in": 1, "lesson": "lab-lock", "name": "Ada", "steps": { "lock": { "code": code } } });
    let mut lab = keep_tests(page, ["several-clients", "restart"]);
    lab["steps"][0]["write"]["partial-credit"] = json!({ "restart": 3 });
    page.host_gives(LAB, &lab.to_string());
    page.go("#/grade");
    page.see(".grades");
    page.drop_text("ada.json", &hand_in.to_string());
    page.read("[data-file='ada.json']", "partly solved (0.25)");
    page.read("[data-file='ada.json']", "Failed tests: restart.");
}

#[browser_test(LAPTOP.still())]
fn the_page_and_the_command_line_find_the_same_run(page: &Page) {
    let (root, code) =
        (empty_folder("lab-digest"), SOLUTION.replace("op.id > (lastId[client] ?? 0)", "op.id !== lastId[client]"));
    fs::write(root.join("lock.js"), &code).expect("written");
    open_lab(page);
    write(page, &code);
    for (button, command) in [("run-tests", "test"), ("attack", "attack")] {
        page.click(&format!("[data-action={button}]"));
        page.see(".workshop h2[data-status=failed]");
        let why = page.text(".workshop .why");
        page.click("[data-action=watch]");
        page.see("[data-playing=true]");
        page.press("End");
        wait_for_two_holders(page);
        let printed = quorum(&root, &["node", command, "lock.js", "--contract", "lock"]);
        assert!(printed.contains(why.trim_end_matches('.')) && printed.contains(&page.digest()), "{printed}");
    }
}

#[browser_test(LAPTOP.still())]
fn the_last_failed_test_runs_early_but_an_earlier_failure_counts(page: &Page) {
    let forgetful = SOLUTION.replace("this.disk", "this.memory");
    open_lab(page);
    test(page, &forgetful, "5 of 20");
    test(page, &forgetful.replace("op.id > (lastId[client] ?? 0)", "op.id !== lastId[client]"), "4 of 20");
    page.see("[data-test=late-copies][data-status=failed] ~ [data-test=restart][data-status=waiting]");
}

#[browser_test(LAPTOP.still())]
fn bad_code_shows_an_error_and_the_page_keeps_working(page: &Page) {
    open_short_lab(page);
    for (statement, message) in [
        ("for (;;) op.id++;", "endless loop"),
        ("const again = () => again() + 1; again();", "endless recursion"),
        ("const all = []; for (;;) all.push('x'.repeat(1e6) + all.length, new Array(1e5).fill(0));", "16 MB"),
        ("throw new Error('<img src=x onerror=alert(1)>');", "<img src=x"),
    ] {
        test(page, &SOLUTION.replace("const isNew", &format!("{statement} const isNew")), message);
        page.forward();
        page.read(".scene", "stopped by an error");
        page.click("[data-action=retry]:enabled");
    }
    page.read(".workshop dl", "request(\"c1\", {\"id\":1,\"kind\":\"acquire\"})");
    page.click("[data-action=go-to-line]");
    let marked =
        "one('.workshop .editor').shadowRoot.querySelector('.cm-activeLine:has(.cm-lintRange-error)')?.textContent";
    assert!(page.until("the marked line", marked, Value::Null).to_string().contains("throw new Error"));
    // This overflows the browser's own stack, which ends the worker.
    test(page, &format!("JSON.parse('['.repeat(1e6));\n{SOLUTION}"), "stopped responding");
    let recursive = format!("const down = n => n && 1 + down(n - 1); down(100);\n{SOLUTION}");
    test(page, &recursive, "All 2 tests passed");
}

#[browser_test(LAPTOP.still())]
fn the_editor_autocompletes_the_api_and_ignores_page_shortcuts(page: &Page) {
    open_short_lab(page);
    write(page, "// Mine\n");
    page.type_in("m; this.setT");
    wait_for_code(page, "Calls timer(name) once");
    page.see_no(".ask .actions, [data-playing=true]");
    page.press("Enter");
    wait_for_code(page, "this.setTimer(name, ms)");
    choose(page, "show-solution");
    wait_for_code(page, "queue[0] holds the lock");
    page.click("[data-action=run-tests]");
    page.read(".workshop h2", "All 2 tests passed");
    page.see("[data-done=false] .aim:not([data-verdict])");
    page.click("[data-action=own-code]");
    wait_for_code(page, "this.setTimer(name, ms)");
}

#[browser_test(PHONE.still())]
fn shared_code_is_shown_before_it_runs_and_does_not_replace_your_own(page: &Page) {
    open_short_lab(page);
    test(page, &format!("// From Ada\n{SOLUTION}"), "All 2 tests passed");
    page.must_be_accessible("the workshop");
    let link = page.link();
    page.value("localStorage.setItem(arg, '// My own')", STORED);
    page.in_new_tab(&link[link.find('#').expect("a route")..]);
    page.read(".listing", "// From Ada");
    page.must_be_accessible("the code from a link");
    assert_eq!(page.value("workers.length", Value::Null), 0, "nothing runs yet");
    page.click("[data-action=run-code]");
    page.show("Code");
    wait_for_code(page, "// From Ada");
    page.click("[data-action=own-code]");
    wait_for_code(page, "// My own");
}

#[browser_test(LAPTOP.still())]
fn a_change_from_another_tab_is_shown_but_not_stored_again(page: &Page) {
    open_lab(page);
    let other_tab = "(() => {
        localStorage.setItem(arg, '// From another tab');
        Storage.prototype.setItem = () => { window.hasStored = true; };
        dispatchEvent(new StorageEvent('storage', { key: arg }));
    })()";
    page.value(other_tab, STORED);
    wait_for_code(page, "// From another tab");
    assert_eq!(page.value("window.hasStored ?? false", Value::Null), false);
}
