//! Grades for programs, on an instructor's machine and on Gradescope.

use std::{
    env,
    fs::{self, File},
    os::unix::fs::{PermissionsExt, symlink},
    process::Command,
};

use quorum_lab_processes::Language::{self, Go, Python};
use serde_json::{Value, json};

use super::project::{Project, example};
use crate::assert_says;

#[test]
fn programs_only_run_behind_the_flag() {
    let project = Project::new(Python, "lock");
    project.run("node hand-in --lesson lab-lock --name Bob --out class/bob.json", 0);
    project.write("server.py", example(Python, "lock/solution"));
    project.run("node hand-in --lesson lab-lock --name Ada --out class/ada.json", 0);
    let mut work: Value = project.read("class/ada.json").replace("Ada", "Eve").parse().expect("JSON");
    let files = json!({ "server.py": example(Python, "lock/solution"), "../../outside.py": "" });
    work["steps"]["lock"]["code"] = json!({ "program": { "files": files } }).to_string().into();
    project.write("class/eve.json", work.to_string());

    let printed = project.run("lesson grade class", 2);
    assert!(printed.contains("ada.json: not graded") && printed.contains("--run-untrusted-programs"), "{printed}");
    let printed = project.run("lesson grade class --run-untrusted-programs", 0);
    assert_says(&printed, &["Ada, 1 of 1", "Bob, 0 of 1", "both hold the lock", "Eve, 0 of 1", "plain names"]);
}

/// A class in which Ada has solved the lab in Python.
fn class() -> Project {
    let project = Project::new(Python, "lock");
    project.write("server.py", example(Python, "lock/solution"));
    project.run("node hand-in --lesson lab-lock --name Ada --out class/ada.json", 0);
    project
}

#[test]
#[ignore = "takes several seconds"]
fn a_broken_python_stops_the_grading_unless_another_one_works() {
    let project = class();
    let install = |name: &str, script: &str| {
        project.write(name, format!("#!/bin/sh\n{script}"));
        fs::set_permissions(project.path(name), PermissionsExt::from_mode(0o755)).expect(name);
    };
    let grade = || {
        let path = env::join_paths([project.path("bin")].into_iter().chain(env::split_paths(&env::var_os("PATH")?)));
        project.command("lesson grade class --run-untrusted-programs").env("PATH", path.ok()?).output().ok()
    };
    // If the tests run as root, programs run as another user.
    fs::set_permissions(project.path(""), PermissionsExt::from_mode(0o755)).expect("the folder");
    for name in ["bin/python3", "bin/py", "bin/python"] {
        install(name, "echo 'Python was not found' >&2; exit 9");
    }
    let output = grade().expect("it starts");
    assert!(String::from_utf8_lossy(&output.stderr).contains("Python was not found"), "{output:?}");
    assert!(output.status.code() == Some(2) && !project.path("grades/import.csv").exists());

    install("bin/python", "PATH=${PATH#*:} exec python3 \"$@\"");
    let output = grade().expect("it starts");
    assert!(String::from_utf8_lossy(&output.stdout).contains("Ada, 1 of 1"), "{output:?}");
}

/// The program reports in its error what it has managed, as a cheating student's would.
#[test]
fn a_program_only_reaches_its_own_files() {
    let project = class();
    project.write("solution.txt", "the solution");
    project.write("grades/import.csv", "");
    // Only the confinement may stand in the way, and not the folder's permissions.
    fs::set_permissions(project.path(""), PermissionsExt::from_mode(0o755)).expect("the folder");
    let [solution, classmate, grades] =
        ["solution.txt", "class/ada.json", "grades/import.csv"].map(|name| project.path(name));
    let program = format!(
        r#"import sys
def works(path, mode):
    try: open(path, mode)
    except OSError: return "no"
    return "yes"
sys.exit(" ".join([works("own.txt", "w"), works({grades:?}, "a"), works({solution:?}, "r"), works({classmate:?}, "r")]))"#
    );
    project.write("server.py", &program);
    project.run("node hand-in --lesson lab-lock --name Eve --out class/eve.json", 0);
    let printed = project.run("lesson grade class --run-untrusted-programs", 0);
    assert!(printed.contains("Ada, 1 of 1"), "{printed}");
    let warning = "a program can read the lesson and its classmates’ hand-ins";
    assert!(
        printed.contains(if quorum_lab_processes::can_hide_files() { "yes no no no" } else { warning }),
        "{printed}"
    );
}

#[test]
#[ignore = "takes several seconds"]
fn a_project_with_its_own_hand_in_is_tested_once() {
    let project = class();
    project.write("class/server.py", example(Python, "lock/solution"));
    let grade = || project.run("lesson grade class --gradescope --lesson lab-lock --run-untrusted-programs", 0);
    assert!(!grade().contains("server.py: Student"));
    project.write("class/server.py", example(Python, "lock/starter"));
    assert!(grade().contains("server.py: Student"));
}

/// Runs the autograder's own script on a folder with source files.
fn is_graded_on_gradescope(language: Language) {
    let project = Project::new(language, "lock");
    // The start of a program for Linux. Packing the real one takes long.
    project.write("small", format!("\x7fELF{}\x3e\0", "\0".repeat(14)));
    project.run("lesson autograder lab-lock --program small", 0);
    let zip = File::open(project.path("autograder.zip")).expect("it was written");
    zip::ZipArchive::new(zip).and_then(|mut zip| zip.extract(project.path("source"))).expect("a zip");
    assert!(project.read("source/setup.sh").contains("go-nocgo=1.26 python=3.14"));
    assert!(!project.read("source/lessons/lab-lock/lesson.json").contains("solution"));
    let program = project.path("source/quorum");
    fs::remove_file(&program).and_then(|()| symlink(env!("CARGO_BIN_EXE_quorum"), program)).expect("a link");
    project.write("run_autograder", project.read("source/run_autograder"));
    project.write("submission_metadata.json", r#"{ "users": [{ "name": "Ada Lovelace" }] }"#);
    for (code, score, words) in
        [(example(language, "lock/solution"), 1.0, ""), ("if if".to_owned(), 0.0, "didn’t start")]
    {
        project.write(&format!("submission/my lab/{}", language.main_file()), &code);
        assert!(Command::new("bash").arg(project.path("run_autograder")).output().expect("it starts").status.success());
        let results = project.json("results/results.json");
        assert!(results["score"].as_f64() == Some(score) && results.to_string().contains(words), "{results}");
    }
    for folder in ["source", "results"] {
        assert_eq!(fs::metadata(project.path(folder)).expect(folder).permissions().mode() & 0o077, 0, "{folder}");
    }
}

#[test]
#[ignore = "takes several seconds"]
fn gradescope_tests_python() {
    is_graded_on_gradescope(Python);
}

#[test]
#[ignore = "it builds programs"]
fn gradescope_builds_and_tests_go() {
    is_graded_on_gradescope(Go);
}
