//! Plays a lesson with the commands that the page sends.

use quorum_checker::search_job::SearchResult;
use quorum_lesson::{Attempt, StepSearchResult};
use quorum_protocols::families;
use quorum_scene::{Command, FixStatus, LessonSource, LessonView, PuzzleOutcome, Recording, Reply, Scene, TaskView};
use quorum_timed_engine::Engine;

/// How often the learner presses Play before giving up.
const PRESSES_MAX: usize = 200;
/// How far each press asks the run to go, in microseconds. It stops earlier if a puzzle waits.
const PRESS_US: u64 = 1_000_000;

/// A learner in a lesson about Raft or remote calls. Each other family would add a copy of the engine to this package.
pub struct Learner {
    source: LessonSource,
    engine: Engine,
}

impl Learner {
    /// Opens a lesson.
    pub fn new(source: LessonSource) -> Self {
        let mut learner = Self { source: source.clone(), engine: Engine::of::<families::Raft>() };
        learner.send(Command::OpenLesson(source));
        learner
    }

    /// Sends a command that the engine has to accept.
    pub fn send(&mut self, command: Command) -> Reply {
        self.engine.handle(command.clone()).unwrap_or_else(|why| panic!("{}: {command:?}: {why:?}", self.source.id))
    }

    /// The scene at the cursor.
    pub fn scene(&mut self) -> Scene {
        self.send(Command::Look).into_scene().expect("the reply is a scene")
    }

    /// The lesson at the cursor.
    pub fn lesson(&mut self) -> LessonView {
        self.scene().lesson.expect("a lesson is open")
    }

    /// The run that the page would hand in for the open step.
    pub fn attempt(&mut self) -> Option<Attempt> {
        if let Reply::Attempt(attempt) = self.send(Command::Attempt) { attempt } else { None }
    }

    /// A recording of the run, as JSON.
    pub fn save(&mut self) -> String {
        let Reply::Recording(json) = self.send(Command::Save) else { panic!("the reply is a recording") };
        json
    }

    /// Opens a puzzle, and makes the moves of its solution manually, so that they count as the learner's.
    pub fn solve(&mut self, index: u32) {
        let mut teacher = Self::new(self.source.clone());
        teacher.send(Command::StartAt { index });
        let start = teacher.scene().clock.event;
        teacher.send(Command::Solve);
        let solution = Recording::parse(&teacher.save()).expect("the engine's recording is valid");
        self.send(Command::StartAt { index });
        for action in solution.actions.into_iter().filter(|action| action.event > start) {
            self.play_until(Some(action.at_us), |scene| scene.clock.now_us >= action.at_us);
            self.send(Command::Act { label: action.action });
        }
        self.finish_puzzle();
    }

    /// Lets time pass until the open puzzle is won or lost.
    pub fn finish_puzzle(&mut self) {
        self.play_until(None, |scene| {
            let puzzle = scene.lesson.as_ref().and_then(|lesson| lesson.puzzle.as_ref());
            puzzle.is_none_or(|puzzle| puzzle.outcome != PuzzleOutcome::Open)
        });
    }

    /// Chooses a fix in the open step, and lets the attack and the search run.
    pub fn try_fix(&mut self, id: &str) -> Option<FixStatus> {
        let status = |scene: &Scene| match &scene.lesson.as_ref()?.task {
            TaskView::Fix { chosen, .. } => Some(chosen.as_ref()?.1),
            _ => None,
        };
        self.send(Command::Choose { answer: id.to_owned() });
        self.play_until(None, |scene| status(scene) != Some(FixStatus::Replaying));
        if status(&self.scene()) == Some(FixStatus::Searching) {
            self.search();
        }
        status(&self.scene())
    }

    fn search(&mut self) {
        let Reply::SearchJob(job) = self.send(Command::StepSearch) else { panic!("the reply is a search") };
        let mut search = quorum_dispatch::begin(&job).expect("the engine's search is valid");
        let result = std::iter::repeat_with(|| search.advance(1_000, 1).expect("it runs")).flatten().next();
        let search_result = StepSearchResult {
            found: if let Some(SearchResult::Found(found)) = &result { Some(found.actions) } else { None },
            states: search.progress().states,
            complete: matches!(result, Some(SearchResult::Complete { .. })),
        };
        let lesson = self.lesson();
        self.send(Command::SearchEnded { step: lesson.steps[lesson.step as usize].id.clone(), search_result });
    }

    fn play_until(&mut self, to_us: Option<u64>, is_there: impl Fn(&Scene) -> bool) {
        for _ in 0..PRESSES_MAX {
            let scene = self.scene();
            if is_there(&scene) {
                return;
            }
            self.send(Command::Advance { to_us: to_us.unwrap_or(scene.clock.now_us + PRESS_US) });
        }
    }
}
