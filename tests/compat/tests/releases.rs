//! Today's code opens everything that the frozen releases wrote, with the same results.

use quorum_compat::{Case, Check, Release, differences};
use serde_json::{Value, json};

/// Today's digest for each frozen run whose nodes remember more than they did in its release. The keys are those of [`run_name`].
const NEW_DIGESTS: &str = include_str!("../new-digests.json");

/// The frozen runs that contain a corrected mistake.
const CORRECTED: [&str; 1] = [
    // The cache crashes, and no web server asks the database.
    "7aadd8ec cache-faults",
];

/// The release and the run that a case replays, such as `7aadd8ec cache-faults`. Also says where its result has the digest.
fn run_name(release: &Release, check: &Check) -> Option<(String, &'static str)> {
    match check {
        Check::Replay(file) => {
            let name = file.trim_start_matches("runs/").split('.').next()?;
            Some((format!("{} {name}", release.commit), "/digest"))
        }
        Check::Command { args, .. } if args[0] == "run" => {
            Some((format!("{} run {}", release.commit, args[1]), "/json/digest"))
        }
        _ => None,
    }
}

/// Applies the corrections to a case. `None` if nothing of it is left.
fn corrected(release: &Release, mut case: Case) -> Option<Case> {
    if let Some((name, pointer)) = run_name(release, &case.check) {
        if CORRECTED.contains(&name.as_str()) {
            return None;
        }
        if let Some(digest) = NEW_DIGESTS.parse::<Value>().expect("JSON").get(&name) {
            let frozen = case.expected.pointer_mut(pointer).expect("a run has a digest");
            assert_ne!(frozen, digest, "{name} needs no new digest");
            *frozen = digest.clone();
        }
    }
    remove_page_facts(&mut case.expected);
    Some(case)
}

/// These say that the page reads a key or a parameter. `tests/e2e/browser/released.rs` checks that in the page itself.
fn remove_page_facts(expected: &mut Value) {
    if let Value::Object(fields) = expected {
        fields.retain(|key, _| key != "page-has-key" && key != "page-reads");
        fields.values_mut().for_each(remove_page_facts);
    }
}

#[track_caller]
fn assert_unchanged(is_wanted: fn(&Check) -> bool) {
    let (mut count, mut failures) = (0, Vec::new());
    for release in Release::all() {
        let can_run =
            |check: &Check| cfg!(feature = "jobs") || !matches!(check, Check::Program) || release.commit != "7aadd8ec";
        let cases = Case::all(&release).into_iter().filter(|case| is_wanted(&case.check) && can_run(&case.check));
        for case in cases.filter_map(|case| corrected(&release, case)) {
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

/// If this fails, restore the lesson's released folder as an earlier edition. `lessons/README.md` says how.
#[test]
fn released_editions_of_lessons_keep_their_steps() {
    assert_unchanged(|check| matches!(check, Check::Edition { .. }));
}

#[test]
fn lessons_can_name_messages_as_before() {
    assert_unchanged(|check| matches!(check, Check::Legend { .. }));
}

#[test]
fn translations_keep_working() {
    assert_unchanged(|check| matches!(check, Check::Catalog(_) | Check::Sentences { .. }));
}

/// The program of 7aadd8ec only runs with the feature `jobs`, which `cargo xtask test --full` turns on.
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
