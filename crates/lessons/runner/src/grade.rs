//! Grades a hand-in by replaying its runs and graded turns. Only those earn points, and everything else is self-reported.

use quorum_game::{AnyBoard, Fault, Game, Solution};
use quorum_kernel::{Text, digest, text};
use quorum_lesson::{Grade, HandIn, Lesson, LessonFault, StepGrade, StepTask, StepWork, Turn};
use quorum_sim::Recording;

use crate::{
    any_protocol::AnyProtocol,
    attempt::{ATTEMPT_EVENTS_MAX, judge},
    bound::BoundStep,
    games::fault_in,
    turn::turn_of,
};

/// Two students who win with the same few moves have only found the shortest way.
const LONG_RUN_MOVES: usize = 6;

/// Grades a hand-in. The lesson has to come from the instructor.
///
/// # Errors
/// Returns a fault in the lesson.
pub fn grade(protocol: &AnyProtocol, lesson: &Lesson, hand_in: &HandIn) -> Result<Grade, LessonFault> {
    let (assigned, lesson) = (lesson, lesson.clone().with_seed(hand_in.seed_in(lesson)));
    let handed_in_ms = lesson.is_key().then(|| hand_in.receipt.as_ref().map_or(0, |receipt| receipt.at_ms));
    let is_by_id = assigned.is_key() && assigned.has_student_seeds();
    let (name, student) = (hand_in.name.clone(), hand_in.student.clone());
    let mut grade = Grade { name, student, handed_in_ms, is_by_id, ..Grade::default() };
    let (nothing, game) = (StepWork::default(), lesson.game());
    for (index, step) in lesson.steps.iter().enumerate() {
        let work = hand_in.steps.get(step.id()).unwrap_or(&nothing);
        grade.hints.extend(work.hint.then(|| step.id().to_owned()));
        grade.solutions.extend(work.solution.then(|| step.id().to_owned()));
        if let Some(game) = &game {
            grade_on_board(protocol.board()?, game, index, work, &mut grade)
                .map_err(|fault| fault_in(&lesson, (index, fault)))?;
            continue;
        }
        grade.steps.push(match (step.is_replayed(), &work.run) {
            (true, Some(run)) => grade_run(protocol, &BoundStep::new(protocol, &lesson, index)?, &run.to_string())
                .unwrap_or_else(StepGrade::NoReplay),
            (true, None) => StepGrade::Missing,
            (false, _) if matches!(step.ask, StepTask::Turn { graded: Some(true), .. }) => {
                let turn = turn_of(protocol, &BoundStep::new(protocol, &lesson, index)?);
                grade_turn(&turn.map_err(|why| LessonFault::new(lesson.place_of(index), why))?, work)
            }
            (false, _) => self_reported(&step.ask, work),
        });
    }
    for ((index, step), game) in lesson.graded_rules().filter_map(|rule| Some((rule, game.as_ref()?))) {
        grade.steps.push(match hand_in.steps.get(step.id()).and_then(|work| work.rule.as_deref()) {
            None => StepGrade::Missing,
            Some(_) if grade.steps[index] != StepGrade::Solved => StepGrade::NotSolved(text!("grade-rule-without-win")),
            Some(rule) => {
                grade_rule(protocol.board()?, game, index, rule).map_err(|fault| fault_in(&lesson, (index, fault)))?
            }
        });
    }
    withhold_rules(assigned, &mut grade);
    if lesson.is_key() {
        // Classmates who get the same position find the same moves.
        let is_telling = |id: &str| assigned.steps.iter().any(|step| step.id() == id && !step.is_personal());
        grade.long_runs.retain(|(id, _)| is_telling(id));
        grade.keep_points_of(&lesson);
    }
    Ok(grade)
}

/// Counts right rules as done, unless the student has won [enough](Lesson::wins_for_rules) of their own positions.
fn withhold_rules(lesson: &Lesson, grade: &mut Grade) {
    let of = lesson.own_positions().count();
    let won = lesson.own_positions().filter(|index| grade.steps[*index] == StepGrade::Solved).count();
    let are_too_few = won < lesson.wins_for_rules();
    for rule in grade.steps[lesson.steps.len()..].iter_mut().filter(|it| are_too_few && **it == StepGrade::Solved) {
        (*rule, grade.withheld) = (StepGrade::Done, Some(text!("grade-rule-too-few-wins", won, of)));
    }
}

fn grade_rule(board: AnyBoard, game: &Game, index: usize, rule: &str) -> Result<StepGrade, Fault> {
    Ok(match game.rule_holds(board, index, rule)? {
        Some(true) => StepGrade::Solved,
        Some(false) => StepGrade::NotSolved(Text::new("grade-rule-falls").with("given", rule)),
        None => StepGrade::NoReplay(Text::new("grade-no-such-rule")),
    })
}

/// Fails if the run doesn't replay.
fn grade_run(protocol: &AnyProtocol, step: &BoundStep, json: &str) -> Result<StepGrade, Text> {
    let recording = Recording::parse(json).map_err(|bad| bad.text())?;
    if recording.events > ATTEMPT_EVENTS_MAX {
        return Err(Text::new("grade-too-long").with("max", ATTEMPT_EVENTS_MAX));
    }
    // A stranger's scenario could take very long to replay.
    if recording.scenario != step.scenario {
        return Err(Text::new("grade-other-cluster"));
    }
    // With `"automatic": false`, a student could hold back messages and timers for free.
    let recording = Recording { automatic: true, cursor: None, ..recording };
    let mut history = protocol.start(&step.scenario).map_err(|bad| bad.text())?;
    match recording.replay_in(&mut history).map_err(|bad| bad.text())? {
        Some(_) if recording.engine != history.version() => Err(Text::new("grade-other-version")),
        Some(departure) => Err(Text::new("grade-differs").with("event", departure.departed)),
        None => Ok(judge(protocol, step, &history).map_or_else(StepGrade::NotSolved, |_| StepGrade::Solved)),
    }
}

fn grade_turn(turn: &Turn, work: &StepWork) -> StepGrade {
    match work.first_answer.as_ref().map(|id| turn.answer(id)) {
        None => StepGrade::Missing,
        Some(None) => StepGrade::NoReplay(Text::new("grade-other-turn")),
        Some(Some(answer)) if answer.is_right => StepGrade::Solved,
        Some(Some(_)) => StepGrade::NotSolved(Text::new("grade-wrong-turn")),
    }
}

fn self_reported(task: &StepTask, work: &StepWork) -> StepGrade {
    let right = match (task, &work.first_answer) {
        (StepTask::Quiz { right, .. }, Some(answer)) => Some(answer == right),
        (StepTask::Quiz { .. } | StepTask::Predict { .. } | StepTask::Fix { .. } | StepTask::Turn { .. }, _) => {
            work.right
        }
        _ => None,
    };
    match right {
        Some(true) => StepGrade::RightAnswer,
        Some(false) => StepGrade::WrongAnswer(work.first_answer.clone()),
        None if work.done => StepGrade::Done,
        None => StepGrade::Missing,
    }
}

/// Adds a step's result to `grade`. A level earns a point if it can be won, or has reasons. The rest is self-reported.
fn grade_on_board(board: AnyBoard, game: &Game, index: usize, work: &StepWork, grade: &mut Grade) -> Result<(), Fault> {
    let (level, arena) = (game.steps[index].level(), game.arena(board, index)?);
    if level.is_some_and(|level| !level.reasons.is_empty() || level.can_be_won(&*arena)) {
        let result = grade_level(board, game, index, work)?;
        let long = work.moves().filter(|moves| result == StepGrade::Solved && moves.len() >= LONG_RUN_MOVES);
        grade.long_runs.extend(long.map(|moves| (game.steps[index].id().to_owned(), digest(&moves))));
        grade.steps.push(result);
        return Ok(());
    }
    grade.without_points.extend(level.and_then(|level| level.par).map(|_| index));
    grade.steps.push(match work.right {
        Some(true) => StepGrade::RightAnswer,
        Some(false) => StepGrade::WrongAnswer(work.first_answer.clone()),
        None if level.is_some() && work.first_answer.is_some() => StepGrade::RightAnswer,
        None if work.done => StepGrade::Done,
        None => StepGrade::Missing,
    });
    Ok(())
}

/// Replays the moves, or tests the reason for calling the level impossible.
fn grade_level(board: AnyBoard, game: &Game, index: usize, work: &StepWork) -> Result<StepGrade, Fault> {
    let arena = game.arena(board, index)?;
    if let Some(given) = &work.first_answer {
        if let Solution::Moves(way) = arena.solve(&[]) {
            return Ok(StepGrade::NotSolved(Text::new("grade-wrong-call").with("count", way.len())));
        }
        let mut reasons = game.steps[index].level().into_iter().flat_map(|level| &level.reasons);
        let right = reasons.find(|id| game.is_reason(board, index, id) == Ok(true)).map_or("", String::as_str);
        let why = Text::new("grade-wrong-reason").with("given", given.as_str()).with("right", right);
        return Ok(if given == right { StepGrade::Solved } else { StepGrade::NotSolved(why) });
    }
    let Some(moves) = work.moves() else { return Ok(StepGrade::Missing) };
    let attempt = arena.attempt(&moves);
    Ok(match moves.get(attempt.moves.len()) {
        _ if attempt.is_won => StepGrade::Solved,
        Some(_) if attempt.moves.len() == quorum_game::MOVES_MAX => {
            StepGrade::NoReplay(Text::new("grade-too-many-moves").with("max", quorum_game::MOVES_MAX))
        }
        Some(label) => {
            let why = Text::new("grade-no-move").with("number", attempt.moves.len() + 1).with("label", label.as_str());
            StepGrade::NoReplay(why.shortened())
        }
        None => StepGrade::NotSolved(Text::new("grade-not-won")),
    })
}
