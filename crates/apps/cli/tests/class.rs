//! Grades the classes in `tests/class`, with and without a roster.

use crate::{Folder, assert_says};

const INPUTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/class");

#[track_caller]
fn quorum(args: &[&str], code: i32) -> String {
    crate::quorum(INPUTS, args.iter().copied(), code)
}

/// Returns what the grader prints, and a file that it writes, without quotes.
#[track_caller]
fn grade(args: &[&str], file: &str) -> (String, String) {
    let out = Folder::empty();
    let printed =
        quorum(&[&["lesson", "grade", "--lesson", "order-twice", "--out", &out.arg("grades")], args].concat(), 0);
    (printed, out.read(&format!("grades/{file}")).replace(['"', '\r'], ""))
}

fn rows(import: &str) -> Vec<&str> {
    import.lines().skip(1).collect()
}

#[test]
fn a_classmates_file_earns_nothing() {
    let (printed, import) = grade(&["canvas-classmates-file.zip"], "import.csv");
    assert_says(&printed, &["“Student A”, but it was uploaded by estudent", "points yourself: 2.", "Canvas will ask"]);
    assert_eq!(rows(&import), ["'=Student D,104,1004,1004,,1"]);
}

#[test]
fn canvas_gets_its_assignment_and_scaled_points() {
    let args = ["canvas-classmates-file.zip", "--roster", "canvas.csv", "--assignment", "quiz"];
    let (printed, import) = grade(&args[..3], "import.csv");
    assert_eq!(import, "Student,ID,SIS User ID,SIS Login ID,Section,Order twice (71)\n'=D, Student,104,,,,3.75\n");
    assert_says(&printed, &["uploaded by E, Student", "No submission was matched to A, Student."]);
    assert!(grade(&args, "import.csv").1.ends_with("Quiz 1 (70)\n'=D, Student,104,,,,2.50\n"));
    let refused = quorum(&[&["lesson", "grade"], &args[..4], &["exam"]].concat(), 2);
    assert_says(&refused, &["Choose from Quiz 1 (70) and Order twice (71)."]);
}

#[test]
fn moodle_only_gets_ids_of_one_kind_that_one_student_has() {
    let (printed, import) = grade(&["moodle.zip"], "import.csv");
    assert_eq!(rows(&import), ["'=Student D,,1004,1004,,1", "Student A,,1001,1001,,2", "Student F,,1006,1006,,1"]);
    assert_says(&printed, &["Bé.json: The student entered no ID", "“c@example.edu” isn’t the kind", "by Student E"]);
    let (printed, import) = grade(&["moodle-mistyped-id.zip"], "import.csv");
    assert_eq!((rows(&import).len(), printed.matches("the same ID, “1001”").count()), (0, 2), "{printed}");
}

#[test]
fn with_a_roster_the_uploader_counts_instead_of_the_typed_id() {
    let (printed, import) = grade(&["moodle.zip", "--roster", "moodle.csv"], "import.csv");
    let ids: Vec<_> = rows(&import).iter().filter_map(|row| row.split(',').nth(2)?.split('@').next()).collect();
    assert_eq!(ids, ["d", "a", "f", "b", "c"], "{printed}");
    assert_says(
        &printed,
        &["calls “Email address”", "Student-G.json: This file has no grade", "matched to Student H."],
    );
    let (_, import) = grade(&["moodle-mistyped-id.zip", "--roster", "moodle.csv"], "import.csv");
    assert_says(&import, &["Student D,,d@example.edu,d@example.edu,,1", "Student A,,a@example.edu,a@example.edu,,2"]);
}

#[test]
fn gradescope_accepts_a_name_in_another_script_with_the_uploaders_id() {
    assert_says(&grade(&["chinese-name/submission", "--gradescope"], "results.json").1, &["output: 学生丙"]);
    let folder = Folder::empty();
    folder.write("submission/c.json", crate::ours("tests/class/chinese-name/submission/c.json"));
    for (name, email) in [("Xuesheng Ding", "d@example.edu"), ("学生丁", "c@example.edu")] {
        let metadata = serde_json::json!({ "users": [{ "name": name, "email": email, "sid": null }] });
        folder.write("submission_metadata.json", metadata.to_string());
        assert_says(
            &grade(&[&folder.arg("submission"), "--gradescope"], "results.json").1,
            &["but it was uploaded by"],
        );
    }
}

#[test]
fn a_second_field_in_a_move_is_named() {
    assert_says(&quorum(&["lesson", "check", "two-keys-in-a-move.json"], 1), &["line 46", "it also has “note”"]);
}
