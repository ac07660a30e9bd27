//! Runs jobs on threads.

/// Work for one thread.
pub type Job<'a> = Box<dyn FnOnce() + Send + 'a>;

/// Runs each job on a thread of its own, and waits for all of them. A single job needs no thread, so it also runs in a
/// browser.
pub fn run_all(mut jobs: Vec<Job<'_>>) {
    let Some(own) = jobs.pop() else { return };
    if jobs.is_empty() {
        return own();
    }
    std::thread::scope(|scope| {
        let threads: Vec<_> = jobs.into_iter().map(|job| scope.spawn(job)).collect();
        own();
        for thread in threads {
            thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        }
    });
}
