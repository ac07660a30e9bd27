//! The worker that searches for violations: a second WebAssembly program, which the page loads when it's needed.
//!
//! It receives [`SearchRequest`]s and sends [`SearchReply`]s, both as JSON. It works in slices and handles messages
//! between them, so a search can be paused. To cancel a search, the page terminates the worker.
//!
//! It's the only program with all protocols, so it also checks lessons and grades hand-ins ([`ToolRequest`]).

use std::{cell::RefCell, rc::Rc};

use js_sys::{Date, Function};
use quorum_checker::{
    Limit,
    search_job::{RunningSearch, SearchJob, SearchReply, SearchRequest, SearchResult},
};
use quorum_dispatch::begin;
use quorum_kernel::{Method, Text};
use quorum_lesson::ToolRequest;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

/// The length of a slice, in milliseconds. After each slice, the worker reports its progress and handles messages.
const SLICE_MS: f64 = 100.0;
/// How many states are searched before the worker checks the time.
const STEP: usize = 256;

/// The state of the worker.
struct SearchWorker {
    search: Option<Box<dyn RunningSearch>>,
    /// The JavaScript callback that runs the next slice.
    run_slice: Option<Function>,
    /// How many states are searched, or seeds run, before the worker checks the time.
    step: usize,
    /// The maximum memory of this program, in bytes.
    bytes_max: u64,
    paused: bool,
    /// Whether the next slice is scheduled.
    scheduled: bool,
    /// The time spent searching, in milliseconds.
    spent_ms: f64,
}

fn main() {
    let worker = Rc::new(RefCell::new(SearchWorker {
        search: None,
        run_slice: None,
        step: STEP,
        bytes_max: 0,
        paused: false,
        scheduled: false,
        spent_ms: 0.0,
    }));
    let run_slice = {
        let worker = worker.clone();
        Closure::<dyn FnMut()>::new(move || slice(&worker)).into_js_value().unchecked_into::<Function>()
    };
    worker.borrow_mut().run_slice = Some(run_slice);
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| handle(&worker, &event));
    scope().set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    send(&SearchReply::Ready);
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

fn send(reply: &impl serde::Serialize) {
    let json = serde_json::to_string(reply).expect("plain data");
    // Posting only fails if the page is gone, so there's nothing left to do.
    let _ignored = scope().post_message(&JsValue::from_str(&json));
}

fn handle(worker: &Rc<RefCell<SearchWorker>>, event: &MessageEvent) {
    let json = event.data().as_string().unwrap_or_default();
    if let Ok(request) = serde_json::from_str(&json) {
        return run_tool(&request);
    }
    match serde_json::from_str(&json).ok() {
        Some(SearchRequest::Begin(job)) => start(worker, &job),
        Some(SearchRequest::Pause) => worker.borrow_mut().paused = true,
        Some(SearchRequest::Resume) => {
            worker.borrow_mut().paused = false;
            schedule_slice(worker);
        }
        // The page is another version, so it's told to reload.
        None => send(&SearchReply::Refused(Text::new("search-other-version"))),
    }
}

fn run_tool(request: &ToolRequest) {
    match request {
        ToolRequest::Check(lesson) => send(&Ok::<_, Text>(quorum_dispatch::check_json(lesson))),
        ToolRequest::Grade { lesson, hand_in } => send(&quorum_dispatch::grade(lesson, hand_in)),
        ToolRequest::Capture(recording) => send(&quorum_dispatch::capture(recording)),
    }
}

fn start(worker: &Rc<RefCell<SearchWorker>>, job: &SearchJob) {
    match begin(job) {
        Ok(search) => {
            {
                let mut worker = worker.borrow_mut();
                worker.search = Some(search);
                worker.bytes_max = job.limits.bytes;
                if let Method::Sweep { .. } = job.method {
                    worker.step = 1;
                }
            }
            schedule_slice(worker);
        }
        Err(bad) => send(&SearchReply::Refused(bad.text())),
    }
}

/// Schedules the next slice. Messages that have arrived by then are handled first.
fn schedule_slice(worker: &Rc<RefCell<SearchWorker>>) {
    let mut worker = worker.borrow_mut();
    if worker.paused || worker.search.is_none() || worker.scheduled {
        return;
    }
    let set = worker.run_slice.as_ref().map(|run_slice| scope().set_timeout_with_callback(run_slice));
    worker.scheduled = set.is_some_and(|set| set.is_ok());
}

fn slice(worker: &Rc<RefCell<SearchWorker>>) {
    let ended = {
        let mut worker = worker.borrow_mut();
        worker.scheduled = false;
        !worker.paused && worker.work()
    };
    if !ended {
        schedule_slice(worker);
    }
}

impl SearchWorker {
    /// Searches for one slice and reports the progress. Returns whether the search has ended.
    fn work(&mut self) -> bool {
        let Some(search) = &mut self.search else { return true };
        let begun = Date::now();
        let end = loop {
            match search.advance(self.step, 1) {
                Ok(Some(end)) => break Some(Ok(end)),
                Ok(None) if allocated_bytes() > self.bytes_max => break Some(Ok(SearchResult::Stopped(Limit::Bytes))),
                Ok(None) if Date::now() - begun >= SLICE_MS => break None,
                Ok(None) => {}
                Err(bad) => break Some(Err(bad)),
            }
        };
        self.spent_ms += Date::now() - begun;
        let (progress, spent) = (search.progress(), self.spent_ms as u32);
        let ended = end.is_some();
        send(&match end {
            None => SearchReply::Progress(progress, spent),
            Some(Ok(end)) => SearchReply::Ended(progress, spent, end),
            Some(Err(bad)) => SearchReply::Refused(bad.text()),
        });
        if ended {
            self.search = None;
        }
        ended
    }
}

/// The memory that this program has allocated, in bytes.
fn allocated_bytes() -> u64 {
    let memory: js_sys::WebAssembly::Memory = wasm_bindgen::memory().unchecked_into();
    let buffer: js_sys::ArrayBuffer = memory.buffer().unchecked_into();
    buffer.byte_length().into()
}
