//! The libraries, starters, solutions and planted bugs in `crates/labs/processes/languages`.

use quorum_lab_processes::Language::{self, Go, Python, Rust};
use quorum_lab_processes::{Launch, Live};
use serde_json::{Value, json};

use super::project::{Project, edited, example};
use crate::ours;

const LABS: [&str; 6] = ["at-most-once", "checkout", "lock", "map-reduce", "paxos", "raft"];

/// The `write` steps of a lab.
fn steps(lab: &str) -> Vec<Value> {
    let lesson: Value = ours(&format!("lessons/lab-{lab}/lesson.json")).parse().expect("JSON");
    lesson["steps"].as_array().expect("steps").iter().filter_map(|step| step.get("write").cloned()).collect()
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

fn solves(language: Language, lab: &str) {
    let project = Project::new(language, lab);
    let failure = project.test(&project.read(language.main_file()), text(&steps(lab)[0]["id"]), 1);
    assert!(failure.contains("violation.json") && !failure.contains("stopped"), "{failure}");
    for step in steps(lab) {
        project.test(&example(language, &format!("{lab}/solution")), text(&step["id"]), 0);
    }
    project.write(language.main_file(), example(language, "probe"));
    project.run(&format!("node check -- {}", language.command()), 0);
}

fn has_the_failures_of_javascript(language: Language) {
    let bugs: Vec<Value> = serde_json::from_str(&ours("crates/labs/processes/languages/bugs.json")).expect("JSON");
    assert!(bugs.len() >= 10);
    for bug in &bugs {
        let [lab, step, fails] = ["lab", "step", "fails"].map(|field| text(&bug[field]));
        let plant = |code: String, id: &str| {
            let edits = bug[id].as_array().expect("edits").iter().map(|edit| [text(&edit[0]), text(&edit[1])]);
            edited(&code, &Vec::from_iter(edits))
        };
        let (project, own) =
            (Project::new(language, lab), steps(lab).into_iter().find(|own| own["id"] == step).expect(step));
        project.write("bug.js", plant(ours(&format!("lessons/lab-{lab}/{}", text(&own["solution"]))), "javascript"));
        for printed in [
            project.run(&format!("node test bug.js --lesson lab-{lab} --step {step} --time-limit 3600"), 1),
            project.test(&plant(example(language, &format!("{lab}/solution")), language.id()), step, 1),
        ] {
            assert!(printed.contains(&format!("FAILED   {fails} ")), "{bug}: {printed}");
        }
    }
}

#[test]
fn a_served_program_fails_its_last_failed_test_before_the_earlier_ones_end() {
    let project = Project::new(Python, "lock");
    project.write("server.py", edited(&example(Python, "lock/solution"), &[["op.id > lock", "op.id != lock"]]));
    let live = Live::new(Launch::new(vec!["python3".into(), project.0.path().join("server.py").into()]));
    let ask = |request: Value| {
        let answer = live.answer(request.to_string().as_bytes()).expect("a request");
        assert!(answer["Err"].is_null(), "{answer}");
        answer["Ok"].clone()
    };
    for is_finished in [true, false] {
        let job =
            ask(json!({ "test": { "lesson": ours("lessons/lab-lock/lesson.json"), "step": 0, "attack": false } }));
        let mut reports = std::iter::repeat_with(|| ask(json!({ "report": job })));
        let report = reports.find(|it| it["failure"].is_object() || it["is_finished"] == true).expect("a report");
        assert_eq!((&report["failure"]["test"], &report["is_finished"]), (&json!("late-copies"), &json!(is_finished)));
        ask(json!({ "stop": job }));
    }
}

#[test]
#[ignore = "takes 15 seconds"]
fn python_solves_the_first_lab() {
    solves(Python, LABS[0]);
}

#[test]
#[ignore = "it takes minutes"]
fn python_solves_the_other_labs_and_its_bugs_fail_the_same_tests() {
    LABS[1..].iter().for_each(|lab| solves(Python, lab));
    has_the_failures_of_javascript(Python);
}

#[test]
#[ignore = "it takes minutes"]
fn go_solves_the_labs_and_its_bugs_fail_the_same_tests() {
    LABS.iter().for_each(|lab| solves(Go, lab));
    has_the_failures_of_javascript(Go);
}

#[test]
#[ignore = "it compiles serde"]
fn rust_solves_the_labs_that_have_a_starter() {
    LABS[..2].iter().for_each(|lab| solves(Rust, lab));
}

/// The server has a bug that several late tests find, and no library: it speaks version 1 of the protocol itself.
#[test]
fn any_number_of_threads_finds_the_same_run() {
    let project = Project::new(Python, "at-most-once");
    project.write("plain.py", ours("tests/labs/version-1.py"));
    let printed = [1, 8].map(|n| project.run(&format!("node test --contract kv --threads {n} -- python3 plain.py"), 1));
    assert!(printed[0] == printed[1] && printed[0].contains("FAILED   late-copies "), "{printed:#?}");
}

#[test]
fn a_library_with_wrong_effects_fails_its_check() {
    let project = Project::new(Python, "lock");
    project.write("server.py", edited(&example(Python, "probe"), &[["self.peers", "self.servers"]]));
    assert!(project.run("node check -- python3 server.py", 1).contains("expected {"));
    assert!(project.run("node new lab-lock --language go --out .", 2).contains("already has files"));
}

#[test]
fn a_failure_names_its_lines_and_replays_without_the_program() {
    let project = Project::new(Python, "at-most-once");
    let python = edited(&example(Python, "at-most-once/solution"), &[["op.id > store.last_id.get(client, 0)", "True"]]);
    let script = edited(&ours("lessons/lab-at-most-once/solution.js"), &[["op.id > (lastId[client] ?? 0)", "true"]]);
    project.write("bug.js", &script);
    for (file, code, write, printed) in [
        ("bug.js", &script, "lastId[client] = ", project.run("node test --lesson lab-at-most-once -- bug.js", 1)),
        ("server.py", &python, "self.disk.store = ", project.test(&python, "store", 1)),
    ] {
        let line = |part| 1 + code.lines().position(|line| line.contains(part)).expect(part);
        assert!(printed.contains(&format!("{file}:{}: n1 writes store", line(write))), "{printed}");
        assert!(printed.contains(&format!("{file}:{}: n1 sends", line(".reply("))), "{printed}");
        assert!(printed.lines().any(|line| line.starts_with('>') && line.contains("drop n1>c1 Reply")), "{printed}");
    }
    let printed = project.run("node attack --lesson lab-at-most-once -- python3 server.py", 1);
    assert!(printed.contains("FAILED   search"), "{printed}");
    project.write("server.py", "");
    let digest = printed.split("the digest ").nth(1).expect("a digest");
    let replayed = project.command("replay violation.json").output().expect("it starts").stdout;
    assert!(String::from_utf8_lossy(&replayed).contains(&digest[..16]));
}

#[test]
#[ignore = "it takes ten seconds"]
fn a_disk_that_outgrows_its_limit_in_a_long_run_is_no_failure() {
    let wasteful = [
        ["class Disk:", "class Disk:\n    old: str = ''"],
        ["lock = self.disk.lock", "lock = self.disk.lock; self.disk.old = 'x' * 70_000 * (op.id > 200)"],
    ];
    Project::new(Python, "lock").test(&edited(&example(Python, "lock/solution"), &wasteful), "lock", 0);
}
