//! A learner's progress through a lesson: the open step, its task, and what the run has shown.

mod notes;
mod reaction;
mod trial;
mod undo;

use std::collections::VecDeque;

use quorum_checker::search_job::SearchJob;
use quorum_kernel::Text;
use quorum_lesson::{Attempt, SavedProgress, StepSearchResult, Turn};
use quorum_sim::{History, Label, Micros, Recording};

use crate::{
    attempt::attempt,
    bound::{BoundLesson, BoundMove, BoundStep, Task},
    budget::{BudgetLine, budget_lines},
    fix::Attack,
    pattern::Pattern,
    puzzle::PuzzleState,
    script::{ScriptError, begin, play, verdict},
    trail::Trail,
};

pub use notes::ShownNote;

/// A learner in a lesson.
#[derive(Debug)]
pub struct Player {
    lesson: BoundLesson,
    step: usize,
    marks: Vec<StepProgress>,
    /// The moves that the step's button has started and that aren't finished yet.
    pending: VecDeque<BoundMove>,
    /// The time and the event at which the first of them began.
    pending_since: (Micros, u32),
    /// When the first of them ends, if it waits for a time.
    deadline: Option<Micros>,
    /// The time at which the open step began.
    began: Micros,
    /// The event and the time of each moment at which the open puzzle has waited, oldest first.
    stops: Vec<(u32, Micros)>,
    /// The learner's latest attack in each `break` step that a `fix` step follows.
    attacks: Vec<Option<Attack>>,
    /// The branch and event at which the open step began. `None` if the run was restarted since.
    opened: Option<(usize, u32)>,
    /// What has happened since the step began.
    trail: Trail,
    /// Whether the open run was only shown to the learner, so it doesn't count.
    shown: bool,
    /// Whether the open run comes from a recording that continues after the start of the step.
    recorded: bool,
    /// The moment of the open step, if it's a `turn`.
    turn: Option<Turn>,
}

/// The learner's progress in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepProgress {
    /// Whether the step is finished. Going back in the run doesn't change this.
    pub done: bool,
    /// Whether the step was finished since it was last opened. If so, the open run shows the result.
    pub settled: bool,
    /// Whether the step's button was pressed.
    pub started: bool,
    /// The ID of the chosen answer.
    pub chosen: Option<String>,
    /// The ID of the correct answer, once it's known.
    pub correct_answer: Option<String>,
    /// Whether the first graded answer was right. Later answers don't count, because the learner knows the solution by
    /// then.
    pub right: Option<bool>,
    /// The smallest number of actions with which the learner solved a puzzle or a `break` step within the budget.
    pub best: Option<u32>,
    /// Whether the repeated attack breaks the chosen fix.
    pub fix_falls: bool,
    /// The ID of the check of progress that the chosen fix fails.
    pub stalled: Option<String>,
    /// Whether a move of the attack is impossible with the chosen fix.
    pub skips_moves: bool,
    /// The result of the step's search.
    pub search_result: Option<StepSearchResult>,
    /// The ID of the first test that the learner's code fails.
    pub failed_test: Option<String>,
}

/// The learner's progress in a `break` step, at the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BreakProgress {
    /// The ID of the property to break.
    pub property: &'static str,
    /// Whether the property holds.
    pub holds: bool,
    /// Why it holds or doesn't.
    pub detail: Text,
    /// How much of the budget was used. Faults that aren't in the budget appear with a limit of 0.
    pub lines: Vec<BudgetLine>,
    /// The number of manual actions up to the cursor, including those that aren't in the budget.
    pub actions: u32,
    /// The number of events since the start of the step, which can be compared with the result of a search. `None` if
    /// the run was restarted since.
    pub events: Option<u32>,
}

impl BreakProgress {
    /// Whether the learner stayed within the budget.
    pub fn within(&self) -> bool {
        self.lines.iter().all(|line| line.used <= line.of)
    }
}

impl Player {
    /// Starts a lesson with the progress from earlier visits. Call [`Player::open`] or [`Player::resume`] next.
    pub fn new(lesson: BoundLesson, saved: &SavedProgress) -> Self {
        let mark = |step: &BoundStep| StepProgress {
            done: saved.has(&step.id),
            right: saved.first_answers.get(&step.id).copied(),
            best: saved.best.get(&step.id).copied(),
            ..StepProgress::default()
        };
        let marks = lesson.steps.iter().map(mark).collect();
        Self {
            attacks: vec![None; lesson.steps.len()],
            lesson,
            deadline: None,
            began: 0,
            stops: Vec::new(),
            step: 0,
            marks,
            pending: VecDeque::new(),
            pending_since: (0, 0),
            opened: None,
            trail: Trail::default(),
            shown: false,
            recorded: false,
            turn: None,
        }
    }

    /// The parsed lesson.
    pub fn lesson(&self) -> &BoundLesson {
        &self.lesson
    }

    /// The index of the open step.
    pub fn step(&self) -> usize {
        self.step
    }

    /// The learner's progress in each step.
    pub fn marks(&self) -> &[StepProgress] {
        &self.marks
    }

    /// Whether moves that a button started are still running.
    pub fn running(&self) -> bool {
        !self.pending.is_empty()
    }

    /// When the current `run-for-ms` or `run-to` move ends. `None` if there isn't one, or if that isn't known yet.
    pub fn deadline(&self) -> Option<Micros> {
        self.deadline.filter(|_| self.running())
    }

    /// The open step at the cursor, if it's a puzzle that the learner plays.
    pub fn puzzle<'a>(&'a self, history: &'a History) -> Option<PuzzleState<'a>> {
        let step = &self.lesson.steps[self.step];
        Some(PuzzleState { rules: step.puzzle.as_ref()?, step, trail: &self.trail, history, began: self.began })
    }

    /// Whether the learner decides what happens next, and neither a button's moves nor a run that's shown.
    pub fn is_learners_turn(&self) -> bool {
        !self.running() && !self.shown
    }

    /// The branch and event at which the open step began. `None` if the run was restarted since.
    pub fn opened(&self) -> Option<(usize, u32)> {
        self.opened
    }

    /// Continues at a step whose run is already open, without playing anything. `opened` is the branch and event at
    /// which the step began, if known.
    pub fn resume(&mut self, step: usize, opened: Option<(usize, u32)>, history: &History) {
        self.step = step.min(self.lesson.steps.len() - 1);
        self.interrupt(history);
        // Without its turn, the step only shows its text.
        let _broken_lesson = self.find_turn();
        self.opened = opened;
        self.recorded = opened.is_none_or(|(_, index)| index < history.len());
        let (branch, index) = opened.unwrap_or_default();
        self.began = history.event(branch, index).map_or(0, |event| event.at);
        self.trail = Trail::begin_at(&self.lesson.steps[self.step], history, branch, index);
    }

    /// Cancels the moves that a button started, because the run was restarted.
    pub fn interrupt(&mut self, history: &History) {
        self.pending.clear();
        self.stops.clear();
        self.marks[self.step].started = false;
        (self.opened, self.began) = (None, history.at());
        (self.shown, self.recorded) = (false, false);
        self.trail = Trail::begin(&self.lesson.steps[self.step], history);
    }

    /// Call this after opening another run for the learner to look at. Nothing in it counts for the step.
    pub fn show(&mut self, history: &History) {
        self.interrupt(history);
        self.shown = true;
    }

    /// The search that belongs to the open step. `None` if the step has no search, or if the run was restarted since
    /// the step began.
    pub fn search_job(&self, history: &History) -> Option<SearchJob> {
        let (property, search) = match self.task() {
            Task::Search { property, search } => (*property, search),
            Task::Break { property, search: Some(search), .. } => (Some(*property), search),
            Task::Fix { .. } => return self.fix_search_job(),
            _ => return None,
        };
        let (branch, index) = self.opened?;
        let start = Recording::upto(history, branch, index);
        let lesson = &self.lesson;
        let step = Some(lesson.steps[self.step].id.clone());
        Some(crate::search::job(search, property, Recording { lesson: Some(lesson.lesson.id.clone()), step, ..start }))
    }

    /// Stores the result of a search. `step` is the ID of the step that it belongs to.
    pub fn search_ended(&mut self, step: &str, search_result: StepSearchResult) {
        let Some(place) = self.lesson.steps.iter().position(|other| other.id == step) else { return };
        let mark = &mut self.marks[place];
        if let Task::Search { search, .. } = &self.lesson.steps[place].task {
            mark.settled |= if search.finds.is_some() { search_result.found.is_some() } else { search_result.complete };
            mark.done |= mark.settled;
        }
        mark.search_result = Some(search_result);
        if place == self.step {
            self.grade_fix();
        }
    }

    /// Stores the result of a `write` step's tests: the ID of the first one that failed, or `None` if all passed.
    pub fn tests_ended(&mut self, step: &str, failed: Option<String>) {
        let is_tested = |other: &BoundStep| other.id == step && matches!(other.task, Task::Write { .. });
        let Some(place) = self.lesson.steps.iter().position(is_tested) else { return };
        let mark = &mut self.marks[place];
        mark.settled = failed.is_none();
        mark.done |= mark.settled;
        mark.failed_test = failed;
    }

    fn task(&self) -> &Task {
        &self.lesson.steps[self.step].task
    }

    /// Opens a step and plays its start. Keeps whether the step is finished and how it was graded, but forgets the
    /// previous run.
    ///
    /// # Errors
    /// Returns an error if the step's start can't be played. The lesson check prevents this.
    pub fn open(&mut self, step: usize, history: &mut History) -> Result<(), ScriptError> {
        self.step = step.min(self.lesson.steps.len() - 1);
        self.forget_run();
        self.interrupt(history);
        self.find_turn()?;
        if let Some(start) = &self.lesson.steps[self.step].start {
            begin(history);
            play(start, history)?;
            // Otherwise the run would continue with what the learner did last time.
            history.avoid_manual_action().map_err(|why| ScriptError::Refused { action: "run".to_owned(), why })?;
        }
        self.lesson.steps[self.step].run_to_turn(history)?;
        (self.opened, self.began) = (Some((history.branch(), history.index())), history.at());
        self.trail = Trail::begin(&self.lesson.steps[self.step], history);
        self.observe(history)
    }

    /// Plays the earlier steps whose run this step continues, for a learner who opens it directly. Stops before a solution
    /// that the learner hasn't found yet.
    ///
    /// # Errors
    /// Returns an error if they can't be played.
    pub fn catch_up(&self, step: usize, history: &mut History) -> Result<(), ScriptError> {
        let steps = &self.lesson.steps;
        let first = steps[..=step].iter().rposition(|step| step.start.is_some()).unwrap_or(0);
        for (earlier, mark) in steps[first..step].iter().zip(&self.marks[first..]) {
            play(earlier.start.as_deref().unwrap_or_default(), history)?;
            earlier.run_to_turn(history)?;
            if !mark.done && matches!(earlier.task, Task::Reach { .. } | Task::Break { .. }) {
                break;
            }
            play(&earlier.task.script(), history)?;
        }
        Ok(())
    }

    /// Resets the progress of a task that depends on the run. Answers to a quiz and the results of searches and tests stay.
    fn forget_run(&mut self) {
        let depends_on_run = !matches!(self.task(), Task::Quiz { .. } | Task::Search { .. } | Task::Write { .. });
        let is_fix = matches!(self.task(), Task::Fix { .. });
        let mark = &mut self.marks[self.step];
        if depends_on_run {
            let StepProgress { done, right, best, search_result, .. } = *mark;
            let search_result = search_result.filter(|_| !is_fix);
            *mark = StepProgress { done, right, best, search_result, ..StepProgress::default() };
        }
    }

    /// Restarts the open step: plays its start again, or moves the cursor back to where the step began.
    ///
    /// # Errors
    /// Same as [`Player::open`].
    pub fn retry(&mut self, history: &mut History) -> Result<(), ScriptError> {
        if let (None, Some((branch, index))) = (&self.lesson.steps[self.step].start, self.opened) {
            history.go(branch);
            history.seek(index);
        }
        self.open(self.step, history)
    }

    /// Whether the open run may already contain the step's moves, because it comes from a recording. If so, restart the
    /// step before pressing its button.
    pub fn is_recorded(&self) -> bool {
        self.recorded
    }

    /// Chooses an answer in the open step. A quiz is graded at once, a prediction after its run.
    pub fn choose(&mut self, answer: &str) {
        let known = match self.task() {
            Task::Predict { answers, .. } => answers.iter().any(|(id, _)| id == answer),
            Task::Quiz { answers, .. } => answers.iter().any(|id| id == answer),
            _ => false,
        };
        if !known || self.running() {
            return;
        }
        let right = match self.task() {
            Task::Quiz { right, .. } => Some(right.clone()),
            _ => None,
        };
        let mark = &mut self.marks[self.step];
        mark.chosen = Some(answer.to_owned());
        if let Some(right) = right {
            mark.settled |= right == answer;
            mark.done |= mark.settled;
            mark.right.get_or_insert(right == answer);
            mark.correct_answer = Some(right);
        }
    }

    /// Presses the open step's button, which starts the moves of a `do` step or of a prediction. Does nothing if no
    /// prediction was chosen.
    ///
    /// # Errors
    /// Returns an error if the first actions aren't possible in the learner's run.
    pub fn go(&mut self, history: &mut History) -> Result<(), ScriptError> {
        let moves = match self.task() {
            Task::Do { moves, .. } => moves.clone(),
            Task::Predict { moves, .. } if self.marks[self.step].chosen.is_some() => moves.clone(),
            _ => return Ok(()),
        };
        self.start_moves(moves, history)
    }

    /// Whether this action is all that the button of the open `do` step would do, and the button hasn't been pressed.
    pub fn is_button_action(&self, action: &Label) -> bool {
        let Task::Do { moves, .. } = self.task() else { return false };
        matches!(&moves[..], [BoundMove::Act(own)] if own == action) && !self.marks[self.step].started
    }

    /// Shows the answer in a lecture: reveals it in a quiz, and otherwise starts the step's moves or its solution.
    ///
    /// # Errors
    /// Same as [`Player::go`].
    pub fn demonstrate(&mut self, history: &mut History) -> Result<(), ScriptError> {
        if let Task::Quiz { right, .. } = self.task() {
            self.choose(&right.clone());
        }
        self.start_moves(self.task().script(), history)
    }

    fn start_moves(&mut self, moves: Vec<BoundMove>, history: &mut History) -> Result<(), ScriptError> {
        self.marks[self.step].started = true;
        self.marks[self.step].correct_answer = None;
        self.pending = moves.into();
        self.pending_since = (history.at(), history.index());
        self.observe(history)
    }

    /// Plays the open step's moves or its solution at once, for a printed picture of the result.
    ///
    /// # Errors
    /// Returns an error if they can't be played. The lesson check prevents this.
    pub fn solve(&mut self, history: &mut History) -> Result<(), ScriptError> {
        play(&self.task().script(), history)?;
        (self.shown, self.marks[self.step].started) = (true, true);
        self.observe(history)
    }

    /// The run up to the cursor, to hand in. `None` if the open step needs no run, or if the run isn't the learner's own.
    pub fn attempt(&self, history: &History) -> Option<Attempt> {
        let counts = self.lesson.lesson.steps[self.step].is_replayed() && !self.shown && !self.recorded;
        (counts && self.tried(history)).then(|| attempt(&self.lesson.protocol, &self.lesson.steps[self.step], history))
    }

    /// Continues the pending moves and grades the step. Call this whenever the cursor has moved.
    ///
    /// # Errors
    /// Returns an error if a pending move isn't possible. The remaining moves are then canceled.
    pub fn observe(&mut self, history: &mut History) -> Result<(), ScriptError> {
        let was_running = self.running();
        let is_trial = matches!(self.task(), Task::Fix { .. } | Task::Turn { .. });
        while !self.is_trial_over(history)
            && let Some(next) = self.pending.front()
        {
            self.deadline = None;
            match next {
                BoundMove::Act(action) => {
                    // A fix or a variant can make a move impossible.
                    if let (Err(why), false) = (history.act_labeled(history.at(), action), is_trial) {
                        let action = action.to_string();
                        self.pending.clear();
                        self.marks[self.step].started = false;
                        return Err(ScriptError::Refused { action, why });
                    }
                }
                BoundMove::RunFor(span) => {
                    let end = self.pending_since.0.saturating_add(*span);
                    // As in `play`, the events at the very end are included.
                    if history.at() < end || history.due_at().is_some_and(|due| due <= end) {
                        self.deadline = Some(end);
                        break;
                    }
                }
                BoundMove::RunTo(pattern) => {
                    let next = Pattern::next_midway(core::slice::from_ref(pattern), history.run(), history.at());
                    self.deadline = next.map(|midway| midway.at);
                    if self.deadline != Some(history.at()) {
                        break;
                    }
                }
                BoundMove::RunUntil(predicate) if predicate.holds(history.run()) => {}
                BoundMove::RunEvents(count)
                    if history.index().saturating_sub(self.pending_since.1) >= *count || history.due_at().is_none() => {
                }
                BoundMove::RunEvents(_) | BoundMove::RunUntil(_) => break,
            }
            self.pending_since = (history.at(), history.index());
            self.pending.pop_front();
        }
        if self.is_trial_over(history) {
            self.pending.clear();
        }
        self.trail.follow(&self.lesson.steps[self.step], history);
        self.note_stop(history);
        self.grade(history, was_running || self.marks[self.step].started);
        Ok(())
    }

    fn grade(&mut self, history: &History, started: bool) {
        if self.running() {
            return;
        }
        self.grade_fix();
        let mut mark = self.marks[self.step].clone();
        match self.task() {
            Task::Reach { .. } if let Some(puzzle) = self.puzzle(history) => {
                if puzzle.is_won() && !self.shown {
                    mark.settled = true;
                    mark.best = mark.best.into_iter().chain([puzzle.moves()]).min();
                }
            }
            Task::Watch { until } | Task::Reach { until, .. } => mark.settled |= until.holds(history.run()),
            Task::Do { until, .. } => {
                mark.settled |= started && until.as_ref().is_none_or(|until| until.holds(history.run()))
            }
            Task::Predict { answers, .. } if started && mark.correct_answer.is_none() => {
                mark.correct_answer =
                    answers.iter().find(|(_, when)| when.holds(history.run())).map(|(id, _)| id.clone());
                if mark.correct_answer.is_some() {
                    // Right or wrong, the run has shown the answer, so there's nothing left to predict.
                    mark.settled = true;
                    mark.right.get_or_insert(mark.correct_answer == mark.chosen);
                }
            }
            Task::Break { .. } if !self.shown => {
                let broken = self.broken(history).filter(|broken| !broken.holds && broken.within());
                if let Some(BreakProgress { actions, .. }) = broken {
                    let actions = self.puzzle(history).map_or(actions, |puzzle| puzzle.moves());
                    mark.settled = true;
                    mark.best = Some(mark.best.map_or(actions, |best| best.min(actions)));
                }
            }
            Task::Predict { .. }
            | Task::Fix { .. }
            | Task::Quiz { .. }
            | Task::Break { .. }
            | Task::Search { .. }
            | Task::Turn { .. }
            | Task::Write { .. } => {}
        }
        mark.done |= mark.settled;
        if mark.settled && !self.marks[self.step].settled {
            self.remember_attack(self.step, history);
        }
        self.marks[self.step] = mark;
    }

    /// Checks whether the learner can use an action in the open step.
    ///
    /// # Errors
    /// Returns the verbs of the actions that the learner can use instead.
    pub fn check_allowed(&self, action: &Label) -> Result<(), &[String]> {
        let step = &self.lesson.steps[self.step];
        if step.allows(action) { Ok(()) } else { Err(step.controls.as_deref().unwrap_or_default()) }
    }

    /// Whether the event at the cursor triggered a note that pauses the run, or a puzzle waits there.
    pub fn pauses(&self, history: &History) -> bool {
        let puzzle = self.puzzle(history).filter(|_| self.is_learners_turn());
        puzzle.map_or_else(|| self.trail.pauses(&self.lesson.steps[self.step], history), |puzzle| puzzle.is_waiting())
    }

    /// The learner's progress in the open step, if it's a `break` step.
    pub fn broken(&self, history: &History) -> Option<BreakProgress> {
        let Task::Break { property, budget, .. } = self.task() else { return None };
        let manual_actions = self.trail.manual_actions(history);
        let actions = u32::try_from(manual_actions.len()).unwrap_or(u32::MAX);
        let (holds, detail) = verdict(property, history.run());
        let events = self.opened.map(|(_, begun)| history.index().saturating_sub(begun));
        Some(BreakProgress {
            property,
            holds,
            detail,
            lines: budget_lines(budget, manual_actions.flatten()),
            actions,
            events,
        })
    }

    /// Whether the learner has done anything since the step was opened, so that restarting it makes a difference.
    pub fn tried(&self, history: &History) -> bool {
        let mark = &self.marks[self.step];
        mark.started || mark.chosen.is_some() || !self.is_at_start(history)
    }

    /// Whether the cursor is where the step started.
    pub fn is_at_start(&self, history: &History) -> bool {
        let has_waited = self.lesson.steps[self.step].puzzle.is_some() && history.at() > self.began;
        self.opened == Some((history.branch(), history.index())) && !has_waited
    }

    /// How close the open step's goal is, if the protocol can tell.
    pub fn progress(&self, history: &History) -> Option<Text> {
        match self.task() {
            Task::Watch { until } | Task::Reach { until, .. } | Task::Do { until: Some(until), .. } => {
                until.progress(history.run())
            }
            _ => None,
        }
    }

    /// Whether the open step's goal is reached at the cursor.
    pub fn reached(&self, history: &History) -> bool {
        match self.task() {
            Task::Watch { until } | Task::Reach { until, .. } | Task::Do { until: Some(until), .. } => {
                until.holds(history.run())
            }
            _ => false,
        }
    }
}
