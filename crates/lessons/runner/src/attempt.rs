//! Decides whether a run solves a step. The learner's page and the grader use the same rules.

use quorum_kernel::Text;
use quorum_lesson::{Attempt, BudgetItem};
use quorum_sim::{Event, History, Micros, Origin, Recording, Scenario};

use crate::{any_protocol::AnyProtocol, bound::BoundStep, budget::budget_lines, script::play};

/// The maximum number of events in a run that's handed in. This limits how long grading takes.
pub(crate) const ATTEMPT_EVENTS_MAX: u32 = 60_000;

/// The run up to the cursor, or up to the event that solves the step.
pub(crate) fn attempt(protocol: &AnyProtocol, step: &BoundStep, history: &History) -> Attempt {
    let solved_at = judge(protocol, step, history).ok();
    let end = solved_at.unwrap_or(history.index().min(ATTEMPT_EVENTS_MAX));
    let events: Vec<_> = history.events_of(history.branch()).take(end as usize).collect();
    let recording = Recording::empty(history.version(), Scenario::clone(history.run().scenario()))
        .with_marked_events(history.protocol(), &events);
    let recording = serde_json::to_string(&recording).expect("a recording is plain data");
    Attempt { step: step.id.clone(), recording, solved: solved_at.is_some() }
}

/// Returns the first event up to the cursor that solves the step, or why there is none.
pub(crate) fn judge(protocol: &AnyProtocol, step: &BoundStep, history: &History) -> Result<u32, Text> {
    if **history.run().scenario() != step.scenario {
        return Err(Text::new("grade-other-cluster"));
    }
    let (start, _) = start_in(protocol, step, history).ok_or_else(|| Text::new("grade-other-start"))?;
    let end = history.index().min(ATTEMPT_EVENTS_MAX);
    let (mut spent, mut result) = (Vec::new(), None);
    history.replay(start, end, &mut |index, run| {
        let event = history.event(history.branch(), index).expect("it lies before the cursor");
        result = match refusal(step, history, event, &mut spent) {
            Some(why) => Some(Err(why.with("event", index).with("label", history.label(event).as_str()))),
            None => step.task.is_solved_in(run).then_some(Ok(index)),
        };
        result.is_none()
    });
    result.unwrap_or_else(|| Err(Text::new("grade-not-reached").with("event", end)))
}

/// Why the step doesn't allow an event, or `None` if it does. Adds a manual action to `spent`.
fn refusal(step: &BoundStep, history: &History, event: &Event, spent: &mut Vec<BudgetItem>) -> Option<Text> {
    let action = (event.origin == Origin::Manual).then(|| history.label(event))?;
    if !step.allows(&action) {
        return Some(Text::new("grade-not-allowed"));
    }
    spent.extend(BudgetItem::of(&action));
    let budget = step.task.budget()?;
    let is_over = budget_lines(budget, spent.iter().copied()).iter().any(|line| line.used > line.of);
    is_over.then(|| Text::new("grade-over-budget"))
}

/// The number of events in the step's start and the time at its end, if the run begins with exactly these events.
pub(crate) fn start_in(protocol: &AnyProtocol, step: &BoundStep, history: &History) -> Option<(u32, Micros)> {
    let mut start = protocol.start(&step.scenario).ok()?;
    start.set_version(history.version());
    play(step.start.as_ref()?, &mut start).ok()?;
    let mut pairs = start.events_of(0).zip(history.events_of(history.branch()));
    let is_same = pairs.all(|(a, b)| (a.at, a.origin, start.label(a)) == (b.at, b.origin, history.label(b)));
    (is_same && start.index() <= history.index()).then_some((start.index(), start.at()))
}
