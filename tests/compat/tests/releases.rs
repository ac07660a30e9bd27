//! Today's code opens everything that the frozen releases wrote, with the same results.

use quorum_compat::{Case, Check, Release, differences};
use serde_json::{Value, json};

/// The protocols whose nodes remember more than they did in a release. A digest of their state differs, but all events and
/// verdicts are still compared.
const GROWN_STATES: [&str; 14] = [
    "cache",
    "chubby",
    "etcd",
    "file-system",
    "kafka",
    "load-balancer",
    "map-reduce",
    "multi-paxos",
    "orchestrator",
    "pbft",
    "raft-complete",
    "search",
    "sharding",
    "spanner",
];

/// The frozen runs that contain a corrected mistake, without their endings.
const CORRECTED: [&str; 1] = [
    // The cache crashes, and no web server asks the database.
    "cache-faults",
];

/// Leaves out what a correction has changed.
fn corrected(mut case: Case) -> Option<Case> {
    let (name, pointer) = match &case.check {
        Check::Replay(file) => (file.trim_start_matches("runs/").split('.').next().unwrap_or(file), ""),
        Check::Command { args, .. } if args.len() > 1 && args[0] == "run" => (args[1].as_str(), "/json"),
        _ => return Some(case),
    };
    if GROWN_STATES.contains(&name.trim_end_matches("-faults").trim_end_matches("-requests"))
        && let Some(Value::Object(result)) = case.expected.pointer_mut(pointer)
    {
        result.remove("digest");
    }
    (!CORRECTED.contains(&name)).then_some(case)
}

#[track_caller]
fn assert_unchanged(is_wanted: fn(&Check) -> bool) {
    let (mut count, mut failures) = (0, Vec::new());
    for release in Release::all() {
        for case in Case::all(&release).into_iter().filter(|case| is_wanted(&case.check)).filter_map(corrected) {
            count += 1;
            failures.extend(case.failures(&release));
        }
    }
    assert!(count > 0, "no case of this kind is frozen");
    assert!(failures.is_empty(), "Fix the code, and leave the frozen files as they are:\n{}", failures.join("\n"));
}

#[test]
fn recordings_and_links_replay_the_same() {
    assert_unchanged(|check| matches!(check, Check::Replay(_) | Check::ReplayEvents(_)));
}

/// In this run, version 1 forgets c1's newest answer, and starts the same transfer again when c1 repeats its request.
#[test]
fn a_run_with_a_corrected_mistake_is_reported_to_differ() {
    let output = Release::new("f46fea22").quorum(&["replay", "runs/two-phase-commit-mistake.json"]);
    assert_eq!(output.status.code(), Some(1));
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(report.contains("fire n1 votes"), "the events before the mistake still match: {report}");
}

#[test]
fn commands_keep_their_flags() {
    assert_unchanged(|check| matches!(check, Check::Flags { .. }));
}

#[test]
fn commands_keep_their_exit_codes_and_json() {
    assert_unchanged(|check| matches!(check, Check::Command { .. } | Check::Schema));
}

#[test]
fn stored_and_exported_work_opens_whole() {
    assert_unchanged(|check| matches!(check, Check::Storage(_) | Check::Import { .. } | Check::LessonLink(_)));
}

#[test]
fn hand_ins_get_the_same_grades() {
    assert_unchanged(|check| matches!(check, Check::Grade { .. } | Check::Gradebook { .. }));
}

#[test]
fn a_students_name_picks_the_same_problems() {
    assert_unchanged(|check| matches!(check, Check::Variations { .. }));
}

#[test]
fn puzzles_fixes_and_challenges_play_the_same() {
    assert_unchanged(|check| matches!(check, Check::Play(_) | Check::Challenge(_)));
}

#[test]
fn lessons_can_name_messages_as_before() {
    assert_unchanged(|check| matches!(check, Check::Legend { .. }));
}

#[test]
fn translations_keep_working() {
    assert_unchanged(|check| matches!(check, Check::Catalog(_) | Check::Sentences { .. }));
}

#[test]
fn programs_that_use_the_crates_get_the_same_results() {
    assert_unchanged(|check| matches!(check, Check::Program));
}

#[test]
fn new_keys_are_allowed_but_missing_or_changed_ones_are_not() {
    let frozen = json!({ "a": { "b": 1, "c": [1] } });
    assert_eq!(differences(&frozen, &json!({ "a": { "b": 1, "c": [1], "d": 2 }, "e": 3 })), [""; 0]);
    assert_eq!(
        differences(&frozen, &json!({ "a": { "c": [1, 2] } })),
        ["/a/b is missing", "/a/c was [1], but is [1,2]"]
    );
}
