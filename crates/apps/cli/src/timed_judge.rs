//! Runs a [`Judge`] in a thread, so that the command line can stop waiting for slow code.

use std::{
    sync::mpsc::{self, Receiver, RecvTimeoutError},
    time::{Duration, Instant},
};

use quorum_javascript::{External, Judge, Report};
use quorum_kernel::Text;
use quorum_lab_processes::{Fault, Launch, Progress};

/// How many reports the thread can be ahead.
const REPORTS_MAX: usize = 64;

#[derive(Clone, Copy)]
pub enum TimeLimit {
    /// For the whole job.
    Total(Duration),
    /// For each seed, and each slice of a search.
    WithoutProgress(Duration),
}

/// A thread can't be stopped, so code that's stuck runs until the program ends.
pub struct TimedJudge {
    limit: TimeLimit,
    started: Instant,
    reports: Receiver<Result<Progress, Fault>>,
    pub progress: Progress,
}

impl TimedJudge {
    /// Fails if `prepare` does. Without a program, the code is JavaScript.
    pub fn start(
        limit: TimeLimit,
        program: Option<(Launch, External)>,
        threads: Option<usize>,
        prepare: impl Fn() -> Result<Judge, Text> + Send + Sync + 'static,
    ) -> Result<Self, Text> {
        let (sender, reports) = mpsc::sync_channel(REPORTS_MAX);
        quorum_lab_processes::spawn(move || {
            let last =
                quorum_lab_processes::judge(prepare, program, threads, |progress| sender.send(Ok(progress)).is_ok());
            sender.send(last).is_ok()
        });
        let progress = reports.recv().expect("the judge sends a first report").map_err(|fault| fault.why)?;
        Ok(Self { limit, started: Instant::now(), reports, progress })
    }

    /// The results so far.
    pub fn report(&self) -> &Report {
        &self.progress.report
    }

    /// Waits for the next report. Returns false if the time is up.
    pub fn advance(&mut self) -> Result<bool, Fault> {
        let left = match self.limit {
            TimeLimit::Total(limit) => limit.checked_sub(self.started.elapsed()),
            TimeLimit::WithoutProgress(limit) => Some(limit),
        };
        match left.map(|left| self.reports.recv_timeout(left)) {
            Some(Ok(progress)) => self.progress = progress?,
            None | Some(Err(RecvTimeoutError::Timeout)) => return Ok(false),
            Some(_) => panic!("the judge ended without a result"),
        }
        Ok(true)
    }
}
