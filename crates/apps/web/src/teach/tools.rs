//! The connection to a family's worker that checks lessons and grades hand-ins (`crates/timed/worker/src/search.rs`). For
//! lessons with code, that's the engine of `crates/labs/javascript`.

use std::{cell::Cell, rc::Rc};

use gloo::timers::callback::Timeout;
use quorum_kernel::{Program, Text};
use quorum_lesson::{GRADING_MS_MAX, ToolRequest};
use serde::de::DeserializeOwned;
use wasm_bindgen::JsValue;

use crate::platform::{Answers, Worker, engine};

/// The worker is loaded for the first request, and again after it broke. Dropping this stops it.
pub struct Tools {
    protocol: String,
    worker: Option<Worker>,
    answers: Answers<String>,
}

impl Tools {
    pub fn of(protocol: &str) -> Self {
        Self { protocol: protocol.to_owned(), worker: None, answers: Answers::new() }
    }

    pub async fn ask<T: DeserializeOwned>(&mut self, request: &ToolRequest) -> Result<T, Text> {
        serde_json::from_str(&self.ask_in_time(request).await?).map_err(|_| Text::new("teach-no-worker"))?
    }

    async fn ask_in_time(&mut self, request: &ToolRequest) -> Result<String, Text> {
        // One student's code must not block the whole class. Without an answer, the worker is stopped.
        let (answers, is_late) = (self.answers.clone(), Rc::new(Cell::new(false)));
        let late = is_late.clone();
        let _deadline = (self.protocol == Program::PROTOCOL)
            .then(|| Timeout::new(GRADING_MS_MAX, move || late.set(answers.give_up())));
        let answer = self.send(&serde_json::to_string(request).unwrap_or_default()).await;
        answer.ok_or_else(|| if is_late.get() { Text::new("node-too-slow") } else { Text::new("teach-no-worker") })
    }

    async fn send(&mut self, request: &str) -> Option<String> {
        let worker = match self.worker.take() {
            Some(worker) => worker,
            None => self.answers.load(&engine::script(&self.protocol), read, |_| ()).await?,
        };
        worker.send(request);
        let answer = self.answers.next().await?;
        self.worker = Some(worker);
        Some(answer)
    }
}

fn read(data: JsValue) -> Option<String> {
    data.as_string().or_else(|| engine::read(data).map(|_| String::new()))
}
