//! The programs of a family, which the page starts in workers when it needs them.
//!
//! The engine receives [`EngineRequest`]s and answers each with a [`WorkerMessage`]. The other program is in [`search`], so
//! that watching a run doesn't download it. A family that has games also has a [`board`].

pub mod search;

pub use quorum_game_worker::{board, now_ms, send_json};

use quorum_scene::{EngineRequest, Family, Problem, Text, WorkerMessage};
use quorum_timed_engine::Engine;

use quorum_game_worker::{self as worker, Message};

/// Handles commands for as long as the worker lives.
pub fn serve<F: Family>() {
    serve_with::<F>("", |_| false);
}

/// Like [`serve`], for an engine that has more English text than its protocols' and can do other jobs. `other_job` gets
/// every message that's a text, and returns whether it has handled it.
pub fn serve_with<F: Family>(words: &str, other_job: fn(&str) -> bool) {
    let mut engine = Engine::of::<F>();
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
    worker::send_bytes(WorkerMessage::ready_bytes(&(F::english().concat() + words)));
}
