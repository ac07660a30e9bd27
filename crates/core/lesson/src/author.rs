//! Writes steps for the lesson editor. It tries ways to write a step, and returns the first one that passes the check.

mod goals;
mod level;
mod puzzle;
mod searches;
mod steps;
mod tape;

use quorum_kernel::Text;
use quorum_sim::Micros;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub use self::goals::{Argument, Goal, Predicate};
#[doc(hidden)]
pub use self::level::{Appraisal, Proposal};
use self::tape::Tape;
use crate::{
    any_protocol::AnyProtocol,
    bound::BoundStep,
    check::{BeginSearch, check},
    format::{Lesson, LessonFault, StepTask},
};

/// What the editor asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The content of `lesson.json`.
    pub lesson: Value,
    /// The index of the step that the request is about.
    pub step: usize,
    /// The protocol's predicates, from which goals are made.
    pub predicates: Vec<Predicate>,
    /// What to do.
    pub work: Work,
}

/// The work on a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Lists what the author can choose from.
    Choices,
    /// Makes a new puzzle from a recording in JSON, or a demonstration if the run has no goal.
    FromRun(String),
    /// Makes a new step of this kind from the step's run. `reach` and `break` both make a puzzle.
    Add(String),
    /// Writes the step again with another start or goal.
    Change {
        /// How many of the run's actions happen before the step starts.
        setup: Option<usize>,
        /// Its new goal.
        goal: Option<Goal>,
    },
    /// Works out what follows from a change: a puzzle's solution and `par`, or which fixes hold.
    Settle,
}

/// The result of some [`Work`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// The answer to [`Work::Choices`].
    Choices(Box<Choices>),
    /// A step for `steps`.
    Step(Value),
}

/// What the author of a step can choose from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choices {
    /// The actions in the step's run, with their times.
    pub actions: Vec<(String, Micros)>,
    /// How many of them happen before the step starts.
    pub setup: usize,
    /// The goals that the run reaches after that.
    pub goals: Vec<Goal>,
    /// The facts that have a value in the run, for stakes: `n1 value x`.
    pub facts: Vec<String>,
    /// The IDs of the views.
    pub views: Vec<String>,
    /// The kinds of messages.
    pub kinds: Vec<String>,
    /// The sample requests.
    pub requests: Vec<String>,
}

/// Answers a request.
///
/// # Errors
/// If the lesson can't be read, or if its run doesn't allow what was asked for.
pub fn answer(protocol: &AnyProtocol, begin_search: BeginSearch, request: &Request) -> Result<Answer, Text> {
    let author = Author { protocol, begin_search, lesson: &request.lesson, predicates: &request.predicates };
    if let Work::FromRun(json) = &request.work {
        return author.step_from_run(json).map(Answer::Step);
    }
    let lesson = Lesson::parse_outline(&request.lesson.to_string()).map_err(problem)?;
    let (own, source) = (lesson.steps.get(request.step).ok_or_else(no_run)?, &request.lesson["steps"][request.step]);
    let tape = || Tape::of_step(protocol, &lesson, request.step);
    let attack = |index: Option<usize>| index.map(|index| &request.lesson["steps"][index]).ok_or_else(no_attack);
    let step = match (&request.work, &own.ask) {
        (Work::Choices, _) => return Ok(Answer::Choices(Box::new(author.choices(&tape()?, own.kind())))),
        (Work::Add(kind), StepTask::Break { .. }) if kind == "fix" => author.new_fix(source),
        (Work::Add(kind), _) if kind == "fix" => Err(no_attack()),
        (Work::Add(kind), _) if kind == "watch" => {
            author.write(&tape()?.starting_after(usize::MAX), kind, None, &json!({}))
        }
        (Work::Add(kind), _) => author.write(&tape()?, kind, None, &json!({})),
        (Work::Change { setup, goal }, _) => {
            let tape = tape()?;
            let tape = if let Some(setup) = setup { tape.starting_after(*setup) } else { tape };
            author.rewrite(&tape, own.kind(), goal.as_ref(), &source[own.kind()])
        }
        (_, StepTask::Fix { keeps: None, .. }) => author.settle_fix(attack(lesson.attack_of(request.step))?, source),
        _ if own.frame.puzzle.is_some() && own.frame.variations.is_empty() => author.settle_puzzle(source.clone()),
        _ => Ok(source.clone()),
    };
    step.map(Answer::Step)
}

struct Author<'a> {
    protocol: &'a AnyProtocol,
    begin_search: BeginSearch,
    lesson: &'a Value,
    predicates: &'a [Predicate],
}

impl Author<'_> {
    /// A lesson with only these steps.
    fn lesson_of(&self, steps: &[&Value]) -> Result<Lesson, Text> {
        let scenario = &self.lesson["scenario"];
        let json = json!({ "format": 1, "id": "draft", "minutes": 1, "scenario": scenario, "steps": steps });
        Lesson::parse(&json.to_string()).map_err(problem)
    }

    /// Parses the last of these steps.
    fn bind(&self, steps: &[&Value]) -> Result<BoundStep, Text> {
        BoundStep::new(self.protocol, &self.lesson_of(steps)?, steps.len() - 1).map_err(problem)
    }

    fn check(&self, steps: &[&Value]) -> Result<(), Text> {
        let faults = check(self.protocol, self.begin_search, &self.lesson_of(steps)?).map_err(problem)?;
        faults.into_iter().next().map_or(Ok(()), |fault| Err(problem(fault)))
    }

    fn checked(&self, step: Value) -> Result<Value, Text> {
        self.check(&[&step]).map(|()| step)
    }
}

/// The fields of a step, whatever its kind is.
fn fields(step: &mut Value) -> &mut Value {
    step.as_object_mut().and_then(|step| step.values_mut().next()).expect("a step has a kind")
}

/// The editor shows no JSON, so a place in it wouldn't help.
fn problem(fault: LessonFault) -> Text {
    fault.problem
}

fn no_run() -> Text {
    Text::new("author-no-run")
}

fn no_attack() -> Text {
    Text::new("author-no-attack")
}
