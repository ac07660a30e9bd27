//! Passes commands to the open run.

use quorum_checker::search_job::SearchJob;
use quorum_kernel::Text;
use quorum_lesson::Attempt;
use quorum_lesson_runner::Player;

use crate::{Command, LessonView, Problem, Scene, open_run::OpenRun, view};

impl OpenRun {
    pub fn handle(&mut self, command: Command) -> Result<(), Problem> {
        if !matches!(command, Command::View { .. } | Command::Inspect { .. } | Command::Diagram(_) | Command::Look) {
            self.recalled = None;
        }
        match command {
            Command::Forward
            | Command::Advance { .. }
            | Command::Seek { .. }
            | Command::SeekTime { .. }
            | Command::Back
                if self.player.as_ref().is_some_and(Player::awaits_answer) => {}
            Command::Open(_)
            | Command::OpenComparison(_)
            | Command::OpenLesson(_)
            | Command::OpenRecording { .. }
            | Command::Reopen
            | Command::Save
            | Command::Log
            | Command::Attempt
            | Command::DeclaredSearch { .. }
            | Command::StepSearch => {}
            Command::Show { json, property } => self.show(&json, property.as_deref())?,
            Command::SearchEnded { step, search_result } => {
                if let Some(player) = &mut self.player {
                    player.search_ended(&step, search_result);
                }
            }
            Command::SetCode(code) => self.set_code(&code)?,
            Command::SetVariant(_) if self.player.is_some() => {}
            Command::SetVariant(mutant) => self.set_variant(mutant)?,
            Command::TestsEnded { step, failed } => {
                if let Some(player) = &mut self.player {
                    player.tests_ended(&step, failed);
                }
            }
            // In the meantime, the page may have stored the black box of another run.
            Command::Look => self.last_black_box = None,
            Command::Manual { on } => self.manual = on,
            Command::Forward => _ = self.forward()?,
            Command::Back => {
                self.seek(self.history.index().saturating_sub(1));
                self.observe()?;
            }
            Command::Advance { to_us } => self.advance(to_us)?,
            Command::Seek { event } => {
                self.seek(event);
                self.observe()?;
            }
            Command::SeekTime { to_us } => {
                self.history.seek_time(to_us);
                self.replay_last_event();
                self.observe()?;
            }
            Command::Branch { id } => {
                if !self.history.go(id as usize) {
                    return Err(Problem::detail("problem-branch", id));
                }
                self.seek(self.history.len());
                self.observe()?;
            }
            // The button's action would be impossible afterwards, so doing it manually counts as a press.
            Command::Act { label } if self.is_button_action(&label) => self.lesson(Command::Go)?,
            Command::Act { label } => self.act(&label)?,
            Command::Follow { manual_actions, to_us } => self.follow(manual_actions, to_us)?,
            Command::Why { event } => self.explanations.ask_why(&self.history, event, None)?,
            Command::WhyFalse { property } => self.ask_why_false(&property)?,
            Command::Without { event } => self.ask_without(event)?,
            Command::Recall { event } => self.recalled = event.filter(|event| *event <= self.history.index()),
            Command::Rules { shown } => self.shows_rules = shown && !self.history.protocol().rules.is_empty(),
            Command::ShowCards => self.shows_cards = true,
            Command::DismissExplanation => self.explanations.dismiss(),
            Command::Inspect { node } => {
                self.inspected = node.filter(|id| self.history.run().world().members().index(*id).is_some())
            }
            Command::View { id } => self.view = id,
            Command::Diagram(options) => self.diagram.set(options, &self.history),
            Command::StartAt { index } => self.start_at(index as usize)?,
            Command::Reset { seed } => self.reset(&seed)?,
            lesson @ (Command::Step { .. }
            | Command::Choose { .. }
            | Command::Go
            | Command::Retry
            | Command::Undo
            | Command::RestoreAttack(_)
            | Command::ReplayAttack { .. }
            | Command::Solve
            | Command::Demonstrate) => self.lesson(lesson)?,
        }
        Ok(())
    }

    pub fn scene(&mut self) -> Scene {
        // If the engine breaks, the page saves the run that this one follows.
        let black_box = if self.followed.is_some() { None } else { self.black_box() };
        let scene = view::scene(self);
        Scene { black_box, ..self.recall(scene) }
    }

    /// The scene at the recalled event, with the attempt's outcome from the scene at the cursor.
    fn recall(&mut self, mut end: Scene) -> Scene {
        let puzzle = end.lesson.as_ref().and_then(|lesson| lesson.puzzle.as_ref());
        let is_listed = |event: &u32| puzzle.iter().flat_map(|it| &it.recap).any(|listed| listed.event == *event);
        let Some(event) = self.recalled.filter(is_listed) else { return end };
        let (index, at) = (self.history.index(), self.history.at());
        self.seek(event);
        let mut scene = view::scene(self);
        self.seek(index);
        self.history.set_time(at);
        if let (Some(mut lesson), Some(then)) = (end.lesson.take(), scene.lesson.take()) {
            lesson.puzzle.iter_mut().for_each(|puzzle| puzzle.recalled = Some(event));
            scene.lesson = Some(LessonView { stakes: then.stakes, notes: then.notes, ..lesson });
        }
        scene
    }

    pub fn attempt(&self) -> Option<Attempt> {
        self.player.as_ref()?.attempt(&self.history)
    }

    pub fn search_job(&self) -> Result<SearchJob, Problem> {
        let job = self.player.as_ref().and_then(|player| player.search_job(&self.history));
        job.ok_or_else(|| Problem { text: Text::new("problem-no-search") })
    }

    pub fn declared(&self, mutant: Option<&str>) -> Result<SearchJob, Problem> {
        // The declared search has its own small cluster, independent of the open run.
        SearchJob::main(self.history.protocol(), mutant, 1).map_err(|bad| Problem { text: bad.text() })
    }
}
