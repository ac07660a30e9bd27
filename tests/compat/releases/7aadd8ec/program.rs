//! A program that uses the public API of release 7aadd8ec. It has to compile as it is, and give the same results.
#![allow(deprecated, unused, unused_qualifications, clippy::all, reason = "these files are frozen")]

#[path = "program/engine.rs"]
mod engine;
#[path = "program/latch.rs"]
mod latch;
#[path = "program/packages.rs"]
mod packages;
#[path = "program/runs.rs"]
mod runs;
#[path = "program/searches.rs"]
mod searches;

use quorum_kernel::{Family, LabProtocol};
use serde_json::{Value, json};

/// `read` returns a file of the release.
pub fn run(read: &dyn Fn(&str) -> String) -> Value {
    json!({
        "latch": generic::<latch::Latch, latch::Family>(latch::jobs()),
        "rpc": generic::<quorum_raft::rpc::Rpc, quorum_raft::Family>(quorum_raft::jobs()),
        "packages": packages::all(read),
    })
}

/// Each protocol adds a copy of the generic code, so this only runs with two small ones.
fn generic<P: LabProtocol, F: Family>(jobs: quorum_jobs::Jobs) -> Value {
    json!({ "runs": runs::all::<P>(), "searches": searches::all::<P>(&jobs), "engine": engine::all::<P, F>(&jobs) })
}
