//! The benchmarks that run in the browser.

use quorum_checker::search_job::{SearchReply, SearchRequest, SearchResult};
use quorum_e2e::{LAPTOP, visit};
use quorum_kernel::{Budget, Fault};
use serde_json::Value;

use crate::rates::Rates;

/// Measures the throughput of the wasm build. Its page is in the site's `bench/` folder.
pub fn rates() -> Rates {
    let mut found = None;
    visit("bench-rates", LAPTOP, |page| {
        page.go("bench/index.html");
        let text = page.until("the rates", "one('body[data-done]')?.innerText", Value::Null);
        found = text.as_str().map(|text| serde_json::from_str(text).unwrap_or_else(|why| panic!("{text}: {why}")));
    });
    found.expect("the page reported its results")
}

/// How many times the worker searches. The fastest round counts.
const ROUNDS: usize = 3;

/// Sends a request to a new search worker, and returns its final reply.
const SEARCH_SCRIPT: &str = "const done = arguments[arguments.length - 1];
    const worker = new Worker(quorumSite.programs + 'engine.js?search-raft');
    worker.onerror = why => done(String(why.message));
    worker.onmessage = ({ data }) => {
        if (typeof data !== 'string') worker.postMessage(REQUEST);
        else if (data.startsWith('{\"ended') || data.startsWith('{\"refused')) { worker.terminate(); done(data); }
    };";

/// Runs the native benchmark's search in the page's worker. Returns states per second of the worker's working time.
pub fn search() -> f64 {
    let mut job = quorum_raft::Family::searcher().declared("raft", None, 1).expect("Raft declares a search");
    job.budget = Budget::NONE.with(Fault::Fire, 2);
    let request = serde_json::to_string(&SearchRequest::Begin(Box::new(job))).expect("plain data");
    let script = SEARCH_SCRIPT.replace("REQUEST", &serde_json::to_string(&request).expect("a string"));
    let mut best = 0.0_f64;
    visit("bench-search", LAPTOP, |page| {
        page.open_sandbox();
        for _ in 0..ROUNDS {
            let reply = page.run(&script);
            let reply = reply.as_str().unwrap_or_default();
            let Ok(SearchReply::Ended(progress, ms, SearchResult::Complete { .. })) = serde_json::from_str(reply)
            else {
                panic!("unexpected reply from the worker: {reply}");
            };
            best = best.max(progress.states as f64 * 1e3 / f64::from(ms));
        }
    });
    best
}
