//! A short run of the fuzz targets on stable Rust. The inputs are the project's own files and the malformed ones, both
//! unchanged and randomly mutated.

use std::{
    panic::{AssertUnwindSafe, catch_unwind},
    path::{Path, PathBuf},
};

use quorum_tests::{
    hostile,
    mutate::{mutate, mutate_code, mutate_link},
};

/// The files under these folders, sorted by path so that a seed gives the same input on every machine.
fn files(folders: &[&str], suffixes: &[&str]) -> Vec<(PathBuf, String)> {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let paths = folders.iter().flat_map(|folder| crate::files_in(&project.join(folder)));
    let mut found = Vec::new();
    for path in paths.filter(|path| suffixes.iter().any(|end| path.to_string_lossy().ends_with(end))) {
        let bytes = std::fs::read(&path).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        found.push((path, String::from_utf8_lossy(&bytes).into_owned()));
    }
    found.sort();
    assert!(!found.is_empty(), "no input files in {folders:?}");
    found
}

fn survives(target: fn(&[u8]), what: &str, text: &str) {
    if catch_unwind(AssertUnwindSafe(|| target(text.as_bytes()))).is_err() {
        let shown: String = text.chars().take(2_000).collect();
        panic!("the engine panicked on {what}:\n{shown}");
    }
}

/// Runs a target on the unchanged files, then on `mutations` mutated ones.
fn fuzz(target: fn(&[u8]), change: fn(&str, u64) -> String, seeds: &[(PathBuf, String)], mutations: u64) {
    for (path, text) in seeds {
        survives(target, &path.display().to_string(), text);
    }
    for seed in 0..mutations {
        let (path, text) = &seeds[seed as usize % seeds.len()];
        survives(target, &format!("{} changed by seed {seed}", path.display()), &change(text, seed));
    }
}

#[test]
#[ignore = "takes several seconds"]
fn mutated_lessons_do_not_panic() {
    let files = files(&["lessons", "tests/malformed/lessons", "tests/malformed/prose"], &[".json", ".md"]);
    fuzz(hostile::lesson, mutate, &files, 3_000);
}

#[test]
fn mutated_recordings_do_not_panic() {
    let files = files(&["tests/fuzz/seeds/recordings", "tests/malformed/recordings"], &[".json"]);
    fuzz(hostile::recording, mutate, &files, 1_500);
}

#[test]
fn mutated_hand_ins_do_not_panic() {
    fuzz(hostile::hand_in, mutate, &files(&["tests/fuzz/seeds/hand-ins"], &[".json"]), 3_000);
}

#[test]
fn mutated_links_do_not_panic() {
    let files = files(&["tests/fuzz/seeds/links", "tests/malformed/links"], &[".txt"]);
    fuzz(hostile::link, mutate_link, &files, 1_500);
}

#[test]
#[ignore = "takes several seconds"]
fn mutated_code_does_not_panic() {
    let files = files(&["tests/labs/right", "lessons/repair-lock", "lessons/repair-paxos"], &[".js"]);
    fuzz(hostile::code, mutate_code, &files, 200);
}

#[test]
fn mutated_histories_and_uploads_do_not_panic() {
    let mut histories = files(&["tests/histories"], &[".json", ".edn", ".txt"]);
    histories.retain(|(_, text)| (1..10_000).contains(&text.len()));
    fuzz(hostile::history, mutate, &histories, 4_000);
    fuzz(hostile::upload, mutate, &files(&["tests/fuzz/seeds/uploads"], &[".txt"]), 500);
}

#[test]
fn most_mutations_change_the_file_and_keep_it_valid_json() {
    let (_, text) = files(&["lessons"], &["lesson.json"]).remove(0);
    let changed: Vec<String> = (0..200).map(|seed| mutate(&text, seed)).collect();
    let different = changed.iter().filter(|changed| **changed != text).count();
    assert!(different > 190, "only {different} of 200 differ from the original");
    let readable = changed.iter().filter(|changed| serde_json::from_str::<serde_json::Value>(changed).is_ok()).count();
    assert!(readable > 120, "only {readable} of 200 are still valid JSON");
    assert_eq!(mutate(&text, 7), mutate(&text, 7));
}
