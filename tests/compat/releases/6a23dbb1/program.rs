//! A program that uses the public API that's new in release 6a23dbb1. It has to compile as it is, and give the same results.
#![allow(deprecated, unused, unused_qualifications, clippy::all, reason = "these files are frozen")]

use quorum_checker::{Searcher, SweepJob, search_job::SearchResult};
use quorum_kernel::LabProtocol;
use quorum_protocols as all;
use serde_json::{Value, json};

pub fn run() -> Value {
    let ids = [all::chord::Chord::ID, all::clock_sync::ClockSync::ID, all::ricart_agrawala::RicartAgrawala::ID];
    let searcher: Searcher = [quorum_raft::Family::searcher()].into_iter().collect();
    json!({
        "families": ids.map(|id| (id, all::family_of(id))).into_iter().collect::<Value>(),
        "sweep": sweep(&searcher), "situation": situation(&searcher),
    })
}

fn sweep(searcher: &Searcher) -> Value {
    let job = SweepJob { seeds: 0..100, mutant: Some("forgets-calls".to_owned()), ..SweepJob::default() };
    let finding = searcher.sweep("rpc", &job).unwrap().unwrap().unwrap();
    json!({ "protocol": searcher.info("rpc").unwrap().id, "property": finding.property })
}

fn situation(searcher: &Searcher) -> Value {
    let job = searcher.declared("rpc", None, 1).unwrap().looking_for(&json!({ "sold": 1 }));
    let mut search = searcher.begin(&job).unwrap();
    let result = std::iter::repeat_with(|| search.advance(1_000, 1).unwrap()).flatten().next();
    let Some(SearchResult::Found(found)) = result else { panic!("the shop can sell something") };
    json!({ "goal": job.goal(), "actions": found.actions })
}
