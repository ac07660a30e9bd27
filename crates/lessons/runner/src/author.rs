//! Writes steps for the lesson editor. It tries ways to write a step, and returns the first one that passes the check.

mod goals;
mod level;
mod puzzle;
mod searches;
mod steps;
mod tape;

use quorum_kernel::Text;
use quorum_lesson::{
    Lesson, LessonFault, StepTask,
    author::{Answer, Choices, Goal, Predicate, Request, Work},
};
use serde_json::{Value, json};

use self::tape::Tape;
use crate::{
    any_protocol::AnyProtocol,
    bound::BoundStep,
    check::{BeginSearch, check},
};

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
    if let Some(game) = lesson.game() {
        if request.work == Work::Choices {
            return Ok(Answer::Choices(Box::default()));
        }
        let step =
            level::answer(protocol.board().map_err(problem)?, &game, request.step, source.clone(), &request.work);
        return step.map(Answer::Step).map_err(|fault| fault.problem);
    }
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
