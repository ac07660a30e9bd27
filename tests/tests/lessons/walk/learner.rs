//! A learner who follows a step's plan, and only sends the commands that the page would send.

use quorum_lesson::{StepSearchResult, StepTask, TimedMove};
use quorum_scene::{Command, FixStatus, LessonSource, LessonView, PuzzleOutcome, Scene, TaskView};
use quorum_tests::{
    Ask,
    plan::{Action, Plan, PuzzleMove},
};
use quorum_text::say;
use quorum_timed_engine::Engine;

use super::controls::is_offered;

/// The most virtual time that the page lets pass in one frame.
const FRAME_US: u64 = 400_000;
/// How long the learner waits for anything, in frames. Each has at least one event.
const FRAMES_MAX: u32 = 300;

/// The error says why a learner can't do this in the page.
type Outcome = Result<(), String>;

pub struct Learner {
    engine: Engine,
    scene: Scene,
    /// Whether the last command came from Play. If so, time only stands still where a puzzle waits.
    has_played: bool,
    /// The time of their next move. The page plays one event at a time, so it doesn't skip a note there.
    next_move_us: u64,
}

impl Learner {
    pub fn open(source: LessonSource) -> Self {
        let (engine, scene) = crate::start(Command::OpenLesson(source));
        Self { engine, scene, has_played: false, next_move_us: 0 }
    }

    pub fn ask(&mut self, command: Command) -> Outcome {
        self.has_played = matches!(command, Command::Advance { .. });
        self.scene = self.engine.ask(command).map_err(|problem| say(&problem.text))?;
        Ok(())
    }

    fn lesson(&self) -> &LessonView {
        self.scene.lesson.as_ref().expect("a lesson is open")
    }

    /// Finishes the open step.
    pub fn finish(&mut self, task: &StepTask, plan: &Plan) -> Outcome {
        if self.lesson().done {
            return Err("the step is done before the learner has done anything".to_owned());
        }
        if let Some(on) = self.lesson().manual {
            self.ask(Command::Manual { on })?;
        }
        if let Some(answer) = plan.answer.clone() {
            self.ask(Command::Choose { answer })?;
        }
        match (task, &plan.moves) {
            (_, Some(moves)) => moves.iter().try_for_each(|next| self.make_move(next))?,
            (StepTask::Reach { .. } | StepTask::Break { .. }, None) => self.solve(&plan.actions)?,
            (StepTask::Watch { .. }, None) => self.check_play_button()?,
            (StepTask::Do { .. } | StepTask::Predict { .. }, None) => self.ask(Command::Go)?,
            (StepTask::Fix { .. }, None) => {
                let status = |it: &Self| {
                    if let TaskView::Fix { chosen, .. } = &it.lesson().task { chosen.clone() } else { None }
                };
                let is_searching = |it: &Self| matches!(status(it), Some((_, FixStatus::Searching)));
                // A protocol that's taken apart can already fail a check of progress. That completes the step.
                self.play_until("the fix to survive the learner's attack", |it| is_searching(it) || it.lesson().done)?;
                if is_searching(self) {
                    self.end_search(None)?;
                }
            }
            (StepTask::Search { search, .. }, None) => self.end_search(search.finds)?,
            (StepTask::Quiz { .. } | StepTask::Write { .. } | StepTask::Turn { .. } | StepTask::Board(_), None) => {}
        }
        self.play_until("the step to be done", |it| it.lesson().done)?;
        match &self.lesson().task {
            TaskView::Predict { verdict: Some(verdict), .. } if !verdict.right => {
                Err(format!("the page says that the right answer is “{}”", verdict.correct_answer))
            }
            _ => Ok(()),
        }
    }

    /// The lesson check has run the search, so this only reports its result.
    fn end_search(&mut self, found: Option<u32>) -> Outcome {
        let step = self.lesson().steps[self.lesson().step as usize].id.clone();
        let search_result = StepSearchResult { found, states: 1, complete: found.is_none() };
        self.ask(Command::SearchEnded { step, search_result })
    }

    /// Steps forward to each action of a step that isn't a puzzle.
    fn solve(&mut self, actions: &[Action]) -> Outcome {
        for Action { events_before, label } in actions {
            (0..*events_before).try_for_each(|_| self.ask(Command::Forward))?;
            self.use_control(label)?;
        }
        if self.lesson().done { Ok(()) } else { self.check_play_button() }
    }

    fn check_play_button(&self) -> Outcome {
        self.scene.actions.as_ref().map_or(Ok(()), |_| Err("the step needs Play, which manual mode lacks".to_owned()))
    }

    fn use_control(&mut self, label: &str) -> Outcome {
        if !is_offered(&self.scene, label) {
            return Err(format!("the page has no control for “{label}” after event {}", self.scene.clock.event));
        }
        self.ask(Command::Act { label: label.to_owned() })
    }

    fn make_move(&mut self, PuzzleMove { event, at, labels, button }: &PuzzleMove) -> Outcome {
        self.play_until(&format!("time to wait for “{}”", labels[0]), |it| {
            it.is_paused() && it.scene.clock.event == *event && it.scene.clock.now_us >= *at
        })?;
        let Some(id) = button else { return self.use_control(&labels[0]) };
        let mut buttons = self.lesson().puzzle.iter().flat_map(|puzzle| &puzzle.buttons);
        if !buttons.any(|button| button.id == *id && button.actions == *labels) {
            return Err(format!("the button “{id}” can't do all of its actions after event {event}"));
        }
        labels.iter().try_for_each(|label| self.ask(Command::Act { label: label.clone() }))
    }

    /// Makes the moves of a way that the solver has found, and waits for the win.
    pub fn follow(&mut self, way: &[TimedMove]) -> Outcome {
        for TimedMove { name, at } in way {
            self.next_move_us = *at;
            self.play_until(&format!("time to wait for “{name}”"), |it| {
                it.scene.clock.now_us >= *at && (it.is_paused() || it.lesson().notes.iter().any(|note| !note.is_old))
            })?;
            if self.scene.clock.now_us != *at {
                return Err(format!("time doesn't wait for “{name}”"));
            }
            let mut buttons = self.lesson().puzzle.iter().flat_map(|puzzle| &puzzle.buttons);
            match buttons.find(|button| button.id == *name).map(|button| button.actions.clone()) {
                Some(labels) => labels.into_iter().try_for_each(|label| self.ask(Command::Act { label }))?,
                None => self.use_control(name)?,
            }
        }
        self.play_until("the win", |it| it.lesson().settled)
    }

    fn is_paused(&self) -> bool {
        let puzzle = self.lesson().puzzle.as_ref().expect("it's a puzzle");
        (puzzle.waits || !(self.has_played || puzzle.continues)) && puzzle.outcome == PuzzleOutcome::Open
    }

    /// Presses Play, and continues after every stop, until the condition is true.
    fn play_until(&mut self, what: &str, condition: impl Fn(&Self) -> bool) -> Outcome {
        for _ in 0..FRAMES_MAX {
            if condition(self) {
                return Ok(());
            }
            let is_decided = self.lesson().puzzle.as_ref().is_some_and(|it| it.outcome != PuzzleOutcome::Open);
            let Some(next_us) = self.scene.clock.next_us.filter(|_| !is_decided) else { break };
            let now_us = self.scene.clock.now_us;
            let stop_us = if self.next_move_us > now_us { self.next_move_us } else { u64::MAX };
            let to_us = next_us.max(now_us + FRAME_US).min(stop_us);
            self.ask(Command::Advance { to_us })?;
            let clock = &self.scene.clock;
            if clock.next_us.is_none() && clock.now_us == to_us {
                // At the default speed, Play stops at the last event if nothing else is due.
                self.ask(Command::Seek { event: clock.event })?;
            }
        }
        let outcome = self.lesson().puzzle.as_ref().map(|puzzle| format!(", with the outcome {:?}", puzzle.outcome));
        let event = self.scene.clock.event;
        Err(format!("the learner waits for {what}, and gives up after event {event}{}", outcome.unwrap_or_default()))
    }
}
