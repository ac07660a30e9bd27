//! Work that takes time: a server does one job after another, and the others wait in a bounded queue.

use std::collections::VecDeque;

use quorum_kernel::{Effects, Protocol};
use serde::Serialize;

/// A part of a server's memory. The first job is being served, and ends when the server's timer for it expires.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Queue<J> {
    /// Each job with the ticks that it takes. A server doesn't know them in advance, so nobody sees them.
    #[serde(skip)]
    jobs: VecDeque<(J, u32)>,
    /// How many jobs didn't fit.
    pub rejected: u32,
}

impl<J> Default for Queue<J> {
    fn default() -> Self {
        Self { jobs: VecDeque::new(), rejected: 0 }
    }
}

impl<J> Queue<J> {
    /// Adds a job, and starts it if it's the only one.
    ///
    /// # Errors
    /// Returns the job if `limit` others are already waiting.
    pub fn offer<P: Protocol>(
        &mut self,
        (job, ticks): (J, u32),
        limit: u32,
        timer: P::Timer,
        fx: &mut Effects<'_, P>,
    ) -> Result<(), J> {
        if self.len() > limit {
            self.rejected += 1;
            return Err(job);
        }
        if self.is_empty() {
            fx.set_timer(timer, ticks..=ticks);
        }
        self.jobs.push_back((job, ticks));
        Ok(())
    }

    /// Returns the job whose timer has expired, and starts the next one.
    ///
    /// # Panics
    /// If there's no job.
    pub fn finish<P: Protocol>(&mut self, timer: P::Timer, fx: &mut Effects<'_, P>) -> J {
        let (job, _) = self.jobs.pop_front().expect("only a busy server has a timer");
        if let Some(&(_, ticks)) = self.jobs.front() {
            fx.set_timer(timer, ticks..=ticks);
        }
        job
    }

    /// Removes these jobs, unless they've started. Returns whether there was one.
    pub fn cancel(&mut self, is_canceled: impl Fn(&J) -> bool) -> bool {
        let (before, mut positions) = (self.len(), 0..);
        self.jobs.retain(|(job, _)| positions.next() == Some(0) || !is_canceled(job));
        self.len() < before
    }

    /// The jobs, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = &J> {
        self.jobs.iter().map(|(job, _)| job)
    }

    /// The number of jobs, including the one that's being served.
    pub fn len(&self) -> u32 {
        u32::try_from(self.jobs.len()).unwrap_or(u32::MAX)
    }

    pub fn is_empty(&self) -> bool {
        self.jobs.is_empty()
    }

    /// The number of jobs that haven't started.
    pub fn waiting(&self) -> u32 {
        self.len().saturating_sub(1)
    }
}
