//! Turns the open lesson into plain data for the page.

use quorum_kernel::Text;
use quorum_lesson::{BudgetItem, Mode};
use quorum_lesson_runner::{BreakProgress, BudgetLine, Miss, Player, PuzzleState, StepProgress, Task};
use quorum_sim::{History, Label};

use crate::{
    BudgetView, ButtonView, Caption, LessonView, NoteView, PuzzleOutcome, PuzzleView, StepMark, TaskView, Verdict,
    manual_action::{manual_actions, translated},
    recap::recap,
};

/// `shows_loss` says whether the open picture has lost an item.
pub fn lesson(player: &Player, history: &History, shows_loss: bool) -> LessonView {
    let is_possible = |label: &Label| {
        history
            .protocol()
            .parse(label.as_str())
            .is_ok_and(|action| history.run().refusal(history.at(), &action).is_none())
    };
    let lesson = player.lesson();
    let steps =
        lesson.lesson.steps.iter().zip(player.marks()).map(|(step, &StepProgress { done, right, best, .. })| {
            StepMark { id: step.id().to_owned(), done, right, best, par: step.par() }
        });
    let step = &lesson.steps[player.step()];
    let frame = &lesson.lesson.steps[player.step()].frame;
    let manual_actions = if lesson.lesson.comparisons.is_empty() { Vec::new() } else { manual_actions(history) };
    let puzzle = player.puzzle(history).map(|state| {
        let view = puzzle(state, player.is_learners_turn(), !frame.dials.is_empty(), &is_possible);
        let start = player.opened().filter(|_| view.outcome != PuzzleOutcome::Open && player.is_learners_turn());
        let violation = || player.broken(history).filter(|broken| !broken.holds).map(|broken| broken.detail);
        PuzzleView {
            recap: start.map(|(_, start)| recap(history, &state, start, violation())).unwrap_or_default(),
            ..view
        }
    });
    let mut stakes: Vec<_> = step.stakes.iter().map(|stake| stake.view(&lesson.protocol, history.run())).collect();
    // They only break once the stage shows why.
    if puzzle.as_ref().is_some_and(|puzzle| puzzle.plays_on && !shows_loss) {
        stakes.iter_mut().for_each(|stake| stake.is_broken = false);
    }
    LessonView {
        id: lesson.lesson.id.clone(),
        steps: steps.collect(),
        step: u32::try_from(player.step()).unwrap_or(u32::MAX),
        task: task(player, history),
        done: player.marks()[player.step()].done,
        settled: player.marks()[player.step()].settled,
        tried: player.tried(history),
        at_start: player.is_at_start(history),
        hints: player.hints().map(str::to_owned).collect(),
        notes: player.notes(history).map(|note| NoteView { id: note.id.to_owned(), is_old: note.is_old }).collect(),
        controls: step.controls.clone(),
        manual: step.mode.map(|mode| mode == Mode::Manual).or(step.puzzle.as_ref().map(|_| false)),
        real_time: frame.real_time,
        views: frame.views.clone(),
        comparisons: lesson.lesson.comparisons.iter().map(|other| other.scenario(history.run().scenario())).collect(),
        compared_actions: lesson.lesson.comparisons.iter().map(|other| translated(&manual_actions, other)).collect(),
        manual_actions,
        puzzle,
        stakes,
    }
}

/// If the last event ends a button's move, the caption has the button's words. Its actions only say how it's done.
pub fn name_the_move(caption: &mut Caption, player: &Player, history: &History) {
    let last = player.puzzle(history).and_then(|state| state.made_moves().pop());
    if let Some(button) = last.filter(|last| last.last == history.index()).and_then(|last| last.button) {
        let has_notes = history.event(history.branch(), history.index()).is_some_and(|event| !event.notes.is_empty());
        caption.detail = caption.lead.pop().filter(|_| has_notes);
        caption.lead = vec![Text::new("picture-value").with("value", button)];
    }
}

fn puzzle(
    state: PuzzleState<'_>,
    is_learners_turn: bool,
    has_dials: bool,
    is_possible: &dyn Fn(&Label) -> bool,
) -> PuzzleView {
    let (buttons, plays_on) = (&state.rules.buttons, is_learners_turn && state.plays_on());
    let button = |(id, actions): &(String, Vec<Label>)| ButtonView {
        id: id.clone(),
        actions: state
            .button_actions(actions, is_possible)
            .iter()
            .filter(|_| !plays_on)
            .map(Label::to_string)
            .collect(),
    };
    let is_on_stage = |line: &&BudgetLine| {
        buttons.iter().flat_map(|(_, actions)| actions).all(|action| BudgetItem::of(action) != Some(line.item))
    };
    PuzzleView {
        moves: state.moves(),
        budget: state.budget().iter().filter(is_on_stage).map(budget_line).collect(),
        verbs: state.stage_verbs(has_dials).filter(|_| !plays_on).map(str::to_owned).collect(),
        buttons: buttons.iter().map(button).collect(),
        delay_ms: state.rules.delay_ms,
        held: state.held().filter(|_| is_learners_turn),
        waits: is_learners_turn && state.is_waiting(),
        continues: state.continues(),
        plays_on,
        recap: Vec::new(),
        recalled: None,
        outcome: match state.miss().filter(|_| is_learners_turn) {
            Some(Miss::Named(id)) => PuzzleOutcome::Missed(Some(id.to_owned())),
            Some(Miss::OutOfMoves) => PuzzleOutcome::Missed(None),
            None if state.is_won() && !plays_on => PuzzleOutcome::Won,
            None => PuzzleOutcome::Open,
        },
    }
}

fn budget_line(line: &BudgetLine) -> BudgetView {
    BudgetView { kind: line.item.word().to_owned(), used: line.used, of: line.of }
}

fn task(player: &Player, history: &History) -> TaskView {
    let mark = &player.marks()[player.step()];
    let protocol = player.lesson().protocol.id;
    let reached = || mark.settled || player.reached(history);
    match &player.lesson().steps[player.step()].task {
        Task::Watch { .. } => TaskView::Watch { reached: reached() },
        Task::Do { .. } => TaskView::Do { started: mark.started, reached: mark.settled },
        Task::Predict { answers, .. } => TaskView::Predict {
            answers: answers.iter().map(|(id, _)| id.clone()).collect(),
            chosen: mark.chosen.clone(),
            verdict: mark
                .correct_answer
                .clone()
                .map(|correct_answer| Verdict { right: mark.chosen.as_ref() == Some(&correct_answer), correct_answer }),
            running: player.running(),
        },
        Task::Reach { .. } => TaskView::Reach { reached: reached(), detail: player.progress(history) },
        Task::Break { par, search, .. } => {
            let broken = player.broken(history).expect("the step is one to break something in");
            breaking(protocol, broken, mark, *par, search.is_some())
        }
        Task::Search { property, search } => TaskView::Search {
            property: property.map(|id| Text::new(format!("{protocol}-{id}"))),
            budget: search.budget(),
            requests: search.requests.clone(),
            search_result: mark.search_result,
        },
        Task::Fix { .. } => TaskView::Fix {
            answers: player.lesson().lesson.steps[player.step()].words().answers,
            stalled: player.stalled(history),
            chosen: mark.chosen.clone().zip(player.fix_status()),
            is_own_attack: player.has_own_attack(),
            skips_moves: mark.skips_moves,
        },
        Task::Write { .. } => TaskView::Write,
        Task::Turn { .. } => player.turn().map_or(TaskView::Watch { reached: false }, |turn| TaskView::Turn {
            turn: Box::new(turn.clone()),
            chosen: mark.chosen.clone(),
            running: player.running(),
            harm: player.harm(history),
            is_secret: player.keeps_turn_secret(),
        }),
        Task::Quiz { answers, right } => TaskView::Quiz {
            answers: answers.clone(),
            chosen: mark.chosen.clone(),
            right: mark.chosen.as_ref().map(|chosen| chosen == right),
        },
    }
}

fn breaking(
    protocol: &str,
    broken: BreakProgress,
    mark: &StepProgress,
    par: Option<u32>,
    searchable: bool,
) -> TaskView {
    TaskView::Break {
        property: Text::new(format!("{protocol}-{}", broken.property)),
        holds: broken.holds,
        budget: broken.lines.iter().map(budget_line).collect(),
        violated: (!broken.holds).then_some(broken.actions),
        within: broken.within(),
        detail: broken.detail,
        best: mark.best,
        par,
        events: broken.events,
        searchable,
        search_result: mark.search_result,
    }
}
