//! Decides when a wait has failed. A wait has no deadline: it goes on for as long as the page makes progress.

use std::time::{Duration, Instant};

use crate::stopwatch::Stopwatch;

/// How long a page can go without progress. The slowest case is a lesson that plays at normal speed.
pub const QUIET_MAX: Duration = Duration::from_secs(30);
/// How often a wait has to call [`Patience::is_over`].
pub const CHECK_EVERY: Duration = Duration::from_millis(500);
/// How many scenes count as progress in one wait. Play can go on forever, and the wait still has to fail.
const SCENES_MAX: u32 = 100;

/// A sign that the page isn't stuck.
#[derive(Clone, Copy)]
pub enum Progress {
    /// A part of a job that ends, such as a download, a search or a lab's tests.
    Work,
    /// Something new to see.
    Scene,
}

/// The state of one wait.
pub struct Patience {
    /// The ID of the browser's process.
    process: u32,
    quiet_max: Duration,
    /// Reading the stopwatch takes a moment, so it isn't read before this time.
    next_check: Instant,
    /// Most waits end at once, so this only starts after a quiet moment.
    quiet: Option<Stopwatch>,
    scenes_left: u32,
}

impl Patience {
    pub fn new(process: u32, quiet_max: Duration) -> Self {
        Self { process, quiet_max, next_check: Instant::now() + CHECK_EVERY, quiet: None, scenes_left: SCENES_MAX }
    }

    pub fn note(&mut self, progress: Progress) {
        match progress {
            Progress::Scene if self.scenes_left == 0 => return,
            Progress::Scene => self.scenes_left -= 1,
            Progress::Work => {}
        }
        (self.next_check, self.quiet) = (Instant::now() + CHECK_EVERY, None);
    }

    /// Whether the browser has had its time since the last progress.
    pub fn is_over(&mut self) -> bool {
        if Instant::now() < self.next_check {
            return false;
        }
        let quiet = self.quiet.get_or_insert_with(|| Stopwatch::start(self.process)).elapsed();
        let left = self.quiet_max.checked_sub(quiet);
        self.next_check = Instant::now() + left.map_or(Duration::ZERO, |left| left.max(CHECK_EVERY));
        left.is_none()
    }
}
