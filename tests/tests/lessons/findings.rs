//! What the lesson check reports for a failing solution, for several problems at once, and for wrong node names.

use quorum_dispatch::{check, check_all};
use quorum_lesson::Lesson;
use serde_json::{Value, json};

use super::{check_error, one_step_lesson, text_problems, two_leaders, with};

#[test]
fn a_solution_that_goes_too_far_is_reported_with_where_to_stop() {
    let mut step = two_leaders();
    let heal = ["n1|n3", "n1|n4", "n2|n3", "n2|n4"].map(|link| json!({"act": format!("heal {link}")}));
    let reach = json!({"reach": {
        "id": "r",
        "until": {"down": {"node": "n1"}},
        "solution": [{"act": "crash n1"}, {"act": "restart n1"}, {"run-for-ms": 5}],
    }});
    assert_eq!(
        check_error(reach),
        "steps[0].reach.until: the condition was true after event 1, “crash n1” at 0.000 s, but is false again at the end of the solution. \
         End the solution after that event"
    );
    // Once a term has had two leaders, the property stays false.
    step["break"]["solution"].as_array_mut().expect("moves").extend(heal);
    assert_eq!(Lesson::parse(&one_step_lesson(step)).and_then(|lesson| check(&lesson)), Ok(()));
}

#[test]
fn each_step_with_its_own_start_is_checked() {
    let step =
        |id: &str, start: Value| with(json!({"watch": {"id": id, "until": {"term-at-least": 0}}}), "start", start);
    let lesson = json!({
        "format": 1, "id": "many", "minutes": 1,
        "scenario": {"protocol": "raft", "servers": 3, "seed": "1"},
        "steps": [step("a", json!([])), step("goes-on", Value::Null), step("c", json!([]))],
    });
    let lesson = Lesson::parse(&lesson.to_string()).unwrap_or_else(|fault| panic!("{fault}"));
    let places: Vec<String> = check_all(&lesson).into_iter().map(|fault| fault.place).collect();
    assert_eq!(places, ["steps[0].watch.until", "steps[2].watch.until"]);
}

#[test]
fn unknown_nodes_in_the_text_are_found() {
    let steps = json!([
        {"watch": {"id": "three", "until": {"leader": {}}}},
        {"watch": {"id": "five", "start": [], "cluster": {"servers": 5, "clients": 1}, "until": {"leader": {}}}},
    ]);
    let lesson = json!({
        "format": 1, "id": "nodes", "minutes": 1,
        "scenario": {"protocol": "raft", "servers": 3, "clients": 0, "seed": "1"}, "steps": steps,
    });
    let lesson = Lesson::parse(&lesson.to_string()).unwrap_or_else(|fault| panic!("{fault}"));
    let text = |three: &str, five: &str| {
        format!(
            "# T\nWith [[n5]].\n\n## three\n### A\nLook at\n{three}.\n\n## five\n### B\n{five}\n\n## end\n### C\n[[c1]]\n"
        )
    };
    assert_eq!(text_problems(&lesson, &text("[[n3]]", "[[n5]] and [[c1]]")), Vec::<String>::new());
    assert_eq!(
        text_problems(&lesson, &text("[[n4]]", "[[n9]] and `[[n9]]`")),
        [
            "line 7: there’s no node n4 in this step. Choose from n1–n3",
            "line 11: there’s no node n9 in this step. Choose from n1–n5 and c1",
        ]
    );
}
