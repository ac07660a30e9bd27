//! The connection between the page and the engine: commands go in, and scenes come out.
//!
//! Each protocol family has its own program (`crates/timed/worker`), which runs in a worker. It's loaded when a run of that
//! family is opened.

use std::{cell::RefCell, rc::Rc};

use js_sys::Uint8Array;
use quorum_kernel::Text;
use quorum_protocol_list::{IDS, family_of};
use quorum_scene::{Answer, Command, EngineRequest, Problem, RunSource, WorkerMessage};

use crate::platform::{Answers, Worker, browser, engine::read};

thread_local! {
    /// The program of the engine that was closed last. The next page often needs the same one.
    static IDLE: RefCell<Option<Rc<EngineWorker>>> = const { RefCell::new(None) };
}

/// The engine. It has at most one open run.
#[derive(Clone, Default)]
pub struct EngineClient(Rc<RefCell<Workers>>);

#[derive(Default)]
struct Workers {
    /// The program with the open run.
    current: Option<Rc<EngineWorker>>,
    /// The program with the previous run, if a cluster of another family replaced it. That run can be opened again.
    replaced: Option<Rc<EngineWorker>>,
}

impl Drop for Workers {
    fn drop(&mut self) {
        if self.current.is_some() {
            IDLE.set(self.current.take());
        }
    }
}

impl EngineClient {
    /// Sends a command and returns the answer. Wait for the answer before you send the next command.
    pub async fn ask(&self, command: Command) -> Answer {
        let current = self.0.borrow().current.clone();
        if command == Command::Reopen {
            let replaced = self.0.borrow_mut().replaced.take();
            if let Some(replaced) = replaced {
                self.0.borrow_mut().current = Some(replaced.clone());
                return replaced.ask(Command::Look).await;
            }
        }
        if !command.opens_run() {
            let current = current.ok_or_else(|| Problem { text: Text::new("problem-nothing-open") })?;
            return current.ask(command).await;
        }
        let Some(family) = command.protocol().as_deref().and_then(family_of) else {
            return RunSource::refuse(command, IDS);
        };
        let next =
            current.clone().filter(|current| current.family == family).unwrap_or_else(|| EngineWorker::of(family));
        // If the new run can't be opened, the current one stays open.
        let reply = next.ask(command).await?;
        let mut programs = self.0.borrow_mut();
        programs.replaced = current.filter(|current| current.family != family);
        programs.current = Some(next);
        Ok(reply)
    }
}

/// A family's program in a worker.
struct EngineWorker {
    family: &'static str,
    /// `None` until the program has loaded.
    worker: RefCell<Option<Worker>>,
    answers: Answers<WorkerMessage>,
}

impl EngineWorker {
    fn of(family: &'static str) -> Rc<Self> {
        let idle = IDLE.with_borrow_mut(|idle| idle.take_if(|program| program.family == family));
        idle.unwrap_or_else(|| Rc::new(Self { family, worker: RefCell::default(), answers: Answers::new() }))
    }

    async fn ask(&self, command: Command) -> Answer {
        let unavailable = || Problem { text: Text::new("problem-engine") };
        let request = EngineRequest::new(command)?.to_bytes();
        if self.worker.borrow().is_none() {
            // If the program breaks later, its run can't continue.
            let worker = self.answers.load(&format!("engine.js?{}", self.family), read, browser::broke).await;
            self.worker.replace(Some(worker.ok_or_else(unavailable)?));
        }
        if let Some(worker) = &*self.worker.borrow() {
            worker.send_value(&Uint8Array::from(&request[..]));
        }
        match self.answers.next().await {
            Some(WorkerMessage::Answer(answer)) => answer,
            Some(WorkerMessage::Ready(_)) | None => Err(unavailable()),
        }
    }
}

/// An engine without a worker, for tests.
#[cfg(test)]
pub struct RaftEngine(quorum_timed_engine::Engine);

#[cfg(test)]
impl RaftEngine {
    pub fn new() -> Self {
        use quorum_kernel::Family;
        quorum_text::extend(&quorum_raft::Family::english().concat());
        Self(quorum_timed_engine::Engine::of::<quorum_raft::Family>())
    }

    pub fn ask(&mut self, command: Command) -> Option<quorum_scene::Scene> {
        self.0.handle(command).ok()?.into_scene()
    }
}
