//! Measures how long it takes to read and judge histories of transactions. This is a separate program, because it counts
//! every allocation.

#[cfg(not(target_arch = "wasm32"))]
#[path = "../../../../crates/timed/history-import/tests/transactions/database.rs"]
mod database;

#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static MEMORY: peak_alloc::PeakAlloc = peak_alloc::PeakAlloc;

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    use database::{Isolation, Workload};
    use quorum_bench::table::{self, Row, Section};
    use quorum_history_import::{judge_transactions, read_transactions};

    // The seconds and the MB, including the file's.
    let measure = |workload: Workload, transactions| {
        let edn = workload.run(transactions, 1).into_boxed_str();
        MEMORY.reset_peak_usage();
        let start = cpu_time::ProcessTime::now();
        let verdicts = read_transactions(edn.as_bytes()).and_then(|history| judge_transactions(&history, None));
        assert!(!verdicts.expect("a valid history").contains(&quorum_isolation::Verdict::OutOfSteps), "{workload:?}");
        (start.elapsed().as_secs_f64(), f64::from(MEMORY.peak_usage_as_mb()))
    };
    for (title, workload) in [
        ("strictly serializable lists", Workload::new(Isolation::Strict, true)),
        ("registers with stale reads", Workload::new(Isolation::StaleReads, false)),
        ("registers with snapshot isolation", Workload::new(Isolation::Snapshot, false)),
        ("lists with read committed", Workload::new(Isolation::ReadCommitted, true)),
    ] {
        let ((few, memory), (many, _)) = (measure(workload, 100_000), measure(workload, 1_000_000));
        let rows = vec![
            Row::at_most("100,000 transactions", "s", 5.0, few),
            Row::at_most("their peak memory", "MB", 1_000.0, memory),
            Row::at_most("ten times as many", "× as long", 15.0, many / few),
        ];
        print!("{}", table::print(&[Section { title: format!("Transactions in EDN: {title}"), rows }]));
    }
}
