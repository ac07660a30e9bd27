//! The packages that are new in this release, without their generic code.

use std::io::Cursor;

use quorum_checker::transactions::Verdict;
use quorum_common::{dice::Dice, vector_clock::VectorClock};
use quorum_files::{
    hand_ins::{HandIns, is_junk, is_zip},
    history::{HistoryFile, Machine, TransactionFile, view_of},
};
use quorum_javascript::{JavaScript, Judge};
use quorum_jobs::{Jobs, SweepJob};
use quorum_kernel::{Family, LabProtocol, NodeId};
use quorum_lesson_core::{Bundle, Lesson, ProgressFile};
use quorum_protocols as all;
use quorum_scene_core::{Gradebook, GradedFile, is_same_person, most_common_lesson};
use serde_json::{Value, json};

type Read<'a> = &'a dyn Fn(&str) -> String;

pub fn all(read: Read) -> Value {
    json!({
        "families": families(), "common": common(), "histories": histories(read), "class": class(read),
        "javascript": javascript(read),
    })
}

fn families() -> Value {
    let ids = [
        quorum_byzantine::pbft::Pbft::ID,
        quorum_messaging::kafka::Kafka::ID,
        quorum_messaging::work_queue::WorkQueue::ID,
        quorum_objects::abd::Abd::ID,
        quorum_objects::crdt::Crdt::ID,
        all::cache::Cache::ID,
        all::chubby::Chubby::ID,
        all::etcd::Etcd::ID,
        all::file_system::FileSystem::ID,
        all::load_balancer::LoadBalancer::ID,
        all::map_reduce::MapReduce::ID,
        all::multi_paxos::MultiPaxos::ID,
        all::orchestrator::Orchestrator::ID,
        all::raft_complete::RaftComplete::ID,
        all::search::Search::ID,
        all::sharding::Sharding::ID,
        all::snapshot::Snapshot::ID,
        all::spanner::Spanner::ID,
        all::stream::Stream::ID,
        all::three_phase_commit::ThreePhaseCommit::ID,
        all::zookeeper::ZooKeeper::ID,
    ];
    let jobs: Jobs = [quorum_byzantine::jobs(), quorum_messaging::jobs(), quorum_objects::jobs()].into_iter().collect();
    let sweep = SweepJob { seeds: 0..1, ..SweepJob::default() };
    json!({
        "ids": ids.map(|id| (id, all::family_of(id))).into_iter().collect::<Value>(),
        "families": [quorum_byzantine::Family::ID, quorum_messaging::Family::ID, quorum_objects::Family::ID],
        "declares": (["pbft", "kafka", "raft"].map(|id| jobs.declared(id, None, 1).is_ok())),
        "is-safe": matches!(all::jobs().sweep("abd", &sweep), Some(Ok(None))),
    })
}

fn common() -> Value {
    let (mut one, mut other) = (VectorClock::default(), VectorClock::default());
    one.tick(NodeId::server(1));
    other.raise(NodeId::server(2), 3);
    let is_concurrent = one.compare(&other).is_none();
    one.merge(&other);
    json!([is_concurrent, one.includes(&other), one.get(NodeId::server(2)), Dice(1).below("key", 1_000)])
}

fn histories(read: Read) -> Value {
    let edn = read("histories/stale-read.edn");
    let file = HistoryFile::read(edn.as_bytes(), None).unwrap();
    let transactions = TransactionFile::read(read("histories/write-skew.edn").as_bytes()).unwrap();
    let anomaly = |verdict| if let Verdict::Forbidden(anomaly) = verdict { Some(anomaly.kind.id()) } else { None };
    json!({
        "file": [file.machine.word(), file.calls.len(), file.has_events, file.place(1)],
        "lanes": view_of(edn.as_bytes()).unwrap().lanes.len(), "is-junk": HistoryFile::read(b"{", Some(Machine::Kv)).is_err(),
        "anomalies": transactions.judge(1_000).unwrap().map(anomaly),
    })
}

fn class(read: Read) -> Value {
    let (json, mut class) = (read("lessons/problems-remote-calls/lesson.json"), HandIns::default());
    for file in ["ada.json", "bob.link"] {
        class.add(file, "", Cursor::new(read(&format!("hand-ins/problems-remote-calls/{file}")))).unwrap();
    }
    let lesson = most_common_lesson(class.files.iter().flat_map(|(_, json)| json));
    let grade = |(file, hand_in): (String, Result<String, _>)| GradedFile {
        file,
        grade: quorum_raft::jobs().grade(&json, &hand_in.unwrap()),
    };
    let files: Vec<GradedFile> = class.files.into_iter().map(grade).collect();
    let book = Gradebook { lesson: &Lesson::parse(&json).unwrap(), files: &files };
    let progress = ProgressFile::parse(&read("exported/ada.json")).unwrap();
    json!({
        "lesson": lesson, "points": book.points(), "import": book.import_csv(), "rows": book.rows().len(),
        "scores": book.students().iter().map(|student| student.best.score()).collect::<Value>(),
        "names": [is_same_person("Ada Lovelace", "lovelace, ada"), is_junk(".DS_Store"), is_zip("a.ZIP")],
        "changes": progress.changes(|_| None).unwrap().len(),
    })
}

fn javascript(read: Read) -> Value {
    let mut bundle = Bundle::new(read("lessons/lab-at-most-once/lesson.json"));
    bundle.attach(|name| Some(read(&format!("lessons/lab-at-most-once/{name}"))));
    let assignment = quorum_javascript::assignment(&Lesson::parse(&bundle.json).unwrap(), 0).unwrap();
    let report = Judge::tests(&assignment, &read("lessons/lab-at-most-once/starter.js")).unwrap().finish();
    let sandbox = quorum_quickjs::Sandbox::new("f => text => [f(text)]", "", "text => text + '!'").unwrap();
    json!({
        "id": <JavaScript as Family>::ID, "fails": report.failure.map(|failure| failure.test),
        "sandbox": sandbox.call(&["hello"]).unwrap(), "missing": quorum_http::Response::missing().status,
    })
}
