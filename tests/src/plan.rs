//! Plays a lesson without a browser, to learn what its file only implies: the right prediction, and how many events a
//! solution waits for before each action. The walk in the browser and the walk through the engine both follow these plans.

use quorum_lesson::{Lesson, StepTask};
use quorum_lesson_runner::{AnyProtocol, BoundLesson, BoundMove, BoundPuzzle, BoundStep, Task, begin_in, play};
use quorum_sim::History;

/// What a learner has to know to finish a step.
#[derive(Default)]
pub struct Plan {
    /// The right answer, if the step has a question.
    pub answer: Option<String>,
    /// The actions of the step's solution.
    pub actions: Vec<Action>,
    /// The moves of the solution instead, if the step is a puzzle.
    pub moves: Option<Vec<PuzzleMove>>,
}

/// An action of a solution.
pub struct Action {
    /// How many events happen between the previous action and this one.
    pub events_before: u32,
    /// The action's label, such as `crash n1`.
    pub label: String,
}

/// A move of a solution.
pub struct PuzzleMove {
    /// The number of events before it.
    pub event: u32,
    /// Its time, in microseconds.
    pub at: u64,
    /// Its actions. Only a button can have several.
    pub labels: Vec<String>,
    /// The ID of the button that makes it, if there is one.
    pub button: Option<String>,
}

/// A plan for each step.
pub fn plans(lesson: &Lesson) -> Vec<Plan> {
    let id = &lesson.id;
    if lesson.runs_programs() {
        // No step of a lab depends on a run.
        let answer = |task: &StepTask| if let StepTask::Quiz { right, .. } = task { Some(right.clone()) } else { None };
        return lesson.steps.iter().map(|step| Plan { answer: answer(&step.ask), ..Plan::default() }).collect();
    }
    let protocol = quorum_protocols::jobs().protocol(&lesson.scenario.protocol).cloned().expect(id);
    let mut history = protocol.start(&lesson.scenario).unwrap_or_else(|why| panic!("{id}: {why:?}"));
    let bound = BoundLesson::new(protocol, lesson.clone()).unwrap_or_else(|fault| panic!("{id}: {fault}"));
    let plan = |step: &BoundStep| {
        plan(&bound.protocol, step, &mut history).unwrap_or_else(|why| panic!("{id}, step {}: {why}", step.id))
    };
    bound.steps.iter().map(plan).collect()
}

fn plan(protocol: &AnyProtocol, step: &BoundStep, history: &mut History) -> Result<Plan, String> {
    if let Some(start) = &step.start {
        begin_in(&step.scenario, history).map_err(|why| format!("{why:?}"))?;
        play(start, history).map_err(|why| why.to_string())?;
    }
    if let Task::Reach { solution, .. } | Task::Break { solution, .. } = &step.task {
        return Ok(match &step.puzzle {
            Some(rules) => Plan { moves: Some(puzzle_moves(rules, solution, history)?), ..Plan::default() },
            None => Plan { actions: actions(solution, history)?, ..Plan::default() },
        });
    }
    step.run_to_turn(history).and_then(|()| play(&step.task.script(), history)).map_err(|why| why.to_string())?;
    let answer = match &step.task {
        Task::Turn { .. } => {
            Some(quorum_lesson_runner::turn_of(protocol, step).map_err(|why| why.to_string())?.right().id.clone())
        }
        Task::Quiz { right, .. } => Some(right.clone()),
        // The first combination has all rules, and the second one lacks the first rule.
        Task::Fix { fixes, .. } if fixes[0].id.is_empty() => Some(fixes[1].id.clone()),
        Task::Fix { fixes, .. } => fixes.iter().find(|fix| fix.holds).map(|fix| fix.id.clone()),
        Task::Predict { answers, .. } => {
            let right = answers.iter().find(|(_, when)| when.holds(history.run()));
            Some(right.ok_or("no answer is right")?.0.clone())
        }
        _ => None,
    };
    Ok(Plan { answer, ..Plan::default() })
}

fn actions(solution: &[BoundMove], history: &mut History) -> Result<Vec<Action>, String> {
    let (mut actions, mut waiting_since) = (Vec::new(), (history.index(), history.at()));
    for next in solution {
        let (index, at) = waiting_since;
        if let Some(label) = next.act() {
            actions.push(Action { events_before: history.index() - index, label: label.to_string() });
            // A learner who steps forward acts at the last event, and not some time after it.
            history.seek(history.index());
            history.set_time(history.at().max(at));
        }
        play(std::slice::from_ref(next), history).map_err(|why| why.to_string())?;
        if next.act().is_some() {
            waiting_since = (history.index(), history.at());
        }
    }
    Ok(actions)
}

/// Plays a puzzle's solution, and returns its moves.
fn puzzle_moves(rules: &BoundPuzzle, solution: &[BoundMove], history: &mut History) -> Result<Vec<PuzzleMove>, String> {
    let (mut moves, mut rest) = (Vec::new(), solution);
    while !rest.is_empty() {
        let comes_next = |(_, actions): &&(String, Vec<_>)| {
            rest.iter().take(actions.len()).map(BoundMove::act).eq(actions.iter().map(Some))
        };
        let button = rules.buttons.iter().filter(comes_next).max_by_key(|(_, actions)| actions.len());
        let (next, later) = rest.split_at(button.map_or(1, |(_, actions)| actions.len()));
        let labels: Vec<String> = next.iter().filter_map(BoundMove::act).map(ToString::to_string).collect();
        if !labels.is_empty() {
            // Time stops at the last event if nothing else is due.
            if !moves.is_empty() && history.due_at().is_none() {
                history.seek(history.index());
            }
            let button = button.map(|(id, _)| id.clone());
            moves.push(PuzzleMove { event: history.index(), at: history.at(), labels, button });
        }
        play(next, history).map_err(|why| why.to_string())?;
        rest = later;
    }
    Ok(moves)
}
