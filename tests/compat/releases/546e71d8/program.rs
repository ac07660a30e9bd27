//! A program that uses the public API of release 546e71d8. It has to compile as it is, and give the same results.
#![allow(deprecated, unused, unused_qualifications, clippy::all, reason = "this file is frozen")]

use std::{num::NonZero, path::Path};

use quorum_checker::{
    BreadthFirst, DepthFirst, Limit, Limits, Outcome, RandomWalks, Space, StateSearch, Violation, linear,
    search_job::{RunningSearch, SearchJob, SearchResult},
};
use quorum_hashing::{Bounded, Jump, Maglev, Modulo, Placement, Rendezvous, Ring};
use quorum_kernel::{
    Action, BadChoice, Budget, Choice, Contract, Effects, Fault, Input, Inspect, Kinds, LabProtocol, LabelText,
    Members, NodeId, Program, Property, Protocol, Spec, Text, Timing, Trace, World, digest, hex,
};
use quorum_lesson::{AnyProtocol, Bundle, Curriculum, Glossary, HandIn, Lesson, SavedProgress, schema, student_copy};
use quorum_node::{Assignment, Judge, Node};
use quorum_protocols::{
    FAMILIES, Family, IDS, Visitor, causal_broadcast::CausalBroadcast, gossip::Gossip, hash_ring::HashRing,
    paxos::Paxos, primary_backup::PrimaryBackup, quorum_store::QuorumStore, raft::Raft, redis::RedisLock,
    redis::Redlock, rpc::Rpc, two_phase_commit::TwoPhaseCommit, vector_clock, visit, zab::Zab,
};
use quorum_sandbox::{Cause, Sandbox};
use quorum_scene::{
    Command, Gradebook, Lab, LessonSource, ProtocolView, Reply, Scene, check_choice, check_texts, families, family_of,
    i18n, protocol, protocols,
};
use quorum_server::{Request, Response, Server};
use quorum_sim::{History, LabeledAction, Recording, Replay, Scenario, link, sweep_seed};
use serde_json::{Value, json};

/// Takes a packed lesson, a learner's code, and the glossary's JSON.
pub fn run(packed: &str, code: &str, glossary: &str) -> Value {
    json!({
        "kernel": kernel(), "sim": sim(), "checker": checker(), "protocols": registry(), "dispatch": dispatch(packed),
        "lesson": lesson(packed), "scene": scene(packed, glossary), "hashing": hashing(), "node": node(code), "sandbox": sandbox(),
        "server": server(),
    })
}

/// A protocol from outside the project: a client greets a server, which counts the greetings on its disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Greeter {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, Kinds)]
enum Message {
    #[look(PillRequest, Client)]
    Hello,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
enum Timer {
    Greet,
}

impl Protocol for Greeter {
    type Config = ();
    type State = ();
    type Disk = u32;
    type Write = u32;
    type Message = Message;
    type Timer = Timer;
    type Request = Timer;
    type Reply = ();
    type Note = ();

    fn members(_: &()) -> Members {
        Members { servers: 1, clients: 1 }
    }

    fn write(disk: &mut u32, write: &u32) {
        *disk += write;
    }

    fn boot(_: &(), id: NodeId, fx: &mut Effects<'_, Self>) {
        if id.is_client() {
            fx.set_timer(Timer::Greet, 10..=20);
        }
    }

    fn step(_: &(), _: NodeId, _: &mut (), input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Message { .. } => fx.force(1),
            _ => fx.send(NodeId::server(1), Message::Hello),
        }
    }
}

fn kernel() -> Value {
    let mut world = World::<Greeter>::new((), Timing::Asynchronous);
    let mut trace = Trace::default();
    world.start(&mut trace);
    for _ in 0..2 {
        let actions: Vec<Action<Greeter>> = world.enabled();
        let step = actions.iter().find(|action| matches!(action, Action::Step(_))).unwrap();
        world.apply(step, &mut trace).unwrap();
    }
    json!({
        "greetings": world.node(NodeId::server(1)).disk, "timer": Timer::Greet.to_string(), "kinds": Greeter::KINDS,
        "digest": hex(digest("quorum")), "crashes": Budget::NONE.with(Fault::Crash, 2).left(Fault::Crash),
    })
}

fn rpc_run() -> History<Rpc> {
    let mut history = History::<Rpc>::new(Scenario::of::<Rpc>(1)).unwrap();
    let action: LabeledAction<Rpc> = "invoke c1 buy".parse().unwrap();
    history.act(action).unwrap();
    history.advance(1_000_000, quorum_sim::EVENTS_MAX).unwrap();
    history
}

fn sim() -> Value {
    let payload = link::pack(&serde_json::to_string(&Recording::of(&rpc_run())).unwrap());
    let recording = Recording::parse(&link::unpack(&payload).unwrap()).unwrap();
    let Replay { history, departure } = recording.replay::<Rpc>().unwrap();
    let labels: Vec<String> = history.events_of(history.branch()).map(|event| event.action.to_string()).collect();
    json!({
        "labels": labels, "differs": departure.is_some(), "trail": hex(history.run().chain()),
        "digest": hex(history.run().world_digest()), "is-safe": sweep_seed::<Rpc>(&Rpc::default_choice(), 1).is_none(),
    })
}

fn checker() -> Value {
    let world = History::<Rpc>::new(Scenario::of::<Rpc>(1)).unwrap().run().world().clone();
    let space = Space::new(world, Budget::NONE).asking(vec![(NodeId::client(1), "buy".parse().unwrap())]);
    let mut search = BreadthFirst::new(space.checking_all(), Limits { depth: 20, ..Limits::default() });
    let outcome = std::iter::repeat_with(|| search.advance(1_000, 1)).flatten().next().unwrap();
    json!({ "is-broken": matches!(outcome, Outcome::Broken(_)), "states": search.states() })
}

struct Id;

impl Visitor for Id {
    type Output = &'static str;

    fn visit<P: LabProtocol>(self) -> &'static str {
        P::ID
    }
}

fn registry() -> Value {
    let ids = [
        Raft::ID,
        Rpc::ID,
        CausalBroadcast::ID,
        Gossip::ID,
        PrimaryBackup::ID,
        QuorumStore::ID,
        Paxos::ID,
        Zab::ID,
        TwoPhaseCommit::ID,
        RedisLock::ID,
        Redlock::ID,
        HashRing::ID,
    ];
    let families = [
        families::Raft::ID,
        families::Groups::ID,
        families::Replication::ID,
        families::Paxos::ID,
        families::Zab::ID,
        families::Commitment::ID,
        families::Locks::ID,
        families::Placing::ID,
    ];
    json!({
        "ids": ids.map(|id| json!([visit(id, Id), IDS.contains(&id), quorum_protocols::family_of(id)])),
        "families": families.map(|id| json!([id, FAMILIES.contains(&id)])),
        "in-family": [families::Locks::visit("redlock", Id), families::All::visit("zab", Id)],
    })
}

fn dispatch(packed: &str) -> Value {
    let job: SearchJob = quorum_dispatch::declared("rpc", Some("forgets-calls"), 1).unwrap();
    let mut search: Box<dyn RunningSearch> = quorum_dispatch::begin(&job).unwrap();
    let result = std::iter::repeat_with(|| search.advance(1_000, 1).unwrap()).flatten().next();
    let Some(SearchResult::Found(found)) = result else { return json!("nothing found") };
    let sweep = quorum_dispatch::Sweep { seeds: 0..5, mutant: None, options: Default::default(), servers: None };
    json!({
        "found": [found.property, found.actions], "is-safe": matches!(sweep.run("paxos"), Some(Ok(None))),
        "problems": quorum_dispatch::check_all(&Lesson::parse(packed).unwrap()).len(),
    })
}

fn lesson(packed: &str) -> Value {
    let lesson = Lesson::parse(&student_copy(packed)).unwrap();
    let grade = quorum_lesson::grade(&AnyProtocol::of::<Rpc>(), &lesson, &HandIn::new(&lesson.id)).unwrap();
    let predicates: Vec<schema::PredicateDoc> = schema::predicates("rpc").unwrap();
    json!({
        "steps": lesson.steps.iter().map(|step| step.id()).collect::<Vec<_>>(), "grades": grade.steps.len(),
        "has-schema": schema::schema()["properties"]["steps"].is_object(),
        "has-predicate": predicates.iter().any(|predicate| predicate.name == "sold"),
        "is-new": SavedProgress::default().is_empty(),
    })
}

fn scene(packed: &str, glossary: &str) -> Value {
    let mut lab = Lab::of::<families::Raft>();
    let view: ProtocolView = protocol("raft").unwrap();
    lab.handle(Command::Open(Box::new(view.scenario(42)))).unwrap();
    let scene: Scene = lab.handle(Command::Advance { to_us: 400_000 }).unwrap().into_scene().unwrap();
    let opened = lab.handle(Command::OpenLesson(LessonSource::new("what-can-go-wrong", packed)));
    let unknown = lab.handle(Command::Open(Box::new(Scenario { protocol: "none".into(), ..view.scenario(1) })));
    let too_large: Result<(), BadChoice> = check_choice("raft", &Choice { servers: 200, ..view.choice.clone() });
    let glossary = Glossary::parse(glossary).unwrap();
    let misspelled = Bundle::new(packed.replace("{{Call}}", "{{Cal}}"));
    let has_title = |id: &str| {
        let view = protocols().into_iter().find(|view| view.id == id).unwrap();
        view.tries.iter().chain([&view.title]).all(|text| i18n::known(text).is_some())
    };
    json!({
        "digest": scene.digest, "event": scene.clock.event, "nodes": scene.nodes.len(),
        "opens": [matches!(opened, Ok(Reply::Scene(_))), unknown.is_ok()],
        "choices": [check_choice("raft", &view.choice).is_ok(), too_large.is_ok()],
        "families": [family_of("redlock"), family_of(Program::PROTOCOL), family_of("none")],
        "texts": [check_texts(&Bundle::new(packed.into()), &glossary).is_empty(), check_texts(&misspelled, &glossary).is_empty()],
        "titles": (["raft", "gossip", "quorum-store", "paxos", "zab", "two-phase-commit", "redlock", "hash-ring"].map(has_title)),
        "says": [i18n::say(&Text::new("zab")).contains("Zab"), i18n::say(&Text::new("paxos")).contains("Paxos")],
    })
}

fn hashing() -> Value {
    let members = quorum_hashing::Members::new(1..=5).unwrap();
    let keys = ["a", "b", "c", "d", "e", "f"].map(|key| quorum_hashing::key(key.as_bytes()));
    let schemes: [&dyn Placement; 6] = [
        &Ring::new(&members, 8),
        &Modulo::new(&members),
        &Jump::new(NonZero::new(5).unwrap()),
        &Rendezvous::new(&members),
        &Maglev::new(&members, 251).unwrap(),
        &Bounded::new(&members, 8, 125, &keys),
    ];
    json!(schemes.map(|scheme| (keys.map(|key| scheme.owner(key)), scheme.owners(keys[0], 3))))
}

fn node(code: &str) -> Value {
    let assignment = Assignment { contract: Contract::Kv, servers: 1, tests: None, budget: None };
    let report = Judge::tests(&assignment, code).unwrap().finish();
    json!({ "id": <Node as LabProtocol>::ID, "fails": report.failure.map(|failure| failure.test) })
}

fn sandbox() -> Value {
    let sandbox = Sandbox::new("f => text => [f(text)]", "", "text => { while (!text); return text + '!'; }").unwrap();
    json!([sandbox.call(&["hello"]).unwrap(), sandbox.call(&[""]).unwrap_err().cause == Cause::Time])
}

fn server() -> Value {
    let answer = |Request { path, query }: Request| Response::file(Path::new(&path), query.into_bytes());
    let Response { status, kind, content } = answer(Request { path: "/a.css".into(), query: "b".into() });
    let server: Server = Server::start(0, answer).unwrap();
    json!([status, kind, content, Response::missing().status, server.address().ip().is_loopback()])
}
