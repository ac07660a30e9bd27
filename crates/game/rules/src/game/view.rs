//! Turns a session into a screen.

use super::{OpenStep, Session};
use crate::{
    Arena,
    format::{Blocker, BoardStep, Level, RuleOption, Tour},
    frame::Frame,
    screen::{Press, Replay, RuleView, Screen, Stage, Task},
};

pub fn screen(session: &Session) -> Screen {
    let OpenStep { index, shown, tried, report, .. } = &session.open;
    let replay = shown.as_ref().map(|(run, at)| Replay { at: *at, of: run.moves.len() });
    let has_held = session.open.has_held();
    let task = match session.step() {
        BoardStep::Level(level) => level_task(session, level),
        BoardStep::Sheet(_) => {
            let is_unseen = |id: &&String| has_held && tried.iter().all(|(other, _)| other != *id);
            Task::Sheet { report: report.clone(), unseen: session.game.never_broken(*index).filter(is_unseen).cloned() }
        }
        BoardStep::Tour(tour) => {
            let at = replay.as_ref().map_or(0, |replay| replay.at);
            Task::Tour { stop: stop_at(tour, at), is_waiting: stop_at(tour, at) != stop_at(tour, at + 1) }
        }
        BoardStep::Exam(_) => Task::Exam { tried: tried.iter().map(|(id, _)| id.clone()).collect() },
    };
    let is_done = match &task {
        Task::Play { .. } | Task::Point { .. } | Task::Reason { .. } => false,
        Task::Won { .. } | Task::Called { .. } => true,
        Task::Rule { answer, .. } => answer.is_some(),
        Task::Write { .. } => session.has_written(),
        Task::Tour { .. } => replay.as_ref().is_none_or(|replay| replay.at == replay.of),
        Task::Repair { unseen, .. } | Task::Sheet { unseen, .. } => has_held && unseen.is_none(),
        Task::Exam { .. } => has_held,
    };
    let saved = session.saved(task.advice());
    let (arena, moves) = run_on_board(session, &task);
    // Only a tour can have an impossible move, and the check reports that.
    let (frames, moves) = match arena.frames(moves) {
        Some(frames) => (frames, moves),
        None => (arena.frames(&[]).unwrap_or_default(), &[][..]),
    };
    let mut traces = arena.traces(moves);
    // A refusal would give the answer away.
    if matches!(task, Task::Point { .. }) {
        traces.iter_mut().flat_map(|trace| &mut trace.steps).for_each(|step| step.remarks.clear());
    }
    Screen {
        step: *index,
        frames: for_task(frames, session, &task),
        traces,
        peaks: arena.peaks().clone(),
        par: session.step().level().and_then(|level| level.par).filter(|_| !session.is_graded),
        rules: rules(session),
        replay,
        task,
        is_done,
        first_answer: saved.first_answer,
        saved,
    }
}

fn run_on_board<'a>(session: &'a Session, task: &Task) -> (&'a dyn Arena, &'a [String]) {
    let OpenStep { arena, saved, shown, trial, .. } = &session.open;
    match (shown, saved.writing.stage) {
        (Some((run, at)), _) => (&*run.arena, &run.moves[..*at]),
        (None, Stage::Breaking) if let Some((_, run)) = trial => (&*run.arena, &saved.writing.moves),
        // A call is about the level's start. And the damage of the learner's win isn't that of a rule that holds.
        (None, stage) if matches!(task, Task::Reason { .. } | Task::Called { .. }) || stage == Stage::Held => {
            (&**arena, &[])
        }
        (None, _) => (&**arena, &saved.moves),
    }
}

/// Removes what the learner mustn't press or read.
fn for_task(mut frames: Vec<Frame>, session: &Session, task: &Task) -> Vec<Frame> {
    let is_breaking = session.open.saved.writing.stage == Stage::Breaking;
    if !matches!(task, Task::Play { .. }) && !is_breaking {
        frames.iter_mut().for_each(|frame| (frame.moves, frame.buttons, frame.budgets) = Default::default());
    }
    if matches!(task, Task::Point { .. }) {
        frames.iter_mut().for_each(|frame| frame.remarks.clear());
    }
    frames
}

fn level_task(session: &Session, level: &Level) -> Task {
    let OpenStep { arena, saved, advice, blocker, tried, report, .. } = &session.open;
    let attempt = arena.attempt(&saved.moves);
    let is_clean = !saved.is_helped && session.first_answers.get(&level.id) != Some(&false);
    let is_gold = is_clean && !session.is_graded && level.par.is_none_or(|par| saved.moves.len() <= par as usize);
    if session.is_graded && session.is_pointing() && (level.reasons.is_empty() || saved.reason().is_some()) {
        return Task::Called { reason: saved.reason().cloned() };
    }
    if session.is_pointing() && !level.reasons.is_empty() && !session.open.has_held() {
        let is_tried = |id: &String| tried.iter().any(|(other, _)| other == id);
        return Task::Reason { options: level.reasons.iter().map(|id| (id.clone(), is_tried(id))).collect() };
    }
    if session.is_pointing() && (level.blocker == Blocker::NoServer || !level.reasons.is_empty()) {
        return Task::Won { is_gold, blocker: None };
    }
    if session.is_pointing() && blocker.is_none() {
        let pointed = |press: &Press| if let Press::Point(node) = press { Some(*node) } else { None };
        return Task::Point { harmless: saved.answers.iter().filter_map(pointed).collect() };
    }
    if !attempt.is_won && blocker.is_none() {
        return Task::Play { miss: attempt.miss, is_over: attempt.outcomes == 0, advice: advice.clone() };
    }
    if let Some(task) = session.rule_task() {
        return task;
    }
    let repair = level.repair.as_ref().and_then(|repair| Some((repair, session.game.option(&repair.right)?.0)));
    let Some((repair, rule)) = repair else { return Task::Won { is_gold, blocker: *blocker } };
    if repair.table.is_some() {
        let attack = session.open.trial.as_ref().map(|(_, run)| run.arena.attempt(&saved.writing.moves));
        return Task::Write {
            is_gold: is_gold && session.first_answers.get(&level.id) == Some(&true),
            rule: rule.id.clone(),
            report: report.clone(),
            advice: advice.clone(),
            is_over: attack.is_some_and(|attack| attack.outcomes == 0),
        };
    }
    let result = |id: &String| (id.clone(), tried.iter().find(|(other, _)| other == id).map(|(_, holds)| *holds));
    let is_lucky = !tried.is_empty() && tried.iter().all(|(_, holds)| *holds);
    Task::Repair {
        is_gold,
        rule: rule.id.clone(),
        options: repair.wrong.iter().chain([&repair.right]).map(result).collect(),
        report: report.clone(),
        unseen: repair.wrong.first().filter(|_| is_lucky).cloned(),
    }
}

/// The ID of the part of a tour that has the move with this number.
fn stop_at(tour: &Tour, moves: usize) -> Option<String> {
    let mut by_move = tour.stops.iter().flat_map(|stop| stop.moves.iter().map(|_| &stop.id));
    by_move.nth(moves.checked_sub(1)?).cloned()
}

/// The options while a learner writes a rule. Its blank stays empty until their table holds.
fn written_options(Session { game, open, .. }: &Session) -> Vec<String> {
    let (options, writing) = (game.options_at(open.index), &open.saved.writing);
    let cases = if writing.stage == Stage::Held || writing.stage == Stage::Passed { &writing.judged[..] } else { &[] };
    let Some((repair, table)) = game.table(open.index) else { return options };
    let mut options = game.with_option(options, &repair.right);
    options.pop();
    options.extend(table.name_of(cases).cloned());
    options
}

fn rules(session: &Session) -> Vec<RuleView> {
    let Session { game, open, .. } = session;
    let is_blank = matches!(session.step(), BoardStep::Sheet(_));
    let options = match &open.shown {
        _ if is_blank => open.picks.clone(),
        _ if session.is_writing() => written_options(session),
        Some((run, _)) => run.options.clone(),
        None => game.options_at(open.index),
    };
    let last = game.options_at(game.steps.len());
    // An assignment doesn't know how its repairs end.
    let has_repairs = || game.steps.iter().filter_map(BoardStep::level).any(|level| level.repair.is_some());
    let is_last_known = session.assigned.is_none() || !has_repairs();
    let mut views = Vec::new();
    for rule in game.rules() {
        let since = game.steps.iter().position(|step| rule.since.as_deref() == Some(step.id()));
        let option = options.iter().find(|id| game.option(id).is_some_and(|(own, _)| own.id == rule.id));
        // A table that holds has become a sentence.
        let option = option.and_then(|id| match game.written(id) {
            Some((table, cases)) if open.has_held() || !is_blank => table.name_of(&cases),
            _ => Some(id),
        });
        let table = rule.options.first().and_then(|first| game.table_of(&first.id));
        let table =
            table.filter(|level| if is_blank { !open.has_held() } else { *level == open.index && option.is_none() });
        let is_offered = |option: &&RuleOption| is_blank && table.is_none() && !option.early;
        let choices = rule.options.iter().filter(is_offered).map(|option| option.id.clone());
        if rule.since.is_none() || since.is_some_and(|since| since <= open.index) {
            views.push(RuleView {
                id: rule.id.clone(),
                option: option.cloned(),
                choices: choices.collect(),
                table,
                is_earned: is_last_known
                    && option.is_none_or(|id| last.contains(id))
                    && table.is_none()
                    && (open.has_held() || !is_blank),
                is_new: since == Some(open.index),
                is_inherited: rule.inherited,
            });
        }
    }
    views
}
