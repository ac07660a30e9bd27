//! A search's threads. They last as long as the search, so that each keeps its own memory: memory that moves between
//! threads ends up in cache lines that both write to. A browser has no threads.

/// Threads that start when they're first needed.
#[derive(Debug, Default)]
pub struct Threads(#[cfg(not(target_arch = "wasm32"))] std::sync::OnceLock<rayon_core::ThreadPool>);

impl Threads {
    /// Runs a job on up to `count` threads, and waits for them. The job gets its thread's number, from 1 to `count`. For a
    /// `count` of 1, the job runs on the calling thread instead, which has the number 0.
    #[cfg_attr(target_arch = "wasm32", expect(unused_variables))]
    pub fn run(&self, count: usize, job: impl Fn(usize) + Sync) {
        #[cfg(not(target_arch = "wasm32"))]
        if count > 1 {
            let start = || rayon_core::ThreadPoolBuilder::new().num_threads(count).build().expect("threads can start");
            self.0.get_or_init(start).broadcast(|thread| (thread.index() < count).then(|| job(thread.index() + 1)));
            return;
        }
        job(0);
    }
}
