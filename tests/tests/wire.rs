//! Commands and replies survive serialization between the page and a worker.

use std::{fs, path::Path};

use quorum_dispatch::protocols;
use quorum_kernel::Family;
use quorum_protocols::{FAMILIES, families, family_of};
use quorum_scene::{Answer, Command, EngineRequest, LessonSource, Reply, WorkerMessage};
use quorum_timed_engine::Engine;
use serde_json::json;

/// A lab whose commands and replies are serialized and parsed again, as they are for a worker.
struct SerializedLab(Engine);

/// The request as a worker gets it.
fn delivered(command: Command) -> EngineRequest {
    let sent = EngineRequest::new(command).expect("a lesson without faults");
    let received = EngineRequest::from_bytes(&sent.to_bytes()).expect("a serialized request parses");
    assert_eq!(received, sent);
    received
}

impl SerializedLab {
    fn ask(&mut self, command: Command) -> Answer {
        let sent = WorkerMessage::Answer(self.0.answer(delivered(command.clone())));
        let received = WorkerMessage::from_bytes(&sent.to_bytes());
        assert_eq!(received.as_ref(), Some(&sent), "after {command:?}");
        let Some(WorkerMessage::Answer(answer)) = received else { unreachable!("it is equal") };
        answer
    }

    fn scene(&mut self, command: Command) -> quorum_scene::Scene {
        let description = format!("{command:?}");
        let reply = self.ask(command).unwrap_or_else(|problem| panic!("{description}: {problem:?}"));
        reply.into_scene().expect("a scene")
    }
}

#[test]
fn every_protocols_scenes_survive_serialization() {
    for protocol in protocols() {
        let mut lab = SerializedLab(quorum_tests::engine());
        let opened = lab.scene(Command::Open(Box::new(protocol.scenario(7))));
        let clients = opened.nodes.iter().filter(|node| node.id.is_client()).map(|node| node.id);
        for (client, request) in clients.zip(&opened.sample_requests) {
            lab.scene(Command::Act { label: format!("invoke {client} {request}") });
        }
        lab.scene(Command::Manual { on: true });
        lab.scene(Command::Inspect { node: Some(opened.nodes[0].id) });
        let later = lab.scene(Command::Advance { to_us: 800_000 });
        lab.scene(Command::Act { label: format!("crash {}", opened.nodes[0].id) });
        let crashed = lab.scene(Command::Advance { to_us: 900_000 });
        lab.scene(Command::Why { event: crashed.clock.event });
        lab.scene(Command::Without { event: later.clock.event + 1 });
        for tab in &later.views {
            let viewed = lab.scene(Command::View { id: Some(tab.id.clone()) });
            assert!(viewed.view.is_some(), "{}: {}", protocol.id, tab.id);
        }
        assert!(matches!(lab.ask(Command::Save), Ok(Reply::Recording(_))));
        assert!(matches!(lab.ask(Command::DeclaredSearch { mutant: None }), Ok(Reply::SearchJob(_))));
        assert!(lab.ask(Command::Act { label: "crash n99".to_owned() }).is_err());
    }
}

#[test]
fn every_lessons_scenes_survive_serialization() {
    let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons");
    let mut opened = 0;
    for folder in
        fs::read_dir(lessons).expect("the lessons").flatten().filter(|entry| entry.path().join("lesson.json").is_file())
    {
        let id = folder.file_name().into_string().expect("a name");
        let json = fs::read_to_string(folder.path().join("lesson.json")).expect("a lesson");
        // Games have programs of their own, which the browser tests use.
        if quorum_lesson::Lesson::parse(&json).expect("a lesson").is_game() {
            continue;
        }
        let command = Command::OpenLesson(LessonSource::new(id, json));
        let protocol = command.protocol().expect("a lesson names its protocol");
        assert!(family_of(&protocol).is_some(), "{protocol} has no family");
        // The labs have an engine of their own, which the browser tests use.
        if protocol == quorum_kernel::Program::PROTOCOL {
            delivered(command);
            continue;
        }
        let mut lab = SerializedLab(quorum_tests::engine());
        let steps = lab.scene(command).lesson.expect("a lesson").steps.len();
        for index in 0..u32::try_from(steps).expect("few") {
            lab.scene(Command::Step { index });
            // A step can reject these commands. The errors have to survive serialization too.
            let _refused = lab.ask(Command::Go);
            let _none = lab.ask(Command::StepSearch);
            lab.scene(Command::Advance { to_us: 300_000 });
        }
        opened += 1;
    }
    assert!(opened > 0);
}

#[test]
fn a_steps_cluster_survives_serialization() {
    let clusters = [
        json!({}),
        json!({ "mutant": null }),
        json!({ "mutant": "no-such-bug", "seed": u64::MAX }),
        json!({ "seed": "7", "network": { "links": { "n1>n2": { "loss-ppm": 5 } } } }),
    ];
    for cluster in clusters {
        let step =
            json!({ "quiz": { "id": "a", "start": [], "cluster": cluster, "answers": ["x", "y"], "right": "x" } });
        let scenario = json!({ "protocol": "raft", "servers": 3, "seed": 1 });
        let lesson = json!({ "format": 1, "id": "mine", "minutes": 1, "scenario": scenario, "steps": [step] });
        delivered(Command::OpenLesson(LessonSource::new("mine", lesson.to_string())));
    }
}

#[test]
fn a_lesson_is_not_written_as_json_that_could_not_be_read() {
    let lesson =
        quorum_lesson::Lesson::parse(include_str!("../../lessons/raft-election/lesson.json")).expect("a lesson");
    let error = serde_json::to_string(&lesson).expect_err("its steps refuse");
    assert_eq!(error.to_string(), "a lesson can only be written in a binary format");
}

#[test]
fn a_lab_for_one_family_only_opens_that_familys_protocols() {
    let mut lab = Engine::of::<families::Raft>();
    for protocol in protocols() {
        let own = family_of(&protocol.id) == Some(families::Raft::ID);
        let answer = lab.handle(Command::Open(Box::new(protocol.scenario(1))));
        assert_eq!(answer.is_ok(), own, "{}", protocol.id);
    }
    assert!(FAMILIES.contains(&families::Raft::ID));
}

#[test]
fn malformed_messages_are_rejected() {
    let bytes = WorkerMessage::Ready(String::new()).to_bytes();
    assert_eq!(WorkerMessage::from_bytes(&[&bytes[..], &[0]].concat()), None, "there is a trailing byte");
    assert_eq!(WorkerMessage::from_bytes(&[9]), None);
    assert_eq!(WorkerMessage::from_bytes(&[]), None);
    let request = EngineRequest::new(Command::Look).expect("it opens no lesson").to_bytes();
    assert_eq!(EngineRequest::from_bytes(&request[..request.len() - 1]), None);
}
