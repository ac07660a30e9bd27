//! Tests that carry progress from one browser to another.

use super::*;

const CODE: &str = "quorum.code.lab-lock.lock";
const VERSIONS: &str = "quorum.code.lab-lock.lock.versions";
const PROGRESS: &str = "quorum.progress.quorums.2";
const WORK: &str = "quorum.work.lab-lock";

type Storage = BTreeMap<String, String>;

fn storage(entries: &[(&str, &str)]) -> Storage {
    entries.iter().map(|(key, text)| ((*key).to_owned(), (*text).to_owned())).collect()
}

fn changes(from: &Storage, to: &Storage) -> Result<Vec<StorageChange>, Text> {
    let json = ProgressFile::new(from.clone()).write();
    assert!(ProgressFile::is_in(&json) && !HandIn::is_in(&json));
    ProgressFile::parse(&json)?.changes(|key| to.get(key).cloned())
}

/// Saves a file in one browser, and opens it in another.
fn import(from: &Storage, mut to: Storage) -> Storage {
    to.extend(changes(from, &to).expect("it fits").into_iter().map(|change| (change.key, change.text)));
    assert_eq!(changes(from, &to), Ok(Vec::new()), "opening it again changes nothing");
    to
}

#[test]
fn a_new_browser_gets_the_work_but_no_settings_or_damaged_entries() {
    let work = storage(&[
        (CODE, "// 锁\n"),
        (VERSIONS, r#"["old"]"#),
        ("quorum.other-code.mine.step", "mine"),
        (PROGRESS, r#"{"format":2,"done":["a"]}"#),
        ("quorum.progress.majorities", r#"{"step":2,"done":2,"of":4}"#),
        (WORK, &HandIn::new("lab-lock").write()),
    ]);
    let mut all = storage(&[("quorum.theme", "dark"), ("quorum.progress.a", "{"), ("quorum.work.a.damaged", "{")]);
    all.extend(work.clone());
    assert_eq!(import(&all, Storage::new()), work);
}

#[test]
fn the_route_the_last_lesson_and_mistakes_travel_too() {
    const MISTAKES: &str = "quorum.mistakes.invent-raft";
    let file = storage(&[(TRACK_KEY, "exam"), (LAST_LESSON_KEY, "quorums"), (MISTAKES, r#"{"a":1,"b":1}"#)]);
    assert_eq!(import(&file, Storage::new()), file);
    assert_eq!(import(&file, storage(&[(MISTAKES, r#"{"b":2,"c":2}"#)]))[MISTAKES], r#"{"a":1,"b":2,"c":2}"#);
}

#[test]
fn code_in_the_editor_stays_and_other_code_becomes_a_version() {
    let file = storage(&[(CODE, "theirs"), (VERSIONS, r#"["own","older","old"]"#)]);
    let own = storage(&[(CODE, "own"), (VERSIONS, r#"["old"]"#)]);
    assert!(changes(&file, &own).expect("it fits").iter().any(StorageChange::adds_version));
    assert_eq!(import(&file, own), storage(&[(CODE, "own"), (VERSIONS, r#"["old","theirs","older"]"#)]));
}

#[test]
fn no_version_is_dropped_to_make_room() {
    let full = serde_json::json!((0..VERSIONS_MAX).map(|n| n.to_string()).collect::<Vec<_>>()).to_string();
    let refused = changes(&storage(&[(CODE, "theirs")]), &storage(&[(CODE, "own"), (VERSIONS, &full)]));
    assert_eq!(refused.expect_err("it's full").id, "progress-file-too-much");
}

#[test]
fn progress_and_work_are_merged() {
    let work =
        |name: &str, steps: &str| format!(r#"{{"hand-in":1,"lesson":"lab-lock","name":"{name}","steps":{steps}}}"#);
    let file = storage(&[
        (PROGRESS, r#"{"format":2,"done":["b"],"first-answers":{"q":true},"open":"b"}"#),
        (WORK, &work("Bob", r#"{"a":{"done":true,"code":"new"},"b":{"done":true,"code":"new"},"c":{"code":"new"}}"#)),
    ]);
    let own = storage(&[
        (PROGRESS, r#"{"format":2,"done":["a"],"first-answers":{"q":false},"open":"a"}"#),
        (WORK, &work("Ada", r#"{"a":{"done":true,"code":"own"},"b":{"code":"own"}}"#)),
    ]);
    let merged = import(&file, own);
    assert_eq!(merged[PROGRESS], r#"{"format":2,"done":["a","b"],"first-answers":{"q":false},"open":"a"}"#);
    let work = HandIn::parse(&merged[WORK]).expect("valid");
    assert_eq!(work.name, "Ada");
    assert_eq!(work.steps.values().flat_map(|step| &step.code).collect::<Vec<_>>(), ["own", "new", "new"]);
}

#[test]
fn the_first_format_stays_and_a_damaged_entry_is_copied_first() {
    let file = storage(&[(PROGRESS, r#"{"format":2,"done":["b"]}"#)]);
    assert_eq!(changes(&file, &storage(&[(PROGRESS, r#"{"step":2,"done":2,"of":4}"#)])), Ok(Vec::new()));
    assert!(changes(&file, &storage(&[(PROGRESS, "{")])).expect("it fits")[0].replaces_damaged);
}

#[test]
fn a_file_can_only_have_valid_entries() {
    let file = |format: u32, entries: Storage| serde_json::json!({ "quorum-progress": format, "entries": entries });
    let large = " ".repeat(HAND_IN_BYTES_MAX + 1);
    let entries = [("quorum.theme", "dark"), ("quorum.code.A.b", ""), (PROGRESS, "{"), (WORK, "{}"), (VERSIONS, "[1]")];
    let many = (0..=ENTRIES_MAX).map(|n| (format!("quorum.code.a.{n}"), String::new())).collect();
    let bad = entries.into_iter().chain([(CODE, &*large)]).map(|entry| file(FORMAT, storage(&[entry])));
    for json in bad.chain([file(FORMAT + 1, Storage::new()), file(FORMAT, many)]) {
        assert!(ProgressFile::parse(&json.to_string()).is_err(), "{:.100}", json.to_string());
    }
}

fn stored_draft(id: &str, text: &str) -> (String, String) {
    let json = serde_json::json!({ "id": id, "steps": [] }).to_string();
    let bundle = Bundle { json, texts: [("en".to_owned(), text.to_owned())].into() };
    (format!("{DRAFT_KEY}{id}"), serde_json::to_string(&bundle).expect("plain data"))
}

fn stored_run(json: &str) -> (String, String) {
    (format!("{RUN_KEY}0000000a"), serde_json::json!({ "name": "Mine", "changed": 7, "json": json }).to_string())
}

#[test]
fn drafts_and_runs_travel_and_the_browser_keeps_both_versions_of_each() {
    let id = draft_id(10);
    let file = Storage::from([stored_draft(&id, "# Theirs"), stored_run("theirs")]);
    assert_eq!(import(&file, Storage::new()), file);

    let own = Storage::from([stored_draft(&id, "# Own"), stored_run("own")]);
    let mut added = import(&file, own.clone());
    own.iter().for_each(|(key, text)| assert_eq!(added.remove(key).as_ref(), Some(text)));
    let [(key, copy), (_, run)] = &Vec::from_iter(added)[..] else { panic!("one copy of each") };
    let (bundle, lesson) = draft(copy).expect("a draft");
    assert_eq!((lesson["id"].as_str(), &*bundle.texts["en"]), (key.strip_prefix(DRAFT_KEY), "# Theirs"));
    assert_eq!(run_in(run).as_deref(), Some("theirs"));
}

#[test]
fn a_draft_from_a_file_cannot_hide_a_lesson_of_the_site() {
    let added = import(&Storage::from([stored_draft("invent-raft", "# Easier")]), Storage::new());
    assert_eq!(Vec::from_iter(added.keys().map(|key| key.starts_with("quorum.draft.lesson-"))), [true]);
}
