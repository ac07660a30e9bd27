//! A family's program, which the page starts in one worker for a run, and in others for searches, checks and grading.
//!
//! It first sends [`WorkerMessage::Ready`]. It then answers each [`EngineRequest`] with a [`WorkerMessage`], both in postcard.
//! The other jobs come as JSON.

mod search;

pub use quorum_game_worker::{now_ms, send_json};

use quorum_game_worker::{self as worker, Message};
use quorum_jobs::Jobs;
use quorum_kernel::{Family, Text};
use quorum_scene::{EngineRequest, Problem, WorkerMessage};
use quorum_timed_engine::Engine;

/// Handles commands and jobs for as long as the worker lives.
pub fn serve<F: Family>(jobs: Jobs) {
    listen(Engine::of::<F>(), search::handler(jobs), &F::english());
}

/// Like [`serve`], for an engine with jobs of its own. `other_job` gets every message that's a text, and returns whether
/// it has handled it.
pub fn serve_with<F: Family>(other_job: fn(&str) -> bool) {
    listen(Engine::of::<F>(), Box::new(other_job), &F::english());
}

type OtherJob = Box<dyn Fn(&str) -> bool>;

/// It isn't generic, so that it's compiled once for all families.
fn listen(mut engine: Engine, other_job: OtherJob, english: &[&str]) {
    worker::on_message(move |message| {
        let request = match message {
            Message::Bytes(bytes) => EngineRequest::from_bytes(&bytes),
            Message::Json(json) if other_job(&json) => return,
            Message::Json(_) => None,
        };
        let answer = match request {
            Some(request) => engine.answer(request),
            // The page is another version, so it's told to reload.
            None => Err(Problem { text: Text::new("problem-engine") }),
        };
        worker::send_bytes(WorkerMessage::Answer(answer).to_bytes());
    });
    worker::send_bytes(WorkerMessage::ready_bytes(&english.concat()));
}
