//! Checks claims that only the text of a lesson's first edition makes, such as which server wins an election. Those of
//! current editions are in `tests/claims`.

mod bank_transfer;
mod cap_in_a_partition;
mod consensus_compared;
mod consistency_compared;
mod fencing_tokens;
mod happened_before;
mod hashing_compared;
mod is_it_dead;
mod locks_compared;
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

use std::{fs, marker::PhantomData, path::PathBuf};

use quorum_kernel::LabProtocol;
use quorum_lesson::{AnyCondition, AnyProtocol, BoundLesson, BoundMove, BoundStep, Lesson, ScriptError, begin_in};
use quorum_sim::{AnyHistory, History};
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
    afterwards: Vec<(Vec<Move>, Value)>,
    /// Alternatives to the solution that the text mentions: the moves, and a condition that is true after them.
    instead: Vec<(Vec<Move>, Value)>,
    protocol: PhantomData<P>,
}

impl<P: LabProtocol> StepText<P> {
    fn of(step: &'static str, at_start: Value, at_end: Value) -> Self {
        Self {
            step,
            at_start,
            on_the_way: Vec::new(),
            at_end,
            afterwards: Vec::new(),
            instead: Vec::new(),
            protocol: PhantomData,
        }
    }

    fn passing_through(self, on_the_way: impl Into<Vec<Value>>) -> Self {
        Self { on_the_way: on_the_way.into(), ..self }
    }

    fn and_then(mut self, moves: impl Into<Vec<Move>>, expected: Value) -> Self {
        self.afterwards.push((moves.into(), expected));
        self
    }

    fn or_else(mut self, moves: impl Into<Vec<Move>>, expected: Value) -> Self {
        self.instead.push((moves.into(), expected));
        self
    }

    fn assert_matches_run(&self, step: &BoundStep, history: &mut History<P>) {
        let id = self.step;
        let play = |moves: &[Move], history: &mut History<P>| {
            play(moves, history).unwrap_or_else(|error| panic!("{id}: {error}"));
        };
        let play_own = |moves: &[BoundMove], history: &mut History<P>| {
            quorum_lesson::play(moves, history).unwrap_or_else(|error| panic!("{id}: {error}"));
        };
        let start = step.start.as_ref().unwrap_or_else(|| panic!("{id} names servers and has no start of its own"));
        let begin = |history: &mut History<P>| {
            begin_in(&step.scenario, history).unwrap_or_else(|wrong| panic!("{id}: {wrong}"));
            play_own(start, history);
        };
        begin(history);
        assert!(holds(&self.at_start, history), "{id}: the start doesn't match the text");
        let first = history.index();
        play_own(&step.task.script(), history);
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

/// A move that the text mentions.
#[derive(Clone)]
pub enum Move {
    Act(String),
    RunForMs(u64),
    Until(Value),
}

fn act(label: &str) -> Move {
    Move::Act(label.to_owned())
}

fn run_for_ms(ms: u64) -> Move {
    Move::RunForMs(ms)
}

fn until(json: &Value) -> Move {
    Move::Until(json.clone())
}

fn condition<P: LabProtocol>(json: &Value) -> AnyCondition {
    AnyProtocol::erased::<P>().condition(json).unwrap_or_else(|error| panic!("{json}: {error}"))
}

fn holds<P: LabProtocol>(json: &Value, history: &History<P>) -> bool {
    condition::<P>(json).holds(history.run())
}

fn play<P: LabProtocol>(moves: &[Move], history: &mut History<P>) -> Result<(), ScriptError> {
    let bind = |one: &Move| match one {
        Move::Act(label) => BoundMove::Act(history.parse(label).unwrap_or_else(|error| panic!("{error}"))),
        Move::RunForMs(ms) => BoundMove::RunFor(ms * 1_000),
        Move::Until(json) => BoundMove::RunUntil(condition::<P>(json)),
    };
    quorum_lesson::play(&moves.iter().map(bind).collect::<Vec<_>>(), history)
}

fn read_lesson<P: LabProtocol>(id: &str) -> BoundLesson {
    let path =
        PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons/editions/1")).join(id).join("lesson.json");
    let json = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let lesson = Lesson::parse(&json).and_then(|lesson| BoundLesson::new(AnyProtocol::erased::<P>(), lesson));
    lesson.unwrap_or_else(|fault| panic!("{id}: {fault}"))
}

/// Checks what a lesson's text says about these steps.
fn check<P: LabProtocol>(id: &str, texts: &[StepText<P>]) {
    let lesson = read_lesson::<P>(id);
    let mut history = History::new(lesson.lesson.scenario.clone()).expect("a good scenario");
    for text in texts {
        let step = lesson.steps.iter().find(|step| step.id == text.step);
        text.assert_matches_run(step.unwrap_or_else(|| panic!("no step {}", text.step)), &mut history);
    }
}
