//! Tests `quorum linearizable` from the outside, with well-known histories and with invalid files.

use serde_json::{Value, json};

use crate::{assert_says, nothing_checked::judge};

fn output_of(args: &[&str], code: i32) -> String {
    crate::quorum("", [&["linearizable"], args].concat(), code)
}

fn example(name: &str) -> String {
    format!("tests/histories/{name}.json")
}

fn result_of(name: &str, code: i32) -> Value {
    serde_json::from_str(&output_of(&[&example(name), "--json"], code)).expect("JSON")
}

#[test]
fn a_stale_read_is_reported_with_the_longest_valid_order() {
    let output = output_of(&[&example("stale-read")], 1);
    assert!(output.starts_with("not linearizable"), "{output}");
    let (_, breaks) = output.split_once("operation returns:\n").expect("the output names the offending operation");
    assert!(breaks.starts_with("  operations[2]  b  read → \"1\"  (4 to 5)\n"), "{output}");
    assert_says(&output, &["the longest valid order, 2 operations:\n  operations[0]  a  write \"1\"  (0 to 1)\n"]);
    assert!(output.ends_with("none of them fits:\n  operations[2]  b  read → \"1\"  (4 to 5)\n"), "{output}");
    assert_eq!(
        result_of("stale-read", 1),
        json!({ "verdict": "not-linearizable", "model": "register", "operations": 3, "parts": [
            { "part": "", "found": "misfit", "breaks": 2, "longest": [0, 1], "stuck": [2] } ] })
    );
}

#[test]
fn a_lost_update_is_found_on_its_key_and_the_other_key_is_linearizable() {
    let parts = &result_of("lost-update", 1)["parts"];
    assert_eq!(parts[0]["part"], "x");
    assert_eq!((&parts[0]["found"], &parts[0]["breaks"]), (&json!("misfit"), &json!(3)));
    assert_eq!(parts[1], json!({ "part": "y", "found": "order", "order": [2] }));
}

#[test]
fn a_split_brain_breaks_where_the_second_value_is_read() {
    let parts = &result_of("split-brain", 1)["parts"];
    // c has read the value that was written last, so d can't read the other one afterwards.
    assert_eq!((&parts[0]["breaks"], &parts[0]["stuck"]), (&json!(3), &json!([3])));
}

#[test]
fn an_operation_that_never_returned_is_placed_where_others_need_it() {
    let open = result_of("open-operation", 0);
    assert_eq!(open["verdict"], "linearizable");
    assert_eq!(open["parts"], json!([{ "part": "x", "found": "order", "order": [1, 0, 3] }]));
    let output = output_of(&[&example("open-operation")], 0);
    assert!(
        output.starts_with("linearizable: one machine could have executed all 4 operations\n\nx: in this order:"),
        "{output}"
    );
    assert!(output.contains("operations[0]  a  write \"2\" if it is \"1\"  (0, never returned)"), "{output}");
}

#[test]
fn a_lock_and_a_counter_have_models_too() {
    assert_eq!(result_of("two-holders", 1)["parts"][0]["breaks"], 2);
    assert_eq!(result_of("lost-count", 1)["parts"][0]["breaks"], 2);
}

#[test]
fn a_search_that_is_stopped_exits_with_3() {
    assert!(output_of(&[&example("stale-read"), "--steps", "1"], 3).contains("undecided after 1 steps"));
}

fn operation(fields: &str) -> String {
    format!(r#"{{ "operations": [{{ "client": "a", "call": 1, {fields} }}] }}"#)
}

#[test]
fn the_model_is_named_in_the_file_or_in_the_command() {
    let history = operation(r#""return": 2, "op": "read", "result": null"#);
    assert!(judge("linearizable", &history, 2).contains("model: is missing. Add \"model\""));
    judge("linearizable --model register", &history, 0);
    assert!(output_of(&[&example("stale-read"), "--model", "lock"], 2).contains("the file says \"register\""));
    assert!(output_of(&["--help"], 0).contains("A client does one\nthing at a time"));
}

#[test]
fn errors_say_where_the_problem_is_and_how_to_fix_it() {
    for (model, fields, expected) in [
        ("kv", r#""op": "get""#, "operations[0]: has no \"key\". Add it"),
        ("kv", r#""op": "fetch", "key": "x""#, "this model has no \"op\" \"fetch\". Use get, put"),
        ("kv", r#""op": "get", "key": "x", "return": 2"#, "needs a \"result\": the value as text, or null"),
        ("kv", r#""op": "get", "key": "x", "result": "1""#, "has a \"result\" but no \"return\""),
        (
            "kv",
            r#""op": "put", "key": "x", "value": "1", "return": 2, "result": "1""#,
            "\"result\" isn’t used by a put",
        ),
        ("kv", r#""op": "cas", "key": "x", "value": "1""#, "has no \"old\". Add"),
        ("kv", r#""op": "get", "key": "x", "return": 0, "result": null"#, "operations[0]: returns before it’s called"),
        ("kv", r#""op": "get", "key": "x", "cal": 0"#, "unknown field `cal`"),
        ("register", r#""op": "read", "key": "x""#, "\"key\" isn’t used by a read"),
        ("counter", r#""op": "add", "value": "1""#, "isn’t a 64-bit whole number"),
        ("counter", r#""op": "add", "value": 9223372036854775808"#, "isn’t a 64-bit whole number"),
        ("lock", r#""op": "acquire", "return": 2"#, "needs a \"result\" (true or false)"),
    ] {
        let output = judge(&format!("linearizable --model {model}"), &operation(fields), 2);
        assert!(output.contains(expected) && output.contains("history: "), "{fields}: {output}");
    }
    let long = "k".repeat(201);
    for (content, expected) in [
        ("[", "line 1, column 2: the file ends too early"),
        ("{ \"operations\": 7 }", "expected a list, […]"),
        (&operation(&format!(r#""op": "delete", "key": "{long}""#)), "\"key\" is 201 bytes long, and the limit is 200"),
    ] {
        let output = judge("linearizable --model kv", content, 2);
        assert!(output.contains(expected), "{content}: {output}");
    }
    let two = r#"{ "operations": [{ "client": "a", "call": 1, "return": 5, "op": "delete", "key": "x" },
        { "client": "a", "call": 2, "op": "delete", "key": "x" }] }"#;
    let output = judge("linearizable --model kv", two, 2);
    assert_says(&output, &["operations[1]: is called before operations[0] of the same client has returned"]);
    assert!(output_of(&["no-such-file.json"], 2).contains("can’t be read"));
}
