//! Lets the lab's tests use a running program.

use std::{
    cell::RefCell,
    panic::{AssertUnwindSafe, catch_unwind, resume_unwind},
    rc::Rc,
    sync::{Arc, Mutex, atomic::Ordering::Relaxed, mpsc},
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use quorum_javascript::{External, Failure, Judge, Recap, Report, Runner, attach};
use quorum_kernel::{Text, text};
use serde::Serialize;

use crate::{Fault, Launch, purity::Checked};

/// How long the tests of one hand-in can take. A program has to be built, and Python is slower than JavaScript.
/// Gradescope gives up after ten minutes, without any feedback.
pub const PROGRAM_TIME: Duration = Duration::from_secs(480);

/// The same as a main thread's stack, in bytes.
const STACK_BYTES: usize = 8 << 20;
/// The longest parts of the tests leave no work for more threads, and each one starts a process.
const THREADS_MAX: usize = 8;

/// Says that [`PROGRAM_TIME`] has passed.
pub fn too_slow() -> Text {
    text!("node-program-too-slow", minutes = PROGRAM_TIME.as_secs() / 60)
}

/// The results of tests so far, as the page's workshop reads them.
#[derive(Clone, Debug, Serialize)]
pub struct Progress {
    /// The tests. The recording of a failure opens without the program.
    #[serde(flatten)]
    pub report: Report,
    /// The failure's recap.
    pub recap: Option<Recap>,
}

#[derive(Clone)]
pub struct Session {
    program: Rc<RefCell<Checked>>,
    launch: Launch,
}

impl Runner for Session {
    fn ask(&mut self, _: &str, call: &str) -> Result<String, Text> {
        let is_late =
            self.launch.is_canceled.load(Relaxed) || self.launch.deadline.is_some_and(|end| end < Instant::now());
        let answer = if is_late { Err(too_slow().into()) } else { self.program.borrow_mut().ask(call) };
        // Tests rely on replaying their runs. After a fault they can't, so this unwinds to `Session::run`.
        Ok(answer.unwrap_or_else(|fault| resume_unwind(Box::new(fault))))
    }

    fn can_go_away(&self) -> bool {
        false
    }
}

impl Session {
    /// Starts a program, and lets `work` run its code on this thread. `program` has to name its build.
    pub fn run<T>(launch: &Launch, program: &External, work: impl FnOnce(&Self) -> T) -> Result<T, Fault> {
        let session =
            Self { program: Rc::new(RefCell::new(Checked::start(launch, &program.files)?)), launch: launch.clone() };
        attach(Some(Box::new(session.clone())));
        let result = catch_unwind(AssertUnwindSafe(|| work(&session)));
        attach(None);
        let result = result.map_err(|cause| *cause.downcast::<Fault>().unwrap_or_else(|panic| resume_unwind(panic)))?;
        session.program.borrow_mut().confirm().map(|()| result)
    }

    /// Puts the program's answers and the report into the recording of a failure.
    fn record(&self, progress: &mut Progress) {
        // Hidden state could be the real cause of the failure.
        self.program.borrow_mut().is_thorough = true;
        let Some(mut program) = progress.report.failure.as_ref().and_then(Failure::recorded_program) else { return };
        let mut report = serde_json::to_value(&progress).expect("plain data");
        report["failure"]["recording"].take();
        program.report = Some(report);
        progress.report.failure.iter_mut().for_each(|failure| failure.recording = failure.recording_with(&program));
    }
}

/// Starts a thread that can run a [`Judge`].
pub fn spawn<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    thread::Builder::new().stack_size(STACK_BYTES).spawn(work).expect("a thread can be started")
}

/// Runs a judge to its end, or until `report` returns false. `report` only gets the reports before the last one.
/// Each thread prepares a judge of its own, and by default there's one per core. Without a program, the code is JavaScript.
///
/// # Errors
/// If `prepare` fails, or if the program can't be tested.
pub fn judge(
    prepare: impl Fn() -> Result<Judge, Text> + Send + Sync + 'static,
    program: Option<(Launch, External)>,
    threads: Option<usize>,
    mut report: impl FnMut(Progress) -> bool,
) -> Result<Progress, Fault> {
    let threads = threads.unwrap_or_else(|| thread::available_parallelism().map_or(1, usize::from));
    let program = program.map(|(launch, program)| (Launch { is_canceled: Arc::default(), ..launch }, program));
    let (mut judge, prepare, mut helpers) = (prepare()?, Arc::new(prepare), Vec::new());
    let mut report = |judge: &Judge| report(Progress { report: judge.report().clone(), recap: None });
    // Starting a program can take a while, so the list of tests comes first.
    report(&judge);
    let result = with_program(program.as_ref(), |session| {
        // The parts for the helpers, which stop when this is dropped.
        let (mut spare, (sender, passed)) = (None, mpsc::channel());
        while !judge.report().is_finished && report(&judge) {
            judge.advance();
            passed.try_iter().for_each(|part| judge.skip(part));
            if spare.is_none() && !judge.spare_parts().is_empty() {
                let parts = Arc::downgrade(spare.insert(Arc::new(Mutex::new(judge.spare_parts()))));
                let shared = (prepare.clone(), program.clone(), parts, sender.clone());
                for (prepare, program, parts, sender) in vec![shared; threads.clamp(1, THREADS_MAX) - 1] {
                    helpers.push(spawn(move || {
                        let mut judge = prepare()?;
                        let next = std::iter::from_fn(|| parts.upgrade()?.lock().ok()?.pop());
                        let mut passing = next.filter(|part| judge.passes(*part, || parts.strong_count() > 0));
                        with_program(program.as_ref(), |_| passing.try_for_each(|part| sender.send(part)))
                    }));
                }
            }
        }
        drop(spare);
        let recap = judge.report().failure.as_ref().map(Failure::recap);
        let mut progress = Progress { report: judge.report().clone(), recap };
        session.inspect(|session| session.record(&mut progress));
        progress
    });
    // JavaScript can be stuck for minutes, but a program has to end cleanly, and its answers have to be confirmed.
    let Some((launch, _)) = program else { return result };
    let has_passed = result.is_ok() && judge.report().is_finished && judge.report().failure.is_none();
    launch.is_canceled.store(!has_passed, Relaxed);
    let faults = Vec::from_iter(helpers.into_iter().filter_map(|helper| helper.join().ok()?.err()));
    faults.into_iter().find(|_| has_passed).map_or(result, Err)
}

fn with_program<T>(program: Option<&(Launch, External)>, work: impl FnOnce(Option<&Session>) -> T) -> Result<T, Fault> {
    let Some((launch, program)) = program else { return Ok(work(None)) };
    Session::run(launch, program, |session| work(Some(session)))
}
