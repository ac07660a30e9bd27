//! What a session does for a lesson: its steps, its moves, and a lecture's main button.

use quorum_lesson::Attempt;
use quorum_scene::{Command, FixStatus, Reply, TaskView};
use yew::{hook, use_effect_with};

use super::Session;
use crate::timed::run::task_of;

impl Session {
    /// The ID of the lesson's open step.
    pub fn step_id(&self) -> Option<String> {
        let lesson = self.state.scene.as_ref()?.lesson.as_ref()?;
        Some(lesson.steps.get(lesson.step as usize)?.id.clone())
    }

    /// Handles a command from a lesson's screen. The step's own button also starts time.
    pub fn lesson_command(&self, command: Command) {
        let task = self.state.scene.as_deref().and_then(task_of);
        match command {
            Command::Go if self.queue.is_go_pending() => {}
            Command::Go => {
                self.ask_here(Command::Go);
                self.run(true);
            }
            Command::Choose { .. } if matches!(task, Some(TaskView::Fix { .. } | TaskView::Turn { .. })) => {
                self.search.dismiss();
                self.jump(Command::Manual { on: false });
                self.ask_and_continue(command);
            }
            Command::Step { .. } | Command::Retry | Command::Undo | Command::Reset { .. } => {
                self.select(None);
                self.jump(command);
            }
            Command::ReplayAttack { .. } => {
                self.select(None);
                self.jump(command);
                self.run(true);
            }
            Command::StepSearch => self.search_for_step(),
            command => self.ask(command),
        }
    }

    /// Opens the step that's this many steps further, if there is one.
    pub fn skip_steps(&self, steps: i32) {
        let Some(lesson) = self.state.scene.as_ref().and_then(|scene| scene.lesson.as_ref()) else { return };
        let index = lesson.step.checked_add_signed(steps).filter(|index| (*index as usize) < lesson.steps.len());
        index.into_iter().for_each(|index| self.lesson_command(Command::Step { index }));
    }

    /// Pauses, and performs the actions of one move.
    pub fn act_together(&self, mut labels: Vec<String>) {
        self.play(false);
        let Some(last) = labels.pop() else { return };
        labels.into_iter().for_each(|label| self.ask(Command::Act { label }));
        self.ask_and_continue(Command::Act { label: last });
    }

    /// Sends a command, and starts time if the lesson continues by itself after it.
    fn ask_and_continue(&self, command: Command) {
        let session = self.clone();
        self.ask_then(command, move || {
            if session.queue.pacing.borrow().continues {
                session.run(true);
            }
        });
    }

    /// Passes the learner's run in the open step to the callback, or `None` if it can't be handed in.
    pub fn attempt(&self, callback: impl FnOnce(Option<Attempt>) + 'static) {
        self.ask_aside(Command::Attempt, move |answer| {
            if let Ok(Reply::Attempt(attempt)) = answer {
                callback(attempt);
            }
        });
    }

    /// Tells Play the IDs of the open step's notes, each with its number of words.
    pub fn set_notes(&self, lengths: Vec<(String, usize)>) {
        self.queue.pacing.borrow_mut().note_lengths = lengths;
    }

    /// Whether the cursor is before the event that finished the open step.
    pub fn is_before_result(&self) -> bool {
        self.queue.pacing.borrow().is_before_result()
    }

    /// Moves a lecture on: gives the answer or starts the solution, and plays until the next caption.
    pub fn next_beat(&self) {
        let Some(scene) = &self.state.scene else { return };
        let Some(lesson) = &scene.lesson else { return };
        if self.queue.is_go_pending() {
            return;
        }
        let is_waiting = !lesson.tried
            || matches!(lesson.task, TaskView::Do { started: false, .. } | TaskView::Predict { running: false, .. });
        match lesson.task {
            _ if lesson.settled => self.run(true),
            TaskView::Quiz { .. } => return self.ask(Command::Demonstrate),
            TaskView::Turn { running: false, .. } => return self.ask_and_continue(Command::Demonstrate),
            TaskView::Fix { chosen: None | Some((_, FixStatus::FellToAttack | FixStatus::FellToSearch)), .. } => {
                self.search.dismiss();
                return self.ask_and_continue(Command::Demonstrate);
            }
            TaskView::Fix { chosen: Some((_, FixStatus::Searching)), .. } => return,
            _ if is_waiting => {
                self.ask(Command::Demonstrate);
                self.run(true);
            }
            _ if scene.clock.next_us.is_none() => return self.skip_steps(1),
            _ => self.run(true),
        }
        self.stop_at_next_beat(true, None);
    }

    /// Opens a step, and plays its solution up to an event. The page only shows the result.
    pub fn demonstrate_until(&self, step: u32, event: u32) {
        self.ask_aside(Command::StartAt { index: step }, drop);
        self.ask_aside(Command::Demonstrate, drop);
        self.forward_until(event);
    }

    fn forward_until(&self, event: u32) {
        let session = self.clone();
        self.ask_aside(Command::Forward, move |answer| match answer {
            Ok(Reply::Scene(scene)) if scene.clock.event < event && scene.clock.next_us.is_some() => {
                session.forward_until(event);
            }
            _ => session.jump(Command::Seek { event }),
        });
    }
}

/// Turns manual mode on or off if a lesson's step asks for it. The learner can still change it.
#[hook]
pub(super) fn use_requested_mode(session: &Session) {
    let asked = session.scene().and_then(|scene| {
        let lesson = scene.lesson.as_ref()?;
        Some((lesson.id.clone(), lesson.step, lesson.manual?))
    });
    let session = session.clone();
    use_effect_with(asked, move |asked| asked.iter().for_each(|(.., on)| session.set_manual(*on)));
}
