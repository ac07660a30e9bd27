//! Runs one search, ours or stateright's. This is a separate program, so that each search's memory use can be measured
//! on its own.

#[cfg(not(target_arch = "wasm32"))]
fn main() -> anyhow::Result<()> {
    quorum_bench::searched::main()
}

#[cfg(target_arch = "wasm32")]
fn main() {}
