//! Says what a build is doing, and how long each step has taken.

use anyhow::Result;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};

/// How often a long step says that it's still running.
const SIGN_OF_LIFE: Duration = Duration::from_secs(180);

/// Runs one step. `name` says what it does, such as "Compiling the page".
pub fn step<T>(name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    eprintln!("{name}…");
    let (start, (running, ended)) = (Instant::now(), channel::<()>());
    std::thread::spawn(move || {
        while ended.recv_timeout(SIGN_OF_LIFE) == Err(RecvTimeoutError::Timeout) {
            eprintln!("    still working after {}", duration(start.elapsed()));
        }
    });
    let result = work();
    drop(running);
    result.inspect(|_| eprintln!("    done in {}", duration(start.elapsed())))
}

pub fn duration(time: Duration) -> String {
    match time.as_secs() {
        seconds @ ..120 => format!("{seconds} s"),
        _ => format!("{:.1} minutes", time.as_secs_f64() / 60.0),
    }
}
