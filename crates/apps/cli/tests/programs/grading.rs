//! Grades for programs, on an instructor's machine and on Gradescope.

use std::{fs::File, os::unix::fs::symlink, process::Command};

use quorum_programs::Language::{self, Go, Python};
use serde_json::{Value, json};

use crate::project::{Project, example};

#[test]
fn programs_only_run_behind_the_flag() {
    let project = Project::new(Python, "lock");
    project.run("node hand-in --lesson lab-lock --name Bob --out class/bob.json", 0);
    project.write("server.py", &example(Python, "lock/solution"));
    project.run("node hand-in --lesson lab-lock --name Ada --out class/ada.json", 0);
    let mut work: Value = project.read("class/ada.json").replace("Ada", "Eve").parse().expect("JSON");
    let files = json!({ "server.py": example(Python, "lock/solution"), "../../outside.py": "" });
    work["steps"]["lock"]["code"] = json!({ "program": { "files": files } }).to_string().into();
    project.write("class/eve.json", &work.to_string());

    let printed = project.run("lesson grade class", 0);
    assert!(printed.contains("ada.json: not graded") && printed.contains("--run-untrusted-programs"), "{printed}");
    let printed = project.run("lesson grade class --run-untrusted-programs", 0);
    for expected in ["Ada, 1 of 1", "Bob, 0 of 1", "both hold the lock", "Eve, 0 of 1", "plain names"] {
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
}

/// Runs the autograder's own script on a folder with source files.
fn is_graded_on_gradescope(language: Language) {
    let project = Project::new(language, "lock");
    // The start of a program for Linux. Packing the real one takes long.
    project.write("small", &format!("\x7fELF{}\x3e\0", "\0".repeat(14)));
    project.run("lesson autograder lab-lock --program small", 0);
    let zip = File::open(project.path("autograder.zip")).expect("it was written");
    zip::ZipArchive::new(zip).and_then(|mut zip| zip.extract(project.path("source"))).expect("a zip");
    assert!(project.read("source/setup.sh").contains("golang-go python3"));
    let program = project.path("source/quorum");
    std::fs::remove_file(&program).and_then(|()| symlink(env!("CARGO_BIN_EXE_quorum"), program)).expect("a link");
    project.write("run_autograder", &project.read("source/run_autograder"));
    project.write("submission_metadata.json", r#"{ "users": [{ "name": "Ada Lovelace" }] }"#);
    for (code, score, words) in
        [(example(language, "lock/solution"), 1.0, ""), ("if if".to_owned(), 0.0, "didn’t start")]
    {
        project.write(&format!("submission/my lab/{}", language.main_file()), &code);
        assert!(Command::new("bash").arg(project.path("run_autograder")).output().expect("it starts").status.success());
        let results: Value = project.read("results/results.json").parse().expect("JSON");
        assert!(results["score"].as_f64() == Some(score) && results.to_string().contains(words), "{results}");
    }
}

#[test]
fn gradescope_tests_python() {
    is_graded_on_gradescope(Python);
}

#[test]
#[ignore = "it builds programs"]
fn gradescope_builds_and_tests_go() {
    is_graded_on_gradescope(Go);
}
