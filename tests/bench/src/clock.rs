//! The clock for benchmarks. Native builds use CPU time, so that other load on the machine isn't counted. Browsers only
//! provide wall-clock time.

/// This thread's CPU time, in seconds.
#[cfg(not(target_arch = "wasm32"))]
pub fn now() -> f64 {
    cpu_time::ThreadTime::now().as_duration().as_secs_f64()
}

/// Wall-clock time since the page started loading, in seconds.
#[cfg(target_arch = "wasm32")]
pub fn now() -> f64 {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.expect("browsers have a clock").now() / 1_000.0
}
