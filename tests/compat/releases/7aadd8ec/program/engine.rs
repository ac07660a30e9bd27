//! The generic API of `quorum-scene-core` and `quorum-lesson-core`.

use quorum_jobs::Jobs;
use quorum_kernel::{Family, LabProtocol, NodeId};
use quorum_lesson_core::{AnyProtocol, BoundLesson, HandIn, Lesson, Player, SavedProgress, StepWork};
use quorum_scene_core::{Command, Engine, LessonSource, Listing, Reply, Scene, recorded_lesson};
use quorum_sim::{History, Recording, Scenario};
use serde_json::{Value, json};

use super::runs::{broken, buggy, invoke, recorded};

pub fn all<P: LabProtocol, F: Family>(jobs: &Jobs) -> Value {
    json!({ "sandbox": sandbox::<P, F>(), "lesson": lesson::<P, F>(jobs) })
}

fn facts(scene: &Scene) -> Value {
    let holds = scene.properties.iter().map(|property| property.holds);
    let clock = json!([scene.clock.event, scene.clock.events, scene.clock.now_us, scene.clock.branch]);
    json!([scene.digest, clock, scene.flights.len(), scene.inspector.is_some(), holds.collect::<Value>()])
}

fn sandbox<P: LabProtocol, F: Family>() -> Value {
    let mut engine = Engine::of::<F>();
    let mut send = |command| engine.handle(command).unwrap();
    let commands = [
        Command::Open(Box::new(Scenario::with::<P>(&buggy::<P>(), 7))),
        Command::Act { label: invoke::<P>() },
        Command::Forward,
        Command::Act { label: "drop n1>c1 Reply#1".into() },
        Command::Inspect { node: Some(NodeId::server(1)) },
        Command::Advance { to_us: 1_000_000 },
        Command::Back,
        Command::Seek { event: 2 },
        Command::Act { label: "crash n1".into() },
        Command::Branch { id: 0 },
    ];
    let scenes = commands.map(|command| facts(&send(command).into_scene().unwrap()));
    let without = send(Command::Without { event: 3 }).into_scene().unwrap().without.unwrap();
    let why = send(Command::WhyFalse { property: "at-most-once".into() }).into_scene().unwrap().why.unwrap();
    let actions = send(Command::Manual { on: true }).into_scene().unwrap().actions.unwrap();
    let Reply::Recording(json) = send(Command::Save) else { panic!("no recording") };
    let listing = Listing::of::<F>(P::ID).unwrap();
    json!({
        "scenes": scenes, "without": [without.same, without.with.messages, without.without.messages],
        "why": [why.event, why.rows.iter().map(|row| row.event).collect::<Value>()],
        "actions": actions.iter().map(|action| (action.label.clone(), 1)).collect::<Value>(),
        "saved": [recorded(&Recording::parse(&json).unwrap()), recorded_lesson(&json)],
        "has-log": matches!(send(Command::Log), Reply::Log(log) if log.contains("n1")),
        "has-search": matches!(send(Command::DeclaredSearch { mutant: None }), Reply::SearchJob(_)),
        "reopened": facts(&send(Command::OpenRecording { json, lesson: None }).into_scene().unwrap()),
        "listing": [listing.view.id, listing.servers.end(), listing.legend.len()],
        "refuses": Engine::refuse(Command::Open(Box::new(Scenario::of::<P>(1))), F::IDS).is_err(),
    })
}

fn lesson<P: LabProtocol, F: Family>(jobs: &Jobs) -> Value {
    let json = json!({
        "format": 1, "id": "twice", "minutes": 1, "scenario": Scenario::with::<P>(&buggy::<P>(), 7),
        "steps": [{ "break": {
            "id": "drop", "start": [{ "act": invoke::<P>() }], "property": "at-most-once", "budget": { "drops": 1 },
            "solution": [{ "run-events": 1 }, { "act": "drop n1>c1 Reply#1" }, { "run-for-ms": 500 }],
        } }],
    })
    .to_string();
    let (lesson, protocol) = (Lesson::parse(&json).unwrap(), AnyProtocol::of::<P>());
    let recording = serde_json::to_string(&Recording::of(&broken::<P>())).unwrap();
    let mut hand_in = HandIn::new("twice");
    hand_in.add("drop", StepWork { run: serde_json::from_str(&recording).ok(), ..StepWork::default() });

    let mut history = History::<P>::new(lesson.scenario.clone()).unwrap();
    let mut player =
        Player::new(BoundLesson::new(AnyProtocol::of::<P>(), lesson.clone()).unwrap(), &SavedProgress::default());
    player.open(0, &mut history).and_then(|()| player.solve(&mut history)).unwrap();

    let mut engine = Engine::of::<F>();
    engine.handle(Command::OpenLesson(LessonSource::new("twice", &json))).unwrap();
    let condition = protocol.condition(&json!({ "broken": {} })).unwrap();
    let impossible = json.replace("Reply#1", "Reply#2");
    json!({
        "faults": [
            quorum_lesson_core::check(&protocol, quorum_checker::search_job::begin::<P>, &lesson).unwrap().len(),
            jobs.check(&lesson).len(), quorum_jobs::check_json(&impossible, |lesson| jobs.check_own_part(lesson)).len(),
        ],
        "grades": [quorum_lesson_core::grade(&protocol, &lesson, &hand_in).unwrap().steps, jobs.grade(&json, &hand_in.write()).unwrap().steps],
        "played": [history.index(), player.broken(&history).map(|it| it.holds)],
        "solved": facts(&engine.handle(Command::Solve).unwrap().into_scene().unwrap()),
        "is-broken": [condition.holds(history.run()), condition.holds(protocol.start(&lesson.scenario).unwrap().run())],
        "captures-break": jobs.capture(&recording).unwrap().json.contains("\"break\""),
    })
}
