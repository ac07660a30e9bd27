//! The lessons that the quick tier walks: the first of each protocol, and those that differ from the last release.
//!
//! `released-lessons.txt` has a digest of each lesson in that release, so this needs no history from Git.

use std::{collections::BTreeSet, env, fs, path::Path};

use quorum_kernel::{Family, Program, digest};
use quorum_lesson_core::{Curriculum, Lesson};
use quorum_protocols::families::All;

const LESSONS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons");
const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/released-lessons.txt");

/// What decides whether a lesson is selected.
struct Candidate {
    id: String,
    protocol: String,
    /// Its line in the list of released lessons, if it were released now.
    line: String,
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

/// The lessons in a folder, in the order of its index.
fn candidates(lessons: &Path) -> Vec<Candidate> {
    let curriculum = Curriculum::parse(&read(&lessons.join("index.json"))).unwrap_or_else(|fault| panic!("{fault}"));
    let candidate = |id: &str| {
        let lesson = Lesson::parse_outline(&read(&lessons.join(id).join("lesson.json")));
        let protocol = lesson.unwrap_or_else(|fault| panic!("{id}: {fault}")).scenario.protocol;
        Candidate { id: id.to_owned(), protocol, line: format!("{id} {:016x}", digest(&files(&lessons.join(id)))) }
    };
    curriculum.lessons().map(candidate).collect()
}

/// The name and content of each file in a folder or below it, except for hidden ones.
fn files(folder: &Path) -> BTreeSet<(String, Vec<u8>)> {
    let mut found = BTreeSet::new();
    for entry in fs::read_dir(folder).expect("a lesson is a folder").flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        match fs::read(entry.path()) {
            _ if name.starts_with('.') => {}
            Ok(content) => drop(found.insert((name, content))),
            Err(_) => found.extend(files(&entry.path()).into_iter().map(|(file, it)| (format!("{name}/{file}"), it))),
        }
    }
    found
}

fn select(candidates: Vec<Candidate>, released: &str) -> Vec<String> {
    let mut protocols = BTreeSet::new();
    let is_selected =
        |it: &Candidate| protocols.insert(it.protocol.clone()) || !released.lines().any(|line| line == it.line);
    candidates.into_iter().filter(is_selected).map(|it| it.id).collect()
}

fn list(candidates: &[Candidate]) -> String {
    candidates.iter().map(|it| format!("{}\n", it.line)).collect()
}

/// The IDs of the selected lessons.
pub fn selected() -> Vec<String> {
    select(candidates(Path::new(LESSONS)), &read(Path::new(RELEASED)))
}

/// At a release, run this with `UPDATE_RELEASED_LESSONS=1`.
#[test]
fn every_protocol_has_a_selected_lesson() {
    let candidates = candidates(Path::new(LESSONS));
    if env::var_os("UPDATE_RELEASED_LESSONS").is_some() {
        fs::write(RELEASED, list(&candidates)).expect("the list can be written");
    }
    let selected = selected();
    let protocols = candidates.iter().filter(|it| selected.contains(&it.id)).map(|it| it.protocol.as_str());
    assert_eq!(BTreeSet::from_iter(protocols), All::IDS.iter().copied().chain([Program::PROTOCOL]).collect());
}

#[test]
fn the_first_lesson_of_each_protocol_and_every_changed_one_are_selected() {
    let folder = crate::class::empty_folder("selection");
    let write = |file: &str, text: &str| fs::write(folder.join(file), text).expect("written");
    let add = |id: &str, protocol: &str| {
        let starter = read(&Path::new(LESSONS).join("starter/my-lesson/lesson.json"));
        let mut lesson: serde_json::Value = starter.parse().expect("JSON");
        (lesson["id"], lesson["scenario"]["protocol"]) = (id.into(), protocol.into());
        fs::create_dir_all(folder.join(id)).expect("created");
        write(&format!("{id}/lesson.json"), &lesson.to_string());
        write(&format!("{id}/en.md"), "Words.");
    };
    let index = |ids: &[&str]| write("index.json", &format!(r#"{{"units": [{{"id": "all", "lessons": {ids:?}}}]}}"#));
    ["a", "b", "c", "d", "e"].into_iter().for_each(|id| add(id, if id == "c" { "zab" } else { "raft" }));
    index(&["a", "b", "c", "d", "e"]);
    let released = list(&candidates(&folder));
    assert_eq!(select(candidates(&folder), &released), ["a", "c"]);

    write("b/en.md", "Other words.");
    write("d/.DS_Store", "");
    write("e/zh.md", "文字。");
    add("new", "raft");
    index(&["a", "b", "c", "d", "e", "new"]);
    assert_eq!(select(candidates(&folder), &released), ["a", "b", "c", "e", "new"]);
}
