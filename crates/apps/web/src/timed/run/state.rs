//! The state of the page and how it changes, as a pure reducer. Timers, storage and the engine are in `hooks`.

use std::rc::Rc;

use quorum_scene::{Problem, Scene};
use yew::Reducible;

use super::{
    controls::{has_answer, is_real_time, node_of},
    selection::Selection,
};
use crate::files::Captions;

/// The speeds that the reader can choose, in virtual seconds per second. The last two are real time, and faster.
pub const SPEEDS: [f64; 7] = [0.0125, 0.025, SPEED_START, 0.1, SPEED_HURRIED, REAL_TIME, 4.0];
/// A message that takes 15 ms is visible for a third of a second.
pub const SPEED_START: f64 = 0.05;
/// The highest speed at which Play shows every event.
pub const SPEED_HURRIED: f64 = 0.2;
/// From this speed on, Play doesn't wait until captions are read.
pub const REAL_TIME: f64 = 1.0;

/// The next higher speed, if there is one.
pub fn faster(speed: f64) -> f64 {
    SPEEDS.into_iter().find(|other| *other > speed).unwrap_or(speed)
}

/// The next lower speed, if there is one.
pub fn slower(speed: f64) -> f64 {
    SPEEDS.into_iter().rev().find(|other| *other < speed).unwrap_or(speed)
}

/// The page offers to go back to the previous run until the new one has had this many events.
const UNDO_EVENTS: u32 = 100;

/// How fast the picture changes. That decides how much of it is worth drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Motion {
    #[default]
    Paused,
    /// Play shows one event at a time.
    Story,
    /// Play runs in real time or faster, which is too fast to read.
    Fast,
}

/// Which pane of a lab a narrow screen shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    /// The lesson.
    Lesson,
    /// The learner's code.
    Code,
    /// The stage.
    Stage,
}

/// A part of the drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The rules that the learner has invented.
    Protocol,
    /// The sandbox's form.
    Setup,
    Rules,
    Story,
    /// The list of everything that can happen next.
    Moves,
    State,
    Timeline,
}

/// Which dialog is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Keyboard shortcuts.
    Keys,
    /// How to read the screen.
    Help,
    /// The run as a link or a file.
    Share,
    /// The sandbox's list of runs.
    Runs,
    /// The search for violations.
    Search,
    /// The search for a run in which a condition is true.
    Ask,
    /// The tools for instructors.
    Teach,
    /// The lesson check.
    Check,
    /// A step that's made from the run.
    Capture,
    /// The student's work, as a file or a link.
    HandIn,
    /// A link to a puzzle, with the learner's score.
    Challenge,
}

/// The state of a page with a run.
#[derive(Clone, Debug, PartialEq)]
pub struct AppState {
    /// The world at the cursor, or `None` until the engine has answered.
    pub scene: Option<Rc<Scene>>,
    /// What is selected on the stage.
    pub selected: Option<Selection>,
    /// Whether Play is on.
    pub playing: bool,
    /// Virtual seconds per second.
    pub speed: f64,
    /// The last error, until the reader dismisses it.
    pub problem: Option<Problem>,
    /// Whether the page offers to go back to the run that a new cluster has replaced.
    pub replaced: bool,
    pub dialog: Option<Dialog>,
    /// The pane that a narrow screen shows.
    pub pane: Pane,
    /// Whether the reader has opened the drawer.
    pub details: bool,
    /// The part of it that they've chosen.
    pub tab: Option<Tab>,
    /// Whether the board has the paper's names and details.
    pub is_formal: bool,
    pub captions: Captions,
}

impl AppState {
    pub fn motion(&self) -> Motion {
        match self.playing {
            false => Motion::Paused,
            true if self.speed < REAL_TIME => Motion::Story,
            true => Motion::Fast,
        }
    }

    /// Whether the run's details are shown. The drawer has them on request, or when the reader asked why something happened.
    pub fn shows_details(&self) -> bool {
        self.wants_details() || self.scene.as_deref().is_some_and(has_answer)
    }

    /// Whether the details would be shown without an open answer.
    pub fn wants_details(&self) -> bool {
        self.scene.is_some() && self.details
    }
}

impl Default for AppState {
    fn default() -> Self {
        Self {
            scene: None,
            selected: None,
            playing: false,
            speed: SPEED_START,
            problem: None,
            replaced: false,
            dialog: None,
            pane: Pane::Stage,
            details: false,
            tab: None,
            is_formal: false,
            captions: Captions::default(),
        }
    }
}

/// A change to the [`AppState`].
#[derive(Clone, Debug, PartialEq)]
pub enum AppAction {
    /// The engine answered with a scene.
    Arrived(Rc<Scene>),
    /// The engine answered with an error.
    Failed(Problem),
    /// The reader dismissed the error.
    Dismiss,
    /// Shows or hides the offer to go back to the replaced run.
    Replaced(bool),
    /// Selects something, or clears the selection.
    Select(Option<Selection>),
    /// Starts or pauses time.
    Play(bool),
    /// Sets the speed, in virtual seconds per second.
    Speed(f64),
    /// Opens a dialog, or closes the open one.
    Open(Option<Dialog>),
    /// Switches to another pane on a narrow screen.
    Show(Pane),
    /// Shows or hides the details, on screens of any width.
    Details(bool),
    /// Opens the drawer at this part.
    Tab(Tab),
    /// Shows or hides the paper's names and details.
    Formal(bool),
    /// Replaces the run's captions.
    Captions(Captions),
}

impl Reducible for AppState {
    type Action = AppAction;

    fn reduce(self: Rc<Self>, action: AppAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            AppAction::Arrived(scene) => {
                next.selected = next.selected.filter(|selected| still_exists(selected, &scene));
                // The reader has moved on from the last error.
                next.problem = None;
                next.replaced &= scene.clock.events < UNDO_EVENTS;
                // Play stops when nothing is left to happen.
                next.playing &= scene.clock.next_us.is_some();
                match (next.scene.as_deref().is_some_and(is_real_time), is_real_time(&scene)) {
                    (false, true) => next.speed = next.speed.max(REAL_TIME),
                    (true, false) if next.speed == REAL_TIME => next.speed = SPEED_START,
                    _ => {}
                }
                next.scene = Some(scene);
            }
            AppAction::Failed(problem) => {
                next.problem = Some(problem);
                next.playing = false;
            }
            AppAction::Dismiss => next.problem = None,
            AppAction::Replaced(replaced) => next.replaced = replaced,
            AppAction::Select(selected) => next.selected = selected,
            AppAction::Play(playing) => next.playing = playing,
            AppAction::Speed(speed) => next.speed = speed,
            AppAction::Open(dialog) => next.dialog = dialog,
            AppAction::Show(pane) => next.pane = pane,
            AppAction::Details(shown) => next.details = shown,
            AppAction::Tab(tab) => (next.details, next.tab) = (true, Some(tab)),
            AppAction::Formal(is_formal) => next.is_formal = is_formal,
            AppAction::Captions(captions) => next.captions = captions,
        }
        if next == *self { self } else { Rc::new(next) }
    }
}

/// Whether the selected thing is still in the scene. A message disappears once it's delivered, and a new run can have
/// fewer nodes.
fn still_exists(selected: &Selection, scene: &Scene) -> bool {
    match selected {
        Selection::Node(id) => node_of(scene, *id).is_some(),
        Selection::Message(id) => scene.flights.iter().any(|flight| flight.id == *id),
    }
}

#[cfg(test)]
mod tests {
    use quorum_kernel::Text;
    use quorum_protocol_list::protocols;
    use quorum_scene::{Command, LessonSource};

    use super::{super::engine::RaftEngine, *};

    fn after(actions: impl IntoIterator<Item = AppAction>) -> Rc<AppState> {
        actions.into_iter().fold(Rc::new(AppState::default()), |state, action| state.reduce(action))
    }

    fn scene(servers: u8) -> Rc<Scene> {
        let scenario = quorum_scene::Scenario { servers, ..protocols().remove(0).scenario(1) };
        Rc::new(RaftEngine::new().ask(Command::Open(Box::new(scenario))).expect("a plain cluster opens"))
    }

    #[test]
    fn every_speed_can_be_reached_by_key() {
        assert_eq!(SPEEDS.map(faster)[..6], SPEEDS[1..]);
        assert_eq!(SPEEDS.map(slower)[1..], SPEEDS[..6]);
        assert_eq!((slower(SPEEDS[0]), faster(SPEEDS[6])), (SPEEDS[0], SPEEDS[6]));
    }

    #[test]
    fn an_error_stops_the_run_and_stays_until_it_is_dismissed() {
        let problem = Problem { text: Text::new("problem-refused") };
        let state = after([AppAction::Play(true), AppAction::Failed(problem.clone())]);
        assert!(!state.playing);
        assert_eq!(state.problem, Some(problem));
        assert_eq!(state.reduce(AppAction::Dismiss).problem, None);
    }

    #[test]
    fn a_replaced_run_is_offered_until_the_new_one_has_run_for_a_while() {
        let after_events = |events| {
            let mut scene = (*scene(3)).clone();
            scene.clock.events = events;
            AppAction::Arrived(Rc::new(scene))
        };
        let state = after([AppAction::Arrived(scene(3)), AppAction::Replaced(true), after_events(UNDO_EVENTS - 1)]);
        assert!(state.replaced);
        assert!(!state.reduce(after_events(UNDO_EVENTS)).replaced);
    }

    #[test]
    fn a_node_that_no_longer_exists_cannot_stay_selected() {
        let five = Selection::Node("n5".parse().expect("a name"));
        let state = after([AppAction::Arrived(scene(5)), AppAction::Select(Some(five.clone()))]);
        assert_eq!(state.selected, Some(five));
        assert_eq!(state.reduce(AppAction::Arrived(scene(3))).selected, None);
    }

    #[test]
    fn a_lesson_hides_details_until_they_are_opened() {
        let lesson = include_str!("../../../../../../lessons/editions/1/raft-replication.json");
        let opened = RaftEngine::new().ask(Command::OpenLesson(LessonSource::new("raft-replication", lesson)));
        let watch = after([AppAction::Arrived(Rc::new(opened.expect("the lesson opens")))]);
        assert!(!watch.shows_details());
        assert!(watch.clone().reduce(AppAction::Details(true)).shows_details());
        assert!(!after([AppAction::Arrived(scene(3))]).shows_details(), "so does the sandbox");
    }

    #[test]
    fn an_action_that_changes_nothing_causes_no_redraw() {
        let state = Rc::new(AppState::default());
        assert!(Rc::ptr_eq(&state, &state.clone().reduce(AppAction::Show(Pane::Stage))));
    }
}
