//! Passes untrusted files to the engine the same way that the page does. The fuzz targets (`tests/fuzz`) and their
//! smoke test (`tests/hostile.rs`) call these functions. For any input, they have to return quickly, and every message
//! has to come from the catalog.

use quorum_class_import::hand_ins::HandIns;
use quorum_gradebook::{Gradebook, GradedFile};
use quorum_history_import::{HistoryFile, view_of};
use quorum_javascript::{Assignment, Judge};
use quorum_kernel::{Contract, Text};
use quorum_lesson::{Bundle, Lesson, SavedProgress, prose::Prose, student_copy};
use quorum_scene::{Command, DiagramOptions, LessonSource, Problem, Reply, Scene, ViewBody, link, recorded_lesson};
use quorum_text::say;
use quorum_timed_engine::Engine;

use crate::Ask;

/// The lesson that's loaded for recordings that were made in it.
const ELECTION: &str = include_str!("../../lessons/editions/1/raft-election.json");
/// The maximum length of an error message, in characters. A message should point to the error, not repeat the file.
const MESSAGE_MAX: usize = 1_200;

/// Tests a lesson file. Input that starts with `{` is read as JSON, and anything else as Markdown.
pub fn lesson(data: &[u8]) {
    let Ok(text) = core::str::from_utf8(data) else { return };
    if !text.trim_start().starts_with('{') {
        return prose(text);
    }
    student_copy(&Bundle::new(text.to_owned()).single_file());
    // The page gets a lesson's ID from its folder. Here, the ID in the file is good enough.
    let id = Lesson::parse(text).map_or_else(|_| "unread".to_owned(), |lesson| lesson.id);
    let mut lab = crate::engine();
    let saved = SavedProgress { done: vec!["elect".to_owned()], ..SavedProgress::default() };
    let open = Command::OpenLesson(LessonSource { saved, ..LessonSource::new(id, text) });
    if let Some(scene) = ask(&mut lab, open) {
        visit_all_steps(&mut lab, &scene);
        play(&mut lab);
    }
}

/// Tests a recording. If it was made in the first lesson, it's opened in that lesson.
pub fn recording(data: &[u8]) {
    let Ok(text) = core::str::from_utf8(data) else { return };
    let made_in = recorded_lesson(text).filter(|id| id == "raft-election");
    let lesson = made_in.map(|id| LessonSource::new(id, ELECTION));
    let mut lab = crate::engine();
    let Some(scene) = ask(&mut lab, Command::OpenRecording { json: text.to_owned(), lesson }) else { return };
    let saved = lab.save();
    let again = ask(&mut crate::engine(), Command::OpenRecording { json: saved, lesson: None });
    let again = again.expect("the engine can open its own recording");
    assert_eq!((again.departure, &again.digest), (None, &scene.digest), "it replays to the same state");
    visit_all_steps(&mut lab, &scene);
    play(&mut lab);
}

/// Tests a link's payload, or a URL that contains one.
pub fn link(data: &[u8]) {
    let Ok(text) = core::str::from_utf8(data) else { return };
    let payload = link::linked(text.trim()).map_or(text.trim(), |linked| linked.payload);
    match link::unpack(payload) {
        Ok(json) => {
            let again = link::unpack(&link::pack(&json));
            assert_eq!(again.as_ref(), Ok(&json), "the payload survives a round trip");
            recording(json.as_bytes());
        }
        Err(why) => assert_displayable(&say(&Text::new("problem-link").with("why", why.text()))),
    }
}

/// Tests a student's submission for the guide's example lesson.
pub fn hand_in(data: &[u8]) {
    const LESSON: &str = include_str!("../../lessons/starter/my-lesson/lesson.json");
    let files =
        [GradedFile { file: String::new(), grade: quorum_dispatch::grade(LESSON, &String::from_utf8_lossy(data)) }];
    let book = Gradebook { lesson: &Lesson::parse(LESSON).expect("it's valid"), files: &files };
    book.notes(&files[0]).iter().for_each(|note| assert_displayable(note));
    assert_eq!(book.row(&files[0]).len(), book.header().len());
}

/// Tests a history from another system. Making its JSON strict mustn't change what valid JSON means.
pub fn history(data: &[u8]) {
    match HistoryFile::read(data, None) {
        // The search has its own limit, which a long history could take seconds to reach.
        Ok(file) if file.calls.len() > 12 => {}
        _ => assert_displayable(&say(&view_of(data).map_or_else(|why| why, |view| view.finding.words))),
    }
    let text = String::from_utf8_lossy(data);
    let strict = quorum_sim::saved::strict_json(&text);
    assert!(text.contains(".0") || text.parse::<serde_json::Value>().is_err() || strict == text);
}

/// Tests a file from a course system.
pub fn upload(data: &[u8]) {
    quorum_class_import::roster::read(data).err().iter().for_each(|why| assert_displayable(&say(why)));
    let mut class = HandIns::default();
    let added = class.add(if data.starts_with(b"PK") { "a.zip" } else { "a.txt" }, "", std::io::Cursor::new(data));
    for (path, found) in class.files {
        assert!(path.split('/').all(|part| !["", ".", ".."].contains(&part)), "{path}");
        found.err().iter().chain(added.as_ref().err()).for_each(|why| assert_displayable(&say(why)));
    }
}

/// Tests a learner's code. The interpreter reuses its work, so the result has to be the same in a new one.
pub fn code(data: &[u8]) {
    let test = |servers: &[u8]| {
        let tests = Some(vec!["one-client".to_owned()]);
        let mut report = None;
        for &servers in servers {
            let assignment = Assignment { contract: Contract::Kv, servers, tests: tests.clone(), budget: None };
            let mut judge = Judge::tests(&assignment, &String::from_utf8_lossy(data)).ok()?;
            judge.advance();
            report = Some(judge.report().clone());
        }
        report
    };
    let report = test(&[1, 2]);
    // Each thread has its own interpreter.
    assert_eq!(report, std::thread::scope(|scope| scope.spawn(|| test(&[2])).join().expect("no panic")));
    if let Some(failure) = report.and_then(|report| report.failure) {
        assert_displayable(&say(&failure.why));
    }
}

fn prose(text: &str) {
    let problems = match Prose::parse(text) {
        Ok(prose) => prose.check(&[]),
        Err(problems) if problems.is_empty() => panic!("the text was rejected without an error message"),
        Err(problems) => problems,
    };
    problems.iter().for_each(|problem| assert_displayable(&say(&problem.text())));
}

/// Runs a command like the page does, and checks that the error or the scene's texts can be displayed.
fn ask(lab: &mut Engine, command: Command) -> Option<Scene> {
    match lab.handle(command) {
        Ok(Reply::Scene(scene)) => {
            assert_scene_displayable(&scene);
            Some(*scene)
        }
        Ok(Reply::Recording(_) | Reply::Log(_) | Reply::Attempt(_) | Reply::SearchJob(_)) => None,
        Err(Problem { text }) => {
            assert_displayable(&say(&text));
            None
        }
    }
}

fn assert_displayable(words: &str) {
    assert!(!words.contains('⟦'), "not in the catalog: {words}");
    assert!(words.chars().count() <= MESSAGE_MAX, "the message is too long ({} bytes): {words}", words.len());
}

fn assert_scene_displayable(scene: &Scene) {
    let properties = scene.properties.iter().flat_map(|property| [&property.title, &property.detail]);
    let found =
        scene.view.iter().flat_map(|view| view.findings.iter().map(|finding| &finding.words).chain([&view.about]));
    let diagram = scene.view.iter().filter_map(|view| match &view.body {
        ViewBody::SpaceTime(diagram) => Some(diagram.branch.events.iter().map(|event| &*event.words)),
        _ => None,
    });
    let tabs = scene.views.iter().flat_map(|tab| tab.alarm.iter().chain([&tab.title]));
    let of_run = scene.happened.iter().chain(properties).chain(&scene.departure);
    for text in of_run.chain(found).chain(tabs).chain(diagram.flatten()) {
        assert!(!say(text).contains('⟦'), "not in the catalog: {text:?}");
    }
}

/// Runs commands that a learner can use in any run.
fn play(lab: &mut Engine) {
    for _ in 0..40 {
        ask(lab, Command::Forward);
    }
    let actions =
        ["crash n1", "isolate n2", "invoke c1 put x 1", "restart n1", "rejoin n2", "clock n2 +90ms", "wipe n3"];
    ask(lab, Command::View { id: Some("operations".to_owned()) });
    for label in actions {
        ask(lab, Command::Act { label: label.to_owned() });
        let now = ask(lab, Command::Forward).map_or(0, |scene| scene.clock.now_us);
        ask(lab, Command::Advance { to_us: now.saturating_add(50_000) });
    }
    for command in [
        Command::View { id: Some("space-time".to_owned()) },
        Command::Diagram(DiagramOptions { around: Some(u32::MAX), compared: Some(0), ..DiagramOptions::default() }),
        Command::Log,
        Command::Manual { on: true },
        Command::Forward,
        Command::Manual { on: false },
        Command::Back,
        Command::Act { label: "crash n2".to_owned() },
        Command::SeekTime { to_us: u64::MAX },
        Command::Branch { id: 0 },
        Command::Advance { to_us: u64::MAX },
        Command::Seek { event: 0 },
        Command::Advance { to_us: 300_000 },
    ] {
        ask(lab, command);
    }
}

/// Opens every step, answers every question and presses every button.
fn visit_all_steps(lab: &mut Engine, scene: &Scene) {
    let Some(lesson) = &scene.lesson else { return };
    for index in (0..).take(lesson.steps.len() + 1) {
        ask(lab, Command::Step { index });
        for answer in ["a", "one", "majority"] {
            ask(lab, Command::Choose { answer: answer.to_owned() });
        }
        ask(lab, Command::Go);
        let now = ask(lab, Command::Forward).map_or(0, |scene| scene.clock.now_us);
        ask(lab, Command::Advance { to_us: now.saturating_add(200_000) });
        ask(lab, Command::Retry);
    }
}
