//! Sweeps find nothing in correct protocols. Sweeps and declared searches catch every buggy variant, and a search just
//! outside a protocol's fault model finds a violation.

use quorum_checker::search_job::{FoundViolation, SearchJob, SearchResult};
use quorum_jobs::{Jobs, SweepJob};
use quorum_kernel::{Family, Mode};
use quorum_sim::{AnyRun, ProtocolInfo, Replay};

/// The number of seeds per sweep. `cargo xtask test --full` runs many more.
const SEEDS: u64 = 2_000;

/// Returns the first seed with a violation.
fn sweep(jobs: &Jobs, protocol: &str, mutant: Option<&str>) -> Option<u64> {
    let job = SweepJob { seeds: 0..SEEDS, mutant: mutant.map(str::to_owned), ..SweepJob::default() };
    jobs.first_bad_seed(protocol, &job).expect("it's in the family").unwrap_or_else(|bad| panic!("{protocol}: {bad}"))
}

/// Checks that sweeps of the correct protocols find nothing.
pub fn check_correct<F: Family>(jobs: &Jobs) {
    for id in F::IDS {
        if let Some(seed) = sweep(jobs, id, None) {
            panic!("{id} has a violation. To see it: quorum sweep {id} --from {seed} --seeds 1");
        }
    }
}

/// Checks that a sweep catches each buggy variant, except for those that only a search finds.
pub fn check_sweeps<F: Family>(jobs: &Jobs, too_deep: &[&str]) {
    for id in F::IDS {
        for mutant in (info(jobs, id).mutants)().iter().filter(|mutant| !too_deep.contains(&mutant.id)) {
            assert!(sweep(jobs, id, Some(mutant.id)).is_some(), "{id}: {} survives {SEEDS} seeds", mutant.id);
        }
    }
}

fn info(jobs: &Jobs, id: &str) -> &'static ProtocolInfo {
    jobs.protocol(id).expect("it's in the family").info
}

/// Checks that each declared search finds its violation.
pub fn check_searches<F: Family>(jobs: &Jobs) {
    for id in F::IDS {
        run_declared(jobs, info(jobs, id));
    }
}

/// Runs a search to its end.
pub fn search(jobs: &Jobs, job: &SearchJob) -> SearchResult {
    let mut search = jobs.begin(job).unwrap_or_else(|error| panic!("{error}"));
    loop {
        if let Some(end) = search.advance(4_096, 2).unwrap_or_else(|error| panic!("{error}")) {
            return end;
        }
    }
}

/// Checks a violation: its recording has to replay, and the property has to become false with the last event.
fn check_violation(protocol: &'static ProtocolInfo, FoundViolation { property, recording, .. }: &FoundViolation) {
    let Replay { history, departure } = recording.replay_with(protocol).expect("a recording");
    assert_eq!(departure, None);
    let broken = |index| history.run_at(index).verdict(property).is_some_and(|verdict| !verdict.holds);
    assert!(broken(recording.events), "{property} holds at the end of its recording");
    // An `Eventually` property can be false earlier. The violation is that it stays false.
    let is_eventual = (protocol.properties)().contains(&(property, Mode::Eventually));
    assert!(is_eventual || !broken(recording.events - 1), "{property} was already violated before the last event");
}

fn run_declared(jobs: &Jobs, protocol: &'static ProtocolInfo) {
    let id = protocol.id;
    for mutant in (protocol.mutants)() {
        let job = jobs.declared(id, Some(mutant.id), 1).unwrap_or_else(|error| panic!("{}: {error}", mutant.id));
        let SearchResult::Found(found) = search(jobs, &job) else { panic!("{id}: {} isn't found", mutant.id) };
        check_violation(protocol, &found);
        assert_eq!(found.property, mutant.breaks, "{id}: {}", mutant.id);
    }
    let outside = protocol.outside_fault_model.expect("every protocol declares a search outside its fault model");
    let outside = SearchJob::planned(protocol, &outside, None, 1).unwrap_or_else(|error| panic!("{error}"));
    assert!(matches!(search(jobs, &outside), SearchResult::Found(_)), "{id} has no violation outside its fault model");
}
