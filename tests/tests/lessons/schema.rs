//! The JSON schema that editors use to complete and validate lessons matches the code.

use std::sync::LazyLock;

use jsonschema::Validator;
use quorum_dispatch::schema::{predicates, schema};
use serde_json::{Value, json};

use super::{assert_current, authoring_guide, blocks, curriculum, file, one_step_lesson, two_leaders, with};

static VALIDATOR: LazyLock<Validator> =
    LazyLock::new(|| jsonschema::validator_for(&schema()).unwrap_or_else(|error| panic!("{error}")));

/// The schema errors in a lesson, one message each.
fn faults(lesson: &str) -> Vec<String> {
    let lesson: Value = serde_json::from_str(lesson).unwrap_or_else(|error| panic!("{error}"));
    VALIDATOR.iter_errors(&lesson).map(|error| format!("{}: {error}", error.instance_path())).collect()
}

/// To regenerate the file, set `UPDATE_GOLDENFILES=1` or run `quorum lesson schema`.
#[test]
fn the_committed_schema_is_current() {
    assert_current("lesson.schema.json", &(serde_json::to_string_pretty(&schema()).expect("it is JSON") + "\n"));
}

#[test]
fn every_lesson_and_every_example_fits_the_schema() {
    for id in curriculum().lessons() {
        assert_eq!(faults(&file(&format!("{id}/lesson.json"))), Vec::<String>::new(), "{id}");
    }
    let guide = authoring_guide();
    let [level, timed, _, step] = blocks(&guide, "```json\n")[..] else { panic!("two lessons, a scenario and a step") };
    assert_eq!([faults(level), faults(timed)].concat(), Vec::<String>::new());
    assert_eq!(faults(&one_step_lesson(serde_json::from_str(step).expect("a step"))), Vec::<String>::new());
}

#[test]
fn the_schema_rejects_what_the_code_rejects() {
    assert_eq!(faults(&one_step_lesson(two_leaders())), Vec::<String>::new());
    for (field, value) in [
        ("untill", json!({"leader": {}})),
        ("controls", json!(["explode"])),
        ("mode", json!("turbo")),
        ("budget", json!({"cats": 1})),
        ("budget", json!({"cuts": -1})),
        ("property", Value::Null),
        ("cluster", json!({"seed": "x"})),
        ("cluster", json!({"severs": 3})),
        ("notes", json!([{"id": "n", "on": "crash n1", "when": {"king": {}}}])),
        ("notes", json!([{"on": "crash n1"}])),
        ("hints", json!([{"id": "h", "when": {"leader": {"tern": 2}}}])),
        ("hints", json!([{"id": "h", "when": {"down": {"node": "x1"}}}])),
        ("start", json!([{"act": 7}])),
    ] {
        let step = with(two_leaders(), field, value.clone());
        assert_ne!(faults(&one_step_lesson(step)), Vec::<String>::new(), "{field}: {value}");
    }
}

/// A predicate's doc comment is the only documentation that authors get.
#[test]
fn every_predicate_and_argument_is_documented() {
    for id in quorum_protocols::IDS {
        let all = predicates(id).expect("the protocol is known");
        assert!(all.iter().any(|predicate| predicate.name == "all"), "{id}");
        for predicate in all {
            assert!(predicate.about.ends_with('.'), "{id}: {}: “{}”", predicate.name, predicate.about);
            assert!(!predicate.about.contains("[`"), "{id}: {}: doc links don't work here", predicate.name);
            for argument in predicate.arguments {
                assert!(argument.about.ends_with('.'), "{id}: {}.{}", predicate.name, argument.name);
            }
        }
    }
    assert_eq!(predicates("paxo"), None);
}

/// The type and the description of a condition's argument.
fn argument_doc(protocol: &str, condition: &str, name: &str) -> [String; 2] {
    let conditions = predicates(protocol).expect("the protocol is known");
    let condition = conditions.into_iter().find(|other| other.name == condition).expect("the protocol has it");
    let argument = condition.arguments.into_iter().find(|other| other.name == name).expect("the condition has it");
    [argument.takes, argument.about]
}

#[test]
fn an_argument_without_a_doc_comment_is_described_by_its_name() {
    assert_eq!(argument_doc("raft", "entry", "node"), ["a node", "The node's ID."]);
    assert_eq!(argument_doc("raft", "entry", "term"), ["a whole number", "The term, or any if left out."]);
    assert_eq!(argument_doc("raft", "value", "value")[1], "The key's value, or `null` if it has none.");
}

#[test]
fn ballots_and_zxids_are_not_called_nodes() {
    assert_eq!(argument_doc("paxos", "chosen", "ballot")[0], "a text");
    assert_eq!(argument_doc("zab", "has", "zxid")[0], "a text");
}

#[test]
fn arguments_describe_their_allowed_values() {
    let all = predicates("raft").expect("the protocol is known");
    let predicate = |name: &str| all.iter().find(|predicate| predicate.name == name).expect("Raft has it");
    let argument = |predicate_name: &str, name: &str| {
        let arguments = &predicate(predicate_name).arguments;
        let argument = arguments.iter().find(|argument| argument.name == name).expect("it has such an argument");
        (argument.takes.clone(), argument.is_required)
    };
    assert_eq!(argument("leader", "node"), ("a node".to_owned(), false));
    assert_eq!(argument("leader", "term-at-least"), ("a whole number".to_owned(), false));
    assert_eq!(argument("role", "role"), ("follower | candidate | leader".to_owned(), true));
    assert_eq!(argument("no-leader", "among"), ("a list, each a node".to_owned(), false));
    assert_eq!(predicate("term-at-least").takes.as_deref(), Some("a whole number"));
    assert_eq!(predicate("not").takes.as_deref(), Some("a predicate"));
    assert_eq!(predicate("all").takes.as_deref(), Some("a list, each a predicate"));
}
