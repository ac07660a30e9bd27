//! Measures how long a browser takes, without the time in which other programs keep it from running.

use std::{
    collections::BTreeMap,
    fs,
    time::{Duration, Instant},
};

/// At least one part in this many of the time counts. Several threads can wait at once, so the watch could stand still.
const SLOWDOWN_MAX: u32 = 20;

/// A stopwatch that pauses while a process or one of its children waits for a core. Only Linux reports that. Elsewhere,
/// it never pauses.
pub struct Stopwatch {
    process: u32,
    start: Instant,
    delays_at_start: Delays,
}

/// How long each thread has waited for a core, in nanoseconds.
type Delays = BTreeMap<String, u64>;

impl Stopwatch {
    pub fn start(process: u32) -> Self {
        Self { process, start: Instant::now(), delays_at_start: delays(process) }
    }

    pub fn elapsed(&self) -> Duration {
        let since_start =
            |(thread, ns): (String, u64)| ns.saturating_sub(self.delays_at_start.get(&thread).copied().unwrap_or(0));
        let delay = Duration::from_nanos(delays(self.process).into_iter().map(since_start).sum());
        let elapsed = self.start.elapsed();
        elapsed.saturating_sub(delay).max(elapsed / SLOWDOWN_MAX)
    }
}

fn delays(process: u32) -> Delays {
    let mut found = Delays::new();
    for thread in fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten() {
        let read = |name: &str| fs::read_to_string(thread.path().join(name)).unwrap_or_default();
        let delay = read("schedstat").split(' ').nth(1).and_then(|ns| ns.parse().ok());
        found.extend(delay.map(|ns| (thread.file_name().to_string_lossy().into_owned(), ns)));
        found.extend(read("children").split(' ').filter_map(|child| child.parse().ok()).flat_map(delays));
    }
    found
}

#[cfg(test)]
mod tests {
    use std::{process, thread};

    use super::*;

    #[test]
    fn time_on_a_busy_machine_counts_less() {
        if delays(process::id()).values().all(|ns| *ns == 0) {
            return eprintln!("this system doesn't say how long threads wait for a core");
        }
        let (start, watch) = (Instant::now(), Stopwatch::start(process::id()));
        let (shown, elapsed) = thread::scope(|scope| {
            let spin = |until_ms| while start.elapsed() < Duration::from_millis(until_ms) {};
            for _ in 0..4 * thread::available_parallelism().map_or(1, usize::from) {
                scope.spawn(move || spin(600));
            }
            spin(400);
            (watch.elapsed(), start.elapsed())
        });
        assert!(!shown.is_zero() && shown < elapsed * 3 / 4, "{shown:?} of {elapsed:?}");
    }
}
