//! A program that uses the public API of release 27e1408d. It has to compile as it is, and give the same results.
#![allow(deprecated, unused, unused_qualifications, clippy::all, reason = "these files are frozen")]

#[path = "program/jobs_names.rs"]
mod jobs_names;
#[path = "program/scene_names.rs"]
mod scene_names;

use quorum_checker::search_job::SearchResult;
use quorum_isolation::{Ending, History, Level, Step, Transaction, Verdict};
use quorum_jobs::{Jobs, SweepJob};
use quorum_kernel::LabProtocol;
use quorum_programs::Language;
use quorum_protocols as all;
use quorum_scene_core::{Listing, i18n};
use serde_json::{Value, json};

/// `read` returns a file of the release.
pub fn run(read: &dyn Fn(&str) -> String) -> Value {
    let ids = [all::checkout::Checkout::ID, all::service_mesh::ServiceMesh::ID, all::autoscaler::Autoscaler::ID];
    let languages = Language::ALL.map(|language| (language.id(), language.main_file()));
    let (entries, errors) = i18n::entries(&read("zh.ftl"));
    json!({
        "families": ids.map(|id| (id, all::family_of(id))).into_iter().collect::<Value>(),
        "languages": languages.into_iter().collect::<Value>(), "catalog": [entries.len(), errors.len()],
        "listing": Listing::of::<quorum_raft::Family>("rpc").unwrap().view.scenario(7).protocol,
        "jobs": jobs(&all::jobs()), "isolation": write_skew(), "roster": roster(),
    })
}

fn jobs(jobs: &Jobs) -> Value {
    let sweep = SweepJob { seeds: 0..100, mutant: Some("forgets-calls".to_owned()), ..SweepJob::default() };
    let report = sweep.run(jobs.protocol("rpc").unwrap().info, None).unwrap();
    let search = jobs.declared("rpc", Some("forgets-calls"), 1).unwrap();
    let SearchResult::Found(found) = quorum_testing::variants::search(jobs, &search) else { panic!("it has a bug") };
    json!({ "seed": report.first_bad.map(|(_, seed)| seed), "property": found.property })
}

fn write_skew() -> Value {
    let mut history = History::default();
    let keys = ["x", "y"].map(|name| history.key(name.into()));
    for (position, [read, written]) in [(0, keys), (1, [keys[1], keys[0]])] {
        let steps = vec![Step::Read(read, Box::new([])), Step::Write(written, history.value(written, "1".into()))];
        let (client, ending) = (position.to_string().into(), Ending::Committed(position + 2));
        history.transactions.push(Transaction { position, client, call: Some(position), ending, steps });
    }
    let verdicts = quorum_isolation::judge(&history, quorum_isolation::default_steps(&history)).unwrap();
    Level::ALL
        .iter()
        .zip(verdicts)
        .map(|(level, verdict)| (level.id(), matches!(verdict, Verdict::Allowed(_))))
        .collect()
}

fn roster() -> Value {
    let csv =
        "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7)\nPoints Possible,,,,,5\n\"Lovelace, Ada\",1,2,ada,A,\n";
    let roster = quorum_files::roster::read(csv.as_bytes()).unwrap();
    json!([roster.members[0].name, roster.members[0].key, roster.assignment("quiz").unwrap().hundredths])
}
