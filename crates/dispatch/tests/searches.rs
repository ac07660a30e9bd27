//! Runs the searches that protocols declare for their buggy variants and outside their fault models. All of them have
//! to find a violation.

use quorum_checker::search_job::{FoundViolation, SearchJob, SearchProgress, SearchResult};
use quorum_dispatch::{begin, declared};
use quorum_kernel::{LabProtocol, Mode, Timing};
use quorum_protocols::{IDS, Visitor, visit};
use quorum_sim::Replay;

/// Runs a search to its end.
fn search(job: &SearchJob) -> (SearchProgress, SearchResult) {
    let mut search = begin(job).unwrap_or_else(|error| panic!("{error}"));
    loop {
        if let Some(end) = search.advance(4_096, 2).unwrap_or_else(|error| panic!("{error}")) {
            return (search.progress(), end);
        }
    }
}

/// Checks a violation: its recording has to replay, and the property has to become false with the last event.
struct CheckViolation<'a>(&'a FoundViolation);

impl Visitor for CheckViolation<'_> {
    type Output = ();

    fn visit<P: LabProtocol>(self) {
        let FoundViolation { property, recording, .. } = self.0;
        let Replay { history, departure } = recording.replay::<P>().expect("a recording");
        assert_eq!(departure, None);
        let broken = |index| {
            let run = history.run_at(index);
            let verdicts = run.monitor().verdicts(run.world());
            verdicts.into_iter().any(|(other, verdict)| other.id == property && !verdict.holds)
        };
        assert!(broken(recording.events), "{property} holds at the end of its recording");
        // An `Eventually` property can be false earlier. The violation is that it stays false.
        let is_eventual = P::properties().iter().any(|other| other.id == property && other.mode == Mode::Eventually);
        assert!(is_eventual || !broken(recording.events - 1), "{property} was already violated before the last event");
    }
}

fn find(job: &SearchJob, breaks: &str) -> FoundViolation {
    let SearchResult::Found(found) = search(job).1 else { panic!("the search found no violation of {breaks}") };
    visit(&job.start.scenario.protocol, CheckViolation(&found));
    assert_eq!(found.property, breaks);
    *found
}

struct RunDeclared;

impl Visitor for RunDeclared {
    type Output = ();

    fn visit<P: LabProtocol>(self) {
        for mutant in P::MUTANTS {
            let job = declared(P::ID, Some(mutant.id), 1).unwrap_or_else(|error| panic!("{}: {error}", mutant.id));
            let found = find(&job, mutant.breaks);
            println!("{} {}: {} in {}", P::ID, mutant.id, found.property, found.actions);
        }
        let outside = P::OUTSIDE_FAULT_MODEL.expect("every protocol declares a search outside its fault model");
        let outside = SearchJob::declared::<P>(&outside, None, 1).unwrap_or_else(|error| panic!("{error}"));
        assert!(
            matches!(search(&outside).1, SearchResult::Found(_)),
            "{} has no violation outside its fault model",
            P::ID
        );
    }
}

#[test]
fn declared_searches_find_every_buggy_variant_and_a_violation_outside_the_fault_model() {
    for id in IDS {
        visit(id, RunDeclared);
    }
}

/// These searches might find a violation only because they leave the fault model. This test rules that out.
#[test]
fn the_searches_for_bugs_in_raft_reads_find_nothing_without_the_bug() {
    for mutant in ["skips-confirmation", "reads-before-commit", "lease-ignores-drift"] {
        let mut job = declared("raft", Some(mutant), 1).unwrap_or_else(|error| panic!("{mutant}: {error}"));
        job.start.scenario.mutant = None;
        job.limits.states = if job.timing == Timing::Asynchronous { 30_000 } else { 300_000 };
        assert!(!matches!(search(&job).1, SearchResult::Found(_)), "{mutant}");
    }
}
