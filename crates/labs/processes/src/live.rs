//! Answers a lab's page for `quorum serve -- COMMAND`. A request can choose tests and calls, but never the command.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use quorum_javascript::{Assignment, Judge};
use quorum_kernel::{Text, text};
use quorum_lesson::{Lesson, LessonFault};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{Fault, Launch, Progress, process::Process, session};

/// Tests stop if no page has asked about them for this long. A tab in the background only asks once a minute.
const PATIENCE: Duration = Duration::from_secs(90);

/// A request from `www/workshop/workshop-local.js`, or from the stage's engine.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
enum Request {
    /// Asks for the program's current code.
    Code,
    /// Starts the tests of the step with this index, and asks for the job's number.
    Test {
        lesson: String,
        step: usize,
        attack: bool,
    },
    /// Asks for a job's progress.
    Report(u64),
    Stop(u64),
    Call {
        build: String,
        line: String,
    },
}

struct Job {
    asked: Instant,
    progress: Option<Result<Progress, Fault>>,
}

/// A local program that pages can test and call.
pub struct Live {
    launch: Launch,
    /// The number of the last job, and those that pages still wait for.
    jobs: Mutex<(u64, BTreeMap<u64, Job>)>,
    /// The test that failed last time, which runs early.
    failed: Mutex<Option<&'static str>>,
    /// The process that answers the stage, with its build.
    stage: Mutex<Option<(String, Process)>>,
}

impl Live {
    /// Nothing runs until a page asks for it.
    pub fn new(launch: Launch) -> Arc<Self> {
        Arc::new(Self { launch, jobs: Mutex::default(), failed: Mutex::default(), stage: Mutex::default() })
    }

    /// Answers a request in JSON. `None` if it isn't one.
    pub fn answer(self: &Arc<Self>, request: &[u8]) -> Option<Value> {
        let jobs = || self.jobs.lock().expect("no thread panics");
        Some(match serde_json::from_slice(request).ok()? {
            Request::Code => self.launch.program().code().into(),
            Request::Test { lesson, step, attack } => json!(self.start(&lesson, step, attack).map_err(Fault::from)),
            Request::Report(number) => jobs().1.get_mut(&number).map(|job| {
                job.asked = Instant::now();
                json!(job.progress)
            })?,
            Request::Stop(number) => jobs().1.remove(&number).is_some().into(),
            Request::Call { build, line } => json!(self.call(build, &line).map_err(|fault| fault.why)),
        })
    }

    fn start(self: &Arc<Self>, lesson: &str, step: usize, attack: bool) -> Result<u64, Text> {
        let lesson = Lesson::parse(lesson).map_err(LessonFault::into_problem)?;
        let assignment = quorum_javascript::assignment(&lesson, step).ok_or_else(|| text!("problem-engine"))?;
        let (last, jobs) = &mut *self.jobs.lock().expect("no thread panics");
        jobs.retain(|_, job| job.asked.elapsed() < PATIENCE);
        *last += 1;
        jobs.insert(*last, Job { asked: Instant::now(), progress: None });
        let (live, number) = (self.clone(), *last);
        session::spawn(move || live.update(number, live.test(number, assignment, attack)));
        Ok(number)
    }

    fn test(&self, number: u64, assignment: Assignment, attack: bool) -> Result<Progress, Fault> {
        let program = self.launch.program();
        let code = program.code();
        let failed = || self.failed.lock().expect("no thread panics");
        let preferred = failed().filter(|_| !attack);
        let prepare = move || {
            let mut judge = Judge::usual(&assignment, &code, attack)?;
            preferred.inspect(|id| judge.prefer(id));
            Ok(judge)
        };
        let program = Some((self.launch.clone(), program));
        let last = session::judge(prepare, program, None, |progress| self.update(number, Ok(progress)))?;
        if last.report.is_finished && !attack {
            *failed() = last.report.failure.as_ref().map(|failure| failure.test);
        }
        Ok(last)
    }

    /// Returns whether a page still waits for the job.
    fn update(&self, number: u64, progress: Result<Progress, Fault>) -> bool {
        let (_, jobs) = &mut *self.jobs.lock().expect("no thread panics");
        jobs.retain(|_, job| job.asked.elapsed() < PATIENCE);
        jobs.get_mut(&number).map(|job| job.progress = Some(progress)).is_some()
    }

    fn call(&self, build: String, line: &str) -> Result<String, Fault> {
        let mut stage = self.stage.lock().expect("no thread panics");
        let mut process = match stage.take_if(|(running, _)| *running == build) {
            Some((_, process)) => process,
            None if self.launch.program().build.as_ref() == Some(&build) => Process::start(&self.launch)?,
            None => return Err(text!("node-program-changed").into()),
        };
        // A second line would get a second answer, which the next call would take for its own.
        let answer = process.ask(&line.replace(['\n', '\r'], " "))?;
        *stage = Some((build, process));
        Ok(answer)
    }
}
