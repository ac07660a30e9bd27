//! The connection to the worker that checks lessons and grades hand-ins (`crates/search-worker`). For lessons with
//! code, that's `crates/node-engine`.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use futures_channel::oneshot;
use gloo::timers::callback::Timeout;
use quorum_kernel::Text;
use quorum_lesson::{GRADING_MS_MAX, Lesson, ToolRequest};
use quorum_scene::{WorkerMessage, i18n};
use serde::de::DeserializeOwned;
use wasm_bindgen::JsValue;

use crate::worker::Worker;

/// The worker is loaded for the first request, and again after it broke. Dropping this stops it.
#[derive(Default)]
pub struct Tools {
    worker: Option<Worker>,
    waiting: Rc<RefCell<Option<oneshot::Sender<String>>>>,
}

impl Tools {
    pub async fn ask<T: DeserializeOwned>(&mut self, request: &ToolRequest) -> Result<T, Text> {
        // One student's code must not block the whole class. Without an answer, the worker is stopped.
        let (waiting, is_late) = (self.waiting.clone(), Rc::new(Cell::new(false)));
        let late = is_late.clone();
        let _deadline =
            has_code(request).then(|| Timeout::new(GRADING_MS_MAX, move || late.set(waiting.take().is_some())));
        let answer = self.send(request).await.and_then(|json| serde_json::from_str(&json).ok());
        answer.unwrap_or_else(|| {
            Err(if is_late.get() { Text::new("node-too-slow") } else { Text::new("teach-no-worker") })
        })
    }

    async fn send(&mut self, request: &ToolRequest) -> Option<String> {
        let worker = match self.worker.take() {
            Some(worker) => worker,
            None => self.load(request).await?,
        };
        worker.send(&serde_json::to_string(request).ok()?);
        let answer = self.next_message().await?;
        self.worker = Some(worker);
        Some(answer)
    }

    async fn load(&self, request: &ToolRequest) -> Option<Worker> {
        let script = if has_code(request) { "engine.js?node" } else { "search-worker.js" };
        let (waiting, failing) = (self.waiting.clone(), self.waiting.clone());
        let receive = move |message| drop(waiting.take().map(|waiting| waiting.send(message)));
        let worker = Worker::load(script, read, receive, move |_| drop(failing.take()))?;
        // Its first message says that it's ready.
        self.next_message().await.and(Some(worker))
    }

    async fn next_message(&self) -> Option<String> {
        let (sender, message) = oneshot::channel();
        self.waiting.replace(Some(sender));
        message.await.ok()
    }
}

fn has_code(request: &ToolRequest) -> bool {
    let (ToolRequest::Check(json) | ToolRequest::Grade { lesson: json, .. } | ToolRequest::Capture(json)) = request;
    Lesson::parse_outline(json).is_ok_and(|lesson| lesson.runs_programs())
}

fn read(data: JsValue) -> Option<String> {
    data.as_string().or_else(|| {
        let WorkerMessage::Ready(text) = crate::engine::read(data)? else { return None };
        i18n::extend(&text);
        Some(text)
    })
}
