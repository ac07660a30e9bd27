//! Runs a [`Judge`] in a thread, so that the command line can stop waiting for slow code.

use std::{
    sync::mpsc::{self, Receiver, RecvTimeoutError},
    thread,
    time::{Duration, Instant},
};

use quorum_javascript::{Judge, Report};
use quorum_kernel::Text;

/// The same as a main thread's stack, in bytes.
const STACK_BYTES: usize = 8 << 20;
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
    reports: Receiver<Result<Report, Text>>,
    report: Report,
}

impl TimedJudge {
    /// Fails if `prepare` does.
    pub fn start(
        limit: TimeLimit,
        prepare: impl FnOnce() -> Result<Judge, Text> + Send + 'static,
    ) -> Result<Self, Text> {
        let (sender, reports) = mpsc::sync_channel(REPORTS_MAX);
        let work = move || match prepare() {
            Ok(mut judge) => {
                while sender.send(Ok(judge.report().clone())).is_ok() && !judge.report().is_finished {
                    judge.advance();
                }
            }
            Err(why) => drop(sender.send(Err(why))),
        };
        thread::Builder::new().stack_size(STACK_BYTES).spawn(work).expect("a thread can be started");
        let report = reports.recv().expect("the judge sends a first report")?;
        Ok(Self { limit, started: Instant::now(), reports, report })
    }

    /// The results so far.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Waits for the next report. Returns false if the time is up.
    pub fn advance(&mut self) -> bool {
        let left = match self.limit {
            TimeLimit::Total(limit) => limit.checked_sub(self.started.elapsed()),
            TimeLimit::WithoutProgress(limit) => Some(limit),
        };
        match left.map(|left| self.reports.recv_timeout(left)) {
            Some(Ok(Ok(report))) => self.report = report,
            None | Some(Err(RecvTimeoutError::Timeout)) => return false,
            Some(_) => panic!("the judge ended without a result"),
        }
        true
    }
}
