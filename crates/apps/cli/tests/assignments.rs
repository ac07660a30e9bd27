//! An instructor assigns a lesson on the command line, and grades it.

use std::fs;

use serde_json::json;

use crate::{Folder, ROOT, assert_says};

/// Returns the assignment's ID, and what the command has printed.
fn assign(folder: &Folder, args: &str) -> (String, String) {
    let printed = folder.run(&format!("lesson assign {args}"), 0);
    let id = printed.split("--key ./").nth(1).and_then(|rest| rest.split_once("-key.json")).expect("a key").0;
    (id.to_owned(), printed)
}

fn hand_in(id: &str, student: &str, steps: &serde_json::Value) -> String {
    json!({ "hand-in": 3, "lesson": id, "name": "Ada", "student": student, "receipt": {}, "steps": steps }).to_string()
}

#[test]
fn only_the_key_grades_and_the_draft_can_change() {
    let folder = Folder::empty();
    folder.run("lesson new mine", 0);
    let (id, printed) = assign(&folder, "mine --url https://example.org/lab/");
    assert_says(&printed, &["Points in all", "https://example.org/lab/#/open/1", &format!("{id}-for-students.json")]);
    assert_ne!(assign(&folder, "mine").0, id, "each assignment has its own ID");
    folder.write("in/ada.json", hand_in(&id, "s1", &json!({})));
    let grade = |args: &str, code| folder.run(format!("lesson grade in {args}").trim(), code);
    assert_says(&grade("--key mine", 2), &["with its own key"]);
    fs::remove_dir_all(folder.path("mine")).expect("removed");
    assert_says(&grade(&format!("--key {id}-key.json"), 0), &["Ada, 0 of"]);
    assert_says(&grade("", 2), &[&format!("{id}-key.json. Name it with --key")]);

    folder.write("edited.json", folder.read(&format!("{id}-key.json")).replace("hints\":false", "hints\":true"));
    assert_says(&grade("--key edited.json", 2), &["was changed"]);
    let theirs = format!("{id}-for-students.json");
    assert!(!folder.read(&theirs).contains("allow-hints"), "a text editor can't change its terms");
    for command in ["grade in --key", "pack", "check", "stats", "autograder"] {
        assert_says(&folder.run(&format!("lesson {command} {theirs}"), 2), &["file for students"]);
    }
    assert_says(&folder.run(&format!("lesson assign {theirs}"), 2), &["isn’t the original"]);
}

#[test]
fn a_published_solution_earns_nothing_and_gradescope_checks_the_id() {
    let folder = Folder::empty();
    let (id, _) = assign(&folder, &format!("{ROOT}/lessons/lab-lock --count-all"));
    folder.write("starter.js", crate::ours("lessons/lab-lock/starter.js"));
    folder.run(&format!("node test starter.js --lesson {id}-for-students.json"), 1);
    let users = json!({ "users": [{ "name": "Ada", "email": "ada@example.edu", "sid": 17 }] });
    folder.write("submission_metadata.json", users.to_string());
    for (student, server, expected) in [
        ("017", "lab-lock/solution.js", "published with the lab"),
        ("ADA@example.edu", "repair-lock/tickets.js", "published with the lab"),
    ] {
        let steps = json!({ "lock": { "code": crate::ours(&format!("lessons/{server}")) } });
        folder.write("submission/a.json", hand_in(&id, student, &steps));
        folder.run(&format!("lesson grade submission --gradescope --key {id}-key.json"), 0);
        assert_says(&folder.read("grades/results.json"), &[expected, "\"score\": 0"]);
    }
    // Only an ID that picks a student's problems has to be right.
    let (id, _) = assign(&folder, &format!("{ROOT}/lessons/problems-time"));
    for (student, expected) in [("017", "\"output\": \"Ada"), ("18", "knows you as ada@example.edu and 17")] {
        folder.write("submission/a.json", hand_in(&id, student, &json!({})));
        folder.run(&format!("lesson grade submission --gradescope --key {id}-key.json"), 0);
        assert_says(&folder.read("grades/results.json"), &[expected]);
    }
}

#[test]
fn work_for_a_lesson_keeps_its_grade_and_the_grader_says_that_its_answers_were_public() {
    let folder = Folder::empty();
    folder.write("a.json", json!({ "hand-in": 2, "lesson": "quorums", "name": "A", "steps": {} }).to_string());
    assert_says(&folder.run("lesson grade a.json", 0), &["A, 0 of", "its answers were public"]);
}
