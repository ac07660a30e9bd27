//! Checks the error messages for malformed lessons, texts, recordings, links and progress, using the same code as the
//! page. Each expected message is in `NAME.says`, next to its input. `UPDATE_GOLDENFILES=1` regenerates those files.
//! Read them from a user's point of view before you commit them.

use std::{
    fs,
    path::{Path, PathBuf},
};

use quorum_kernel::Text;
use quorum_lesson::read_lesson;
use quorum_lesson::{
    BYTES_MAX, GLOSSARY_BYTES_MAX, Glossary, PROGRESS_BYTES_MAX, SavedProgress, prose::PROSE_BYTES_MAX,
};
use quorum_scene::{
    Command, LessonSource, RECORDING_BYTES_MAX,
    link::{self, PAYLOAD_MAX},
};
use quorum_tests::Ask;
use quorum_text::say;

/// A valid lesson and its text.
const LESSON: &str = r#"{ "format": 1, "id": "broken", "minutes": 5, "scenario": { "protocol": "raft", "servers": 3, "seed": "1" },
  "steps": [{ "watch": { "id": "elect", "start": [], "until": { "leader": {} } } }] }"#;
const WORDS: &str = "# A lesson\n\nAbout.\n\n## elect\n### Electing\nWords.\n";

/// The error that a user sees when opening this `lesson.json`, or `None` if it's valid.
fn lesson(json: &str) -> Option<String> {
    // Ignore problems with the text here: the page opens the lesson with whatever text it has.
    match read_lesson("broken", json, "en", WORDS) {
        Err(why) if why.id == "lesson-broken-json" => return Some(say(&why)),
        _ => {}
    }
    let source = LessonSource::new("broken", json);
    quorum_tests::engine().handle(Command::OpenLesson(source)).err().map(|problem| say(&problem.text))
}

fn words(markdown: &str) -> Option<String> {
    read_lesson("broken", LESSON, "en", markdown).map_or_else(Some, |(_, _, fault)| fault).map(|why| say(&why))
}

fn recording(json: &str) -> Option<String> {
    let opened = quorum_tests::engine().ask(Command::OpenRecording { json: json.to_owned(), lesson: None });
    opened.map_or_else(|problem| Some(problem.text), |scene| scene.departure).map(|why| say(&why))
}

fn payload(text: &str) -> Option<String> {
    match link::unpack(text.trim_end()) {
        Ok(json) => recording(&json),
        Err(why) => Some(say(&Text::new("problem-link").with("why", why.text()))),
    }
}

fn progress(text: &str) -> Option<String> {
    let why = SavedProgress::parse(text, &["elect", "crash"]).err()?;
    Some(say(&Text::new("progress-damaged").with("why", why)))
}

fn glossary(text: &str) -> Option<String> {
    let fault = Glossary::parse(text).err()?;
    Some(say(&Text::new("glossary-broken").with("file", "en.json").with("why", fault.text())))
}

fn folder(kind: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("malformed").join(kind)
}

/// Compares each input's message with its golden file. The inputs are a folder's files and the `generated` texts.
fn golden(kind: &str, error_for: fn(&str) -> Option<String>, generated: &[(&str, String)], harmless: &[&str]) {
    let mut cases: Vec<(String, String)> =
        generated.iter().map(|(name, text)| ((*name).to_owned(), text.clone())).collect();
    for entry in fs::read_dir(folder(kind)).expect("it is there") {
        let path = entry.expect("a folder can be listed").path();
        if path.extension().is_some_and(|end| end != "says") {
            let name = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
            cases.push((name, fs::read_to_string(&path).unwrap_or_else(|why| panic!("{}: {why}", path.display()))));
        }
    }
    cases.sort();
    let update = std::env::var_os("UPDATE_GOLDENFILES").is_some();
    for (name, text) in &cases {
        let message = error_for(text);
        assert_eq!(message.is_none(), harmless.contains(&name.as_str()), "{kind}/{name}: {message:?}");
        let message = message.map_or_else(|| "(nothing is wrong with it)\n".to_owned(), |message| message + "\n");
        assert!(!message.contains('⟦'), "{kind}/{name} is not in the catalog: {message}");
        let file = folder(kind).join(format!("{name}.says"));
        if update {
            fs::write(&file, &message).expect("the golden file can be written");
        }
        let golden = fs::read_to_string(&file).unwrap_or_default();
        assert_eq!(message, golden, "{kind}/{name}: run with UPDATE_GOLDENFILES=1 if the change is intended");
    }
    let goldens = fs::read_dir(folder(kind)).expect("it is there").flatten();
    let goldens = goldens.filter(|entry| entry.path().extension().is_some_and(|end| end == "says")).count();
    assert_eq!(goldens, cases.len(), "{kind}: a golden file is left over");
}

/// A lesson whose only predicate is this.
fn until(predicate: &str) -> String {
    LESSON.replace(r#"{ "leader": {} }"#, predicate)
}

#[test]
fn malformed_lessons_get_the_expected_errors() {
    let deep = |depth: usize| format!("{}{{\"leader\":{{}}}}{}", "{\"not\":".repeat(depth), "}".repeat(depth));
    let quizzes = r#"{"quiz":{"id":"q","answers":["a","b"],"right":"a"}},"#.repeat(60);
    let generated = [
        ("made-oversized", format!("{}{LESSON}", " ".repeat(BYTES_MAX))),
        ("made-nested-a-little", until(&deep(40))),
        ("made-nested-deep", until(&deep(4_000))),
        ("made-many-steps", LESSON.replace("[{ \"watch\"", &format!("[{quizzes}{{ \"watch\""))),
        ("made-many-predicates", until(&format!("{{\"all\":[{}]}}", vec!["{\"leader\":{}}"; 3_000].join(",")))),
    ];
    golden("lessons", lesson, &generated, &[]);
    assert_eq!(lesson(LESSON), None, "the base lesson is valid");
}

#[test]
fn malformed_texts_get_the_expected_errors() {
    golden("prose", words, &[("made-oversized", format!("{WORDS}{}", "x".repeat(PROSE_BYTES_MAX)))], &[]);
    assert_eq!(words(WORDS), None, "the base text is valid");
}

#[test]
fn malformed_recordings_get_the_expected_errors() {
    let generated =
        [("made-oversized", " ".repeat(RECORDING_BYTES_MAX + 1)), ("made-nested-deep", "[".repeat(100_000))];
    golden("recordings", recording, &generated, &[]);
}

#[test]
fn malformed_links_get_the_expected_errors() {
    golden("links", payload, &[("made-oversized", "1".repeat(PAYLOAD_MAX + 1))], &[]);
}

#[test]
fn malformed_progress_gets_the_expected_errors() {
    // Progress for unknown steps is kept, in case the lesson gets those steps back.
    let generated = [("made-oversized", " ".repeat(PROGRESS_BYTES_MAX + 1))];
    golden("progress", progress, &generated, &["other-steps"]);
}

#[test]
fn malformed_glossaries_get_the_expected_errors() {
    let term = r#"{"id":"a","term":"a","definition":"A.","source":"s"}"#;
    let many = format!(r#"{{"format":1,"terms":[{}]}}"#, vec![term; 501].join(","));
    let long = format!(r#"{{"format":1,"terms":[{}]}}"#, term.replace("A.", &"A".repeat(301)));
    let generated = [
        ("made-oversized", " ".repeat(GLOSSARY_BYTES_MAX + 1)),
        ("made-many-terms", many),
        ("made-long-definition", long),
    ];
    golden("glossary", glossary, &generated, &[]);
}
