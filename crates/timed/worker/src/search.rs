//! Searches for violations, checks lessons and grades hand-ins.
//!
//! The worker receives [`SearchRequest`]s and [`ToolRequest`]s, and answers in JSON.
//! Before a search's first [`SearchReply`], it sends its scope. It searches in slices and
//! handles messages between them, so a search can be paused. To cancel a search, the page terminates the worker.

use std::{cell::RefCell, rc::Rc};

use quorum_checker::{
    Limit,
    search_job::{RunningSearch, SearchJob, SearchReply, SearchRequest, SearchResult},
};
use quorum_jobs::{Jobs, check_json};
use quorum_kernel::Text;
use quorum_lesson::ToolRequest;

use quorum_game_worker::{allocated_bytes, later, now_ms, send_json};

/// The length of a slice, in milliseconds. After each slice, the worker reports its progress and handles messages.
const SLICE_MS: f64 = 100.0;
/// How many states are searched before the worker checks the time.
const STEP: usize = 256;

/// The state of the worker.
struct SearchWorker {
    search: Option<Box<dyn RunningSearch>>,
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

/// Returns the function that handles these requests.
pub fn handler(jobs: Jobs) -> crate::OtherJob {
    let worker = Rc::new(RefCell::new(SearchWorker {
        search: None,
        step: STEP,
        bytes_max: 0,
        paused: false,
        scheduled: false,
        spent_ms: 0.0,
    }));
    Box::new(move |json| {
        handle(&jobs, &worker, json);
        true
    })
}

fn send(reply: &impl serde::Serialize) {
    send_json(&serde_json::to_string(reply).expect("plain data"));
}

fn handle(jobs: &Jobs, worker: &Rc<RefCell<SearchWorker>>, json: &str) {
    if let Ok(request) = serde_json::from_str(json) {
        return run_tool(jobs, &request);
    }
    match serde_json::from_str(json).ok() {
        Some(SearchRequest::Begin(job)) => start(jobs, worker, &job),
        Some(SearchRequest::Pause) => worker.borrow_mut().paused = true,
        Some(SearchRequest::Resume) => {
            worker.borrow_mut().paused = false;
            schedule_slice(worker);
        }
        // The page is another version, so it's told to reload.
        None => send(&SearchReply::Refused(Text::new("search-other-version"))),
    }
}

fn run_tool(jobs: &Jobs, request: &ToolRequest) {
    match request {
        ToolRequest::Check(lesson) => send(&Ok::<_, Text>(check_json(lesson, |lesson| jobs.check_own_part(lesson)))),
        ToolRequest::Solve(lesson) => send(&Ok::<_, Text>(jobs.solve(lesson))),
        ToolRequest::Assign(order) => send(&jobs.assign(order)),
        ToolRequest::Grade { lesson, hand_in } => send(&jobs.grade(lesson, hand_in)),
        ToolRequest::Capture(recording) => send(&jobs.capture(recording)),
        ToolRequest::Author(request) => send(&jobs.author(request)),
    }
}

fn start(jobs: &Jobs, worker: &Rc<RefCell<SearchWorker>>, job: &SearchJob) {
    if let Some(why) = jobs.objection(job) {
        return send(&SearchReply::Refused(why));
    }
    match jobs.begin(job) {
        Ok(search) => {
            send(&jobs.scope(job));
            {
                let mut worker = worker.borrow_mut();
                worker.search = Some(search);
                worker.bytes_max = job.limits.bytes;
                if job.is_sweep() {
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
    let mut state = worker.borrow_mut();
    if state.paused || state.search.is_none() || state.scheduled {
        return;
    }
    state.scheduled = true;
    let worker = worker.clone();
    later(move || slice(&worker));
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
        let begun = now_ms();
        let end = loop {
            match search.advance(self.step, 1) {
                Ok(Some(end)) => break Some(Ok(end)),
                Ok(None) if allocated_bytes() > self.bytes_max => break Some(Ok(SearchResult::Stopped(Limit::Bytes))),
                Ok(None) if now_ms() - begun >= SLICE_MS => break None,
                Ok(None) => {}
                Err(bad) => break Some(Err(bad)),
            }
        };
        self.spent_ms += now_ms() - begun;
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
