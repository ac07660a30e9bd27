//! The result and the time of each stage in a test run.

use anyhow::{Result, ensure};
use std::sync::{Mutex, MutexGuard};
use std::time::Instant;

pub struct Report {
    start: Instant,
    so_far: Mutex<Results>,
}

#[derive(Default)]
struct Results {
    /// A line for each stage that has ended.
    rows: String,
    /// The name of each stage that has failed, with the reason.
    failures: Vec<String>,
}

impl Report {
    pub fn new() -> Self {
        Self { start: Instant::now(), so_far: Mutex::default() }
    }

    pub fn run(&self, name: &str, stage: impl FnOnce() -> Result<()>) {
        println!("\n=== {name}");
        let start = Instant::now();
        let failure = stage().err().map(|why| format!("{name}: {why:#}"));
        let verdict = if failure.is_none() { "passed" } else { "FAILED" };
        let row = format!("{verdict}  {:>6.1} s  {name}\n", start.elapsed().as_secs_f64());
        print!("--- {row}");
        failure.iter().for_each(|failure| println!("{failure}"));
        let mut so_far = self.so_far();
        so_far.rows.push_str(&row);
        so_far.failures.extend(failure);
    }

    /// Whether no stage has failed so far.
    pub fn has_passed(&self) -> bool {
        self.so_far().failures.is_empty()
    }

    /// Prints all stages, and fails if one of them has.
    pub fn finish(&self) -> Result<()> {
        let (so_far, minutes) = (self.so_far(), self.start.elapsed().as_secs_f64() / 60.0);
        println!("\nThe stages took {minutes:.1} minutes, and some ran side by side:\n{}", so_far.rows);
        ensure!(so_far.failures.is_empty(), "these stages have failed:\n\n{}", so_far.failures.join("\n\n"));
        println!("All checks passed.");
        Ok(())
    }

    fn so_far(&self) -> MutexGuard<'_, Results> {
        self.so_far.lock().expect("no stage panics")
    }
}
