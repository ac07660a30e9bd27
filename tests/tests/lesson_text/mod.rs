//! Checks claims that only a lesson's text makes, such as which server wins an election. The lesson check covers the
//! claims in `lesson.json`.

mod bank_transfer;
mod cap_in_a_partition;
mod consensus_compared;
mod consistency_compared;
mod fencing_tokens;
mod happened_before;
mod hashing_compared;
mod is_it_dead;
mod majorities;
mod modulo_vs_ring;
mod paxos_duelling_proposers;
mod paxos_one_value;
mod paxos_why_adopt;
mod quorums;
mod raft_bug_hunt;
mod raft_election;
mod raft_figure_8;
mod raft_replication;
mod redis_lock;
mod redlock_and_the_pause;
mod ring_membership;
mod split_brain;
mod stale_reads;
mod synchronous_or_asynchronous;
mod two_phase_commit;
mod two_phase_commit_blocking;
mod vector_clocks;
mod virtual_nodes;
mod what_can_go_wrong;
mod zab_broadcast;
mod zab_is_not_an_election;
mod zab_recovery;

use std::{fs, path::PathBuf};

use quorum_kernel::{Condition, LabProtocol};
use quorum_lesson::{BoundLesson, BoundMove, BoundStep, Lesson, begin_in, play, so};
use quorum_sim::History;
use serde_json::Value;

/// What the text of one step says will happen.
struct StepText<P: LabProtocol> {
    step: &'static str,
    /// True when the step starts.
    at_start: Value,
    /// Conditions that become true during the solution, in this order.
    on_the_way: Vec<Value>,
    /// True at the end of the solution.
    at_end: Value,
    /// What the text suggests trying next, in order: the moves, and a condition that is true after them.
    afterwards: Vec<(Vec<BoundMove<P>>, Value)>,
    /// Alternatives to the solution that the text mentions: the moves, and a condition that is true after them.
    instead: Vec<(Vec<BoundMove<P>>, Value)>,
}

impl<P: LabProtocol> StepText<P> {
    fn of(step: &'static str, at_start: Value, at_end: Value) -> Self {
        Self { step, at_start, on_the_way: Vec::new(), at_end, afterwards: Vec::new(), instead: Vec::new() }
    }

    fn passing_through(self, on_the_way: impl Into<Vec<Value>>) -> Self {
        Self { on_the_way: on_the_way.into(), ..self }
    }

    fn and_then(mut self, moves: impl Into<Vec<BoundMove<P>>>, expected: Value) -> Self {
        self.afterwards.push((moves.into(), expected));
        self
    }

    fn or_else(mut self, moves: impl Into<Vec<BoundMove<P>>>, expected: Value) -> Self {
        self.instead.push((moves.into(), expected));
        self
    }

    fn assert_matches_run(&self, step: &BoundStep<P>, history: &mut History<P>) {
        let id = self.step;
        let play = |moves: &[BoundMove<P>], history: &mut History<P>| {
            play(moves, history).unwrap_or_else(|error| panic!("{id}: {error}"));
        };
        let start = step.start.as_ref().unwrap_or_else(|| panic!("{id} names servers and has no start of its own"));
        let begin = |history: &mut History<P>| {
            begin_in(&step.scenario, history).unwrap_or_else(|wrong| panic!("{id}: {wrong}"));
            play(start, history);
        };
        begin(history);
        assert!(holds(&self.at_start, history), "{id}: the start doesn't match the text");
        let first = history.index();
        play(&step.task.script(), history);
        assert!(holds(&self.at_end, history), "{id}: the end doesn't match the text");
        let last = history.index();
        let mut remaining = self.on_the_way.iter().peekable();
        for index in first..=last {
            history.seek(index);
            while remaining.next_if(|condition| holds(condition, history)).is_some() {}
        }
        assert_eq!(remaining.next(), None, "{id}: a condition from the text never became true");
        for (moves, expected) in &self.afterwards {
            play(moves, history);
            assert!(holds(expected, history), "{id}: {expected} is false after the follow-up moves");
        }
        for (moves, expected) in &self.instead {
            begin(history);
            play(moves, history);
            assert!(holds(expected, history), "{id}: {expected} is false after the alternative moves");
        }
    }
}

fn predicate<P: LabProtocol>(json: &Value) -> Condition<P> {
    serde_json::from_value(json.clone()).unwrap_or_else(|error| panic!("{json}: {error}"))
}

fn holds<P: LabProtocol>(json: &Value, history: &History<P>) -> bool {
    so::<P>(&predicate::<P>(json), history)
}

fn act<P: LabProtocol>(label: &str) -> BoundMove<P> {
    BoundMove::Act(label.parse().unwrap_or_else(|error| panic!("{error}")))
}

fn run_for_ms<P: LabProtocol>(ms: u64) -> BoundMove<P> {
    BoundMove::RunFor(ms * 1_000)
}

fn until<P: LabProtocol>(json: &Value) -> BoundMove<P> {
    BoundMove::RunUntil(predicate::<P>(json))
}

/// Checks what a lesson's text says about these steps.
fn check<P: LabProtocol>(id: &str, texts: &[StepText<P>]) {
    let path = PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons")).join(id).join("lesson.json");
    let json = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let lesson = Lesson::parse(&json).and_then(BoundLesson::<P>::new).unwrap_or_else(|fault| panic!("{id}: {fault}"));
    let mut history = History::new(lesson.lesson.scenario.clone()).expect("a good scenario");
    for text in texts {
        let step = lesson.steps.iter().find(|step| step.id == text.step);
        text.assert_matches_run(step.unwrap_or_else(|| panic!("no step {}", text.step)), &mut history);
    }
}
