//! Measures the seek time and memory use of a long history. This is a separate program, because counting every
//! allocation would slow down the other benchmarks.

#[cfg(not(target_arch = "wasm32"))]
use {
    peak_alloc::PeakAlloc,
    quorum_bench::recorded::{self, HistoryStats},
};

#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    let before = MEMORY.current_usage();
    let (mut history, _) = recorded::record(recorded::EVENTS);
    let bytes = (MEMORY.current_usage() - before) as u64;
    let (seek_median_ms, seek_worst_ms) = recorded::seeks(&mut history);
    let stats = HistoryStats { bytes, seek_median_ms, seek_worst_ms };
    println!("{}", serde_json::to_string(&stats).expect("plain data"));
}
