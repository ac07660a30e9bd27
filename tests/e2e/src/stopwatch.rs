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
    threads_at_start: BTreeMap<String, ThreadTimes>,
}

/// How long a thread has run, and how long it has waited for a core.
#[derive(Clone, Copy, Default)]
struct ThreadTimes {
    running: Duration,
    waiting: Duration,
}

impl Stopwatch {
    pub fn start(process: u32) -> Self {
        Self { process, start: Instant::now(), threads_at_start: threads(process) }
    }

    pub fn elapsed(&self) -> Duration {
        let (mut longest_run, mut waiting) = (Duration::ZERO, Duration::ZERO);
        for (id, now) in threads(self.process) {
            let before = self.threads_at_start.get(&id).copied().unwrap_or_default();
            longest_run = longest_run.max(now.running.saturating_sub(before.running));
            waiting += now.waiting.saturating_sub(before.waiting);
        }
        let elapsed = self.start.elapsed();
        elapsed.saturating_sub(waiting).max(longest_run).max(elapsed / SLOWDOWN_MAX)
    }
}

/// The threads of a process and its children, by their IDs.
fn threads(process: u32) -> BTreeMap<String, ThreadTimes> {
    let mut found = BTreeMap::new();
    for thread in fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten() {
        let numbers = |file: &str| -> Vec<u64> {
            let text = fs::read_to_string(thread.path().join(file)).unwrap_or_default();
            text.split_whitespace().filter_map(|number| number.parse().ok()).collect()
        };
        if let [running, waiting, ..] = numbers("schedstat")[..] {
            let [running, waiting] = [running, waiting].map(Duration::from_nanos);
            found.insert(thread.file_name().to_string_lossy().into_owned(), ThreadTimes { running, waiting });
        }
        found.extend(numbers("children").into_iter().filter_map(|child| child.try_into().ok()).flat_map(threads));
    }
    found
}

#[cfg(test)]
mod tests {
    use std::{process, thread};

    use super::*;

    #[test]
    fn time_on_a_busy_machine_counts_less() {
        if threads(process::id()).values().all(|times| times.waiting.is_zero()) {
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
