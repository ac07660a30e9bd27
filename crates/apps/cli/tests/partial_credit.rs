//! An instructor checks and grades a lab that gives partial credit.

use serde_json::{Value, json};

use crate::Folder;

const STARTER: &str = include_str!("../../../../lessons/lab-lock/starter.js");
const SOLUTION: &str = include_str!("../../../../lessons/lab-lock/solution.js");

/// Writes a lab with these weights into the folder, and runs `quorum lesson` there.
fn lesson(folder: &Folder, weights: &Value, args: &str, code: i32) -> String {
    let lab = json!({
        "format": 1, "id": "lab", "minutes": 5,
        "scenario": { "protocol": "node", "servers": 1, "clients": 2, "seed": "1" },
        "steps": [{ "write": {
            "id": "lock", "contract": "lock", "start": [], "starter": "starter.js", "solution": "solution.js",
            "tests": ["one-client", "several-clients", "restart"], "partial-credit": weights,
        } }],
        "files": { "starter.js": [STARTER], "solution.js": [SOLUTION] },
        "text": { "en": ["# Lab", "", "## lock", "### Lock", "Write it."] },
    });
    folder.write("lab.json", lab.to_string());
    folder.run(&format!("lesson {args}"), code)
}

/// Returns what the grader prints, the CSV, and the results for Gradescope.
fn grade(weights: &Value, code: &str) -> (String, String, Value) {
    let folder = Folder::empty();
    let hand_in = json!({ "hand-in": 1, "lesson": "lab", "name": "Ada", "steps": { "lock": { "code": code } } });
    folder.write("ada.json", hand_in.to_string());
    let printed = lesson(&folder, weights, "grade . --lesson lab.json --gradescope", 0);
    (printed, folder.read("grades/grades.csv"), folder.json("grades/results.json"))
}

fn forgetful() -> String {
    SOLUTION.replace("this.disk", "this.memory")
}

#[test]
fn every_output_has_the_share_and_the_failed_tests() {
    let (printed, csv, results) = grade(&json!({}), &forgetful());
    assert!(printed.contains("Ada, 0.66 of 1") && printed.contains("Failed tests: restart."), "{printed}");
    assert!(csv.contains("\"0.66\"") && csv.contains("partly solved (0.66)") && csv.contains("restart"), "{csv}");
    assert_eq!([&results["score"], &results["tests"][0]["score"]], [0.66; 2]);
    assert!(results["tests"][0]["output"].to_string().contains("Failed tests: restart."), "{results}");
}

#[test]
fn the_weights_decide_the_share() {
    for (weights, score) in [
        (json!(null), json!(0)),
        (json!({ "restart": 38 }), json!(0.05)),
        (json!({ "one-client": 0 }), json!(0.5)),
        (json!({ "restart": 0 }), json!(1)),
    ] {
        assert_eq!(grade(&weights, &forgetful()).2["score"], score, "{weights}");
    }
    assert_eq!(grade(&json!({}), SOLUTION).2["score"], json!(1));
}

#[test]
fn code_without_work_earns_nothing() {
    for code in ["", "export default class {", "export default class {}", &format!("{STARTER}// Ada")] {
        let (printed, csv, results) = grade(&json!({}), code);
        assert!(results["score"] == 0 && csv.contains("not solved"), "{code}: {printed}");
    }
}

#[test]
fn the_check_rejects_wrong_weights() {
    let folder = Folder::empty();
    lesson(&folder, &json!({ "restart": 100, "one-client": 0 }), "check lab.json", 0);
    for (weights, expected) in [
        (json!({ "lost-reply": 1 }), "“lost-reply”, which isn’t one of this step’s tests. Choose from one-client"),
        (json!({ "restart": 101 }), "from 0 to 100"),
        (json!({ "restart": -1 }), "a whole number"),
        (json!({ "restart": 0.5 }), "a whole number"),
        (json!({ "several-clients": 0, "restart": 0 }), "a test that the starting code fails"),
        (json!({ "one-client": 0, "several-clients": 0, "restart": 0 }), "a weight above 0"),
    ] {
        let printed = lesson(&folder, &weights, "check lab.json", 1);
        assert!(printed.contains(expected), "{weights}: {printed}");
    }
}
