//! A session: one open run with its engine, its clock and the state of the page.

use std::rc::Rc;

use futures_channel::oneshot;
use quorum_kernel::{NodeId, Text};
use quorum_lesson_core::{Attempt, StepSearchResult};
use quorum_scene_core::{
    Answer, Command, DiagramOptions, FixStatus, Problem, Reply, Scenario, Scene, TaskView,
    search_job::{SearchJob, SearchResult},
};
use yew::{Callback, UseReducerHandle, hook, use_effect_with, use_memo, use_reducer};

use crate::{
    controls::{is_fixing, is_real_time, is_turn},
    hooks::{SearchHandle, SearchState, use_search},
    playback::{Clip, CommandQueue, Due, Frames, Recipient},
    selection::Selection,
    state::{AppAction, AppState, Pane, Tab},
};

/// How long one step forward is animated, in milliseconds. Same as `--t-step` in the style sheet.
const STEP_MS: f64 = 320.0;
/// How many routine events [`Session::step`] passes at most. That's enough for an isolated leader's followers to time out.
const STEP_EVENTS_MAX: u32 = 48;

/// A handle to an open run. Cheap to clone.
#[derive(Clone, PartialEq)]
pub struct Session {
    /// The state of the page.
    pub state: UseReducerHandle<AppState>,
    /// The clock of the picture, and what's drawn in each frame.
    pub frames: Frames,
    /// The search for violations, if there is one.
    pub search: SearchHandle,
    queue: Rc<CommandQueue>,
}

impl Session {
    /// A callback that performs the action with a label.
    pub fn on_action(&self) -> Callback<String> {
        let session = self.clone();
        Callback::from(move |label| session.act(label))
    }

    /// Sends a command to the engine. The page shows the answer.
    pub fn ask(&self, command: Command) {
        self.queue.ask((command, Recipient::Page));
    }

    /// Opens a new cluster and starts time. [`Session::reopen`] goes back to the previous run.
    pub fn run_cluster(&self, scenario: Scenario) {
        self.frames.with_clock(|clock| clock.stop());
        self.state.dispatch(AppAction::Play(false));
        let replaces = self.scene().is_some_and(|scene| scene.clock.events > 0);
        let session = self.clone();
        let then = move || {
            // The result of a search in the old cluster says nothing about the new one.
            session.search.dismiss();
            session.state.dispatch(AppAction::Replaced(replaces));
            session.state.dispatch(AppAction::Details(false));
            session.run(true);
        };
        self.queue.ask((Command::Open(Box::new(scenario)), Recipient::PageThen(Box::new(then))));
    }

    /// Goes back to the run that [`Session::run_cluster`] replaced.
    pub fn reopen(&self) {
        self.state.dispatch(AppAction::Replaced(false));
        self.jump(Command::Reopen);
    }

    /// Sends a command, and returns its scene without showing it.
    pub async fn peek(&self, command: Command) -> Option<Scene> {
        let (sender, answer) = oneshot::channel();
        self.queue.ask((command, Recipient::Caller(Box::new(move |answer| drop(sender.send(answer))))));
        answer.await.ok()?.ok()?.into_scene()
    }

    /// Sends a command, and waits until the page has its answer.
    pub async fn show(&self, command: Command) {
        let (sender, shown) = oneshot::channel();
        self.queue.ask((command, Recipient::PageThen(Box::new(move || sender.send(()).unwrap_or(())))));
        let _refused = shown.await;
    }

    /// Returns the run up to the moment that the page shows, as a recording in JSON.
    pub async fn save(&self) -> Result<String, Text> {
        self.sync_cursor();
        let (sender, answer) = oneshot::channel();
        self.queue.ask((Command::Save, Recipient::Caller(Box::new(move |answer| drop(sender.send(answer))))));
        match answer.await {
            Ok(Ok(Reply::Recording(json))) => Ok(json),
            Ok(Err(problem)) => Err(problem.text),
            _ => unreachable!("a save is answered with a recording"),
        }
    }

    /// Passes the learner's run in the open step to the callback, or `None` if it can't be handed in.
    pub fn attempt(&self, callback: impl FnOnce(Option<Attempt>) + 'static) {
        let callback = move |answer: Answer| {
            if let Ok(Reply::Attempt(attempt)) = answer {
                callback(attempt);
            }
        };
        self.queue.ask((Command::Attempt, Recipient::Caller(Box::new(callback))));
    }

    /// The ID of the lesson's open step.
    pub fn step_id(&self) -> Option<String> {
        let lesson = self.state.scene.as_ref()?.lesson.as_ref()?;
        Some(lesson.steps.get(lesson.step as usize)?.id.clone())
    }

    /// Opens the step that's this many steps further, if there is one.
    pub fn skip_steps(&self, steps: i32) {
        let Some(lesson) = self.state.scene.as_ref().and_then(|scene| scene.lesson.as_ref()) else { return };
        if let Some(index) =
            lesson.step.checked_add_signed(steps).filter(|index| (*index as usize) < lesson.steps.len())
        {
            self.lesson_command(Command::Step { index });
        }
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
        self.queue.stop_at_next_beat(true, None);
    }

    /// Opens a step, and plays its solution up to an event. The page only shows the result.
    pub fn demonstrate_until(&self, step: u32, event: u32) {
        for command in [Command::StartAt { index: step }, Command::Demonstrate] {
            self.queue.ask((command, Recipient::Caller(Box::new(drop))));
        }
        self.forward_until(event);
    }

    fn forward_until(&self, event: u32) {
        let session = self.clone();
        let go_on = move |answer: Answer| match answer {
            Ok(Reply::Scene(scene)) if scene.clock.event < event && scene.clock.next_us.is_some() => {
                session.forward_until(event);
            }
            _ => session.jump(Command::Seek { event }),
        };
        self.queue.ask((Command::Forward, Recipient::Caller(Box::new(go_on))));
    }

    /// Asks the engine for a search job, with [`Command::StepSearch`] or [`Command::DeclaredSearch`].
    pub fn request_search_job(&self, command: Command, callback: impl FnOnce(Result<SearchJob, Problem>) + 'static) {
        let callback = move |answer: Answer| match answer {
            Ok(Reply::SearchJob(job)) => callback(Ok(*job)),
            Ok(_) => unreachable!("an order is what was asked for"),
            Err(problem) => callback(Err(problem)),
        };
        self.queue.ask((command, Recipient::Caller(Box::new(callback))));
    }

    /// Starts the search that the open step of the lesson asks for.
    pub fn search_for_step(&self) {
        let (search, dispatch) = (self.search.clone(), self.state.dispatcher());
        self.request_search_job(Command::StepSearch, move |job| match job {
            Ok(job) => search.begin(job),
            Err(problem) => dispatch.dispatch(AppAction::Failed(problem)),
        });
    }

    /// Opens the run that a search found, and plays it from an event to the one that violates the property.
    pub fn play_found(&self, json: String, property: String, from_event: u32) {
        self.frames.with_clock(|clock| clock.stop());
        self.state.dispatch(AppAction::Play(false));
        // After a second press, this answer would show the run's end, and give the verdict away.
        self.queue.ask((Command::Manual { on: false }, Recipient::Caller(Box::new(drop))));
        let session = self.clone();
        let play = move |answer: Answer| match answer {
            Ok(Reply::Scene(scene)) => session.play_clip(Clip { from: from_event, to: scene.clock.event }),
            Ok(_) => unreachable!("a run is shown as a scene"),
            Err(problem) => session.state.dispatch(AppAction::Failed(problem)),
        };
        self.queue.ask((Command::Show { json, property: Some(property) }, Recipient::Caller(Box::new(play))));
    }

    /// Plays a part of the open run, and stops at its end.
    pub fn play_clip(&self, Clip { from, to }: Clip) {
        let session = self.clone();
        let then = move || {
            session.queue.stop_at(to);
            session.state.dispatch(AppAction::Show(Pane::Stage));
            session.run(to > from);
        };
        self.queue.ask((Command::Seek { event: from }, Recipient::PageThen(Box::new(then))));
    }

    /// Runs until there's a new letter or something new to read. If only heartbeats are left, it stops after a few, and
    /// never goes past `last_event`.
    pub fn step(&self, last_event: Option<u32>) {
        match &self.state.scene {
            Some(scene) if !self.is_manual() && !is_real_time(scene) => {
                self.run(true);
                let limit = (scene.clock.event + STEP_EVENTS_MAX).min(last_event.unwrap_or(u32::MAX));
                self.queue.stop_at_next_beat(true, Some(limit));
            }
            _ => self.forward(),
        }
    }

    /// Plays the run that the search has found.
    pub fn watch_found(&self) {
        let SearchState::Ended { job, end, .. } = &*self.search.state else { return };
        let SearchResult::Found(found) = &**end else { return };
        let json = serde_json::to_string(&found.recording).unwrap_or_default();
        self.play_found(json, found.property.clone(), job.start.events);
    }

    /// Tells Play whether the open step is a puzzle with notes, which take the place of captions.
    pub fn set_narrated(&self, is_narrated: bool) {
        self.queue.set_narrated(is_narrated);
    }

    /// Whether the cursor is before the event that finished the open step.
    pub fn is_before_result(&self) -> bool {
        self.queue.is_before_result()
    }

    /// Whether manual mode is on, in which the reader chooses each event.
    pub fn is_manual(&self) -> bool {
        self.state.scene.as_ref().is_some_and(|scene| scene.actions.is_some())
    }

    /// Turns manual mode on or off. The run stays open.
    pub fn set_manual(&self, on: bool) {
        if on != self.is_manual() {
            self.jump(Command::Manual { on });
        }
    }

    /// The world at the cursor, or `None` until the engine has answered.
    pub fn scene(&self) -> Option<Rc<Scene>> {
        self.state.scene.clone()
    }

    /// Starts or pauses time. In manual mode, the reader can't start it.
    pub fn play(&self, playing: bool) {
        if !(playing && self.is_manual()) {
            self.run(playing);
        }
    }

    /// Starts or pauses time, even in manual mode. The run pauses at the moment that the page shows, which can be
    /// between two events.
    fn run(&self, playing: bool) {
        self.queue.stop_at_next_beat(false, None);
        if playing {
            self.frames.with_clock(|clock| clock.run(self.state.speed));
        } else {
            self.pause();
        }
        self.state.dispatch(AppAction::Play(playing));
    }

    /// Moves the engine's cursor to the moment that the page shows, so that the next action happens there.
    fn sync_cursor(&self) {
        let view_us = self.frames.with_clock(|clock| clock.cursor_us());
        if self.state.scene.as_ref().is_some_and(|scene| view_us > scene.clock.now_us) {
            self.ask(Command::Advance { to_us: view_us });
        }
    }

    fn pause(&self) {
        self.frames.with_clock(|clock| clock.stop());
        self.sync_cursor();
    }

    /// Sets the speed, in virtual seconds per second.
    pub fn set_speed(&self, speed: f64) {
        self.state.dispatch(AppAction::Speed(speed));
        if self.state.playing {
            self.frames.with_clock(|clock| clock.run(speed));
        }
    }

    /// Moves to the next event with an animation. A second call skips the rest of the animation.
    pub fn forward(&self) {
        self.state.dispatch(AppAction::Play(false));
        let ms = if reduced_motion() { 0.0 } else { STEP_MS };
        let at_once = self.frames.with_clock(|clock| clock.is_gliding() || !clock.glide(ms));
        if at_once {
            self.frames.with_clock(|clock| clock.stop());
            self.ask(Command::Forward);
        }
    }

    /// Pauses, then sends a command that moves the cursor, such as back or to another branch.
    pub fn jump(&self, command: Command) {
        self.frames.with_clock(|clock| clock.stop());
        self.state.dispatch(AppAction::Play(false));
        self.ask(command);
    }

    /// Pauses, then sends a question about the run at the moment that the page shows.
    pub fn ask_about(&self, command: Command) {
        if self.state.playing {
            self.play(false);
        }
        self.sync_cursor();
        self.ask(command);
        // The timeline would hide the answer.
        if self.state.tab == Some(Tab::Timeline) {
            self.state.dispatch(AppAction::Tab(Tab::State));
        }
    }

    /// Closes the answer to a question about the run, if one is open.
    pub fn dismiss_explanation(&self) {
        if self.scene().is_some_and(|scene| scene.why.is_some() || scene.without.is_some()) {
            self.ask(Command::DismissExplanation);
        }
    }

    /// Shows or hides the run's details. Hiding them also closes an open answer, which is part of them.
    pub fn show_details(&self, shown: bool) {
        if !shown {
            self.dismiss_explanation();
            self.show_rules(false);
        }
        self.state.dispatch(AppAction::Details(shown));
    }

    /// Shows the protocol's rules in the place of the run's details, or those again.
    pub fn show_rules(&self, shown: bool) {
        if self.scene().is_some_and(|scene| scene.rules.is_some() != shown) {
            self.sync_cursor();
            self.ask(Command::Rules { shown });
        }
        if shown {
            self.state.dispatch(AppAction::Details(true));
        }
    }

    /// Moves to the end of the current branch.
    pub fn to_end(&self) {
        if let Some(scene) = &self.state.scene {
            self.jump(Command::Seek { event: scene.clock.events });
        }
    }

    /// Performs a manual action at the moment that the page shows. If time is running, it keeps running.
    pub fn act(&self, label: String) {
        if !self.state.playing {
            self.frames.with_clock(|clock| clock.stop());
        }
        self.sync_cursor();
        self.ask(Command::Act { label });
        if matches!(self.state.selected, Some(Selection::Message(_))) {
            self.state.dispatch(AppAction::Select(None));
        }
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
        let then = move || {
            if session.queue.continues() {
                session.run(true);
            }
        };
        self.queue.ask((command, Recipient::PageThen(Box::new(then))));
    }

    /// Lets go of a message that's held, and starts time.
    pub fn release(&self) {
        self.select(None);
        self.play(true);
    }

    /// Selects something and pauses time, because it's hard to click on things that move. `None` clears the selection.
    pub fn select(&self, selected: Option<Selection>) {
        if selected.is_some() && self.state.playing {
            self.play(false);
        }
        if let Some(Selection::Node(id)) = &selected {
            self.inspect(*id);
        }
        self.state.dispatch(AppAction::Select(selected));
    }

    /// Shows a node's state in the inspector.
    pub fn inspect(&self, node: NodeId) {
        self.sync_cursor();
        self.ask(Command::Inspect { node: Some(node) });
    }

    /// Opens the details with this node's state. They wait for the answer, or they would ask for the first node instead.
    pub fn show_node(&self, node: NodeId) {
        self.sync_cursor();
        let dispatch = self.state.dispatcher();
        let show = Box::new(move || dispatch.dispatch(AppAction::Tab(Tab::State)));
        self.queue.ask((Command::Inspect { node: Some(node) }, Recipient::PageThen(show)));
    }

    /// Opens the view with this ID, or the cluster if it's `None`.
    pub fn view(&self, id: Option<String>) {
        self.sync_cursor();
        self.ask(Command::View { id });
    }

    /// Changes what the space-time diagram shows.
    pub fn draw_diagram(&self, options: DiagramOptions) {
        self.sync_cursor();
        self.ask(Command::Diagram(options));
    }

    /// Writes the current branch as a log for ShiViz. The callback gets its text.
    pub fn log(&self, callback: impl FnOnce(String) + 'static) {
        let dispatch = self.state.dispatcher();
        let callback = move |answer: Answer| match answer {
            Ok(Reply::Log(text)) => callback(text),
            Ok(_) => unreachable!("a log was asked for"),
            Err(problem) => dispatch.dispatch(AppAction::Failed(problem)),
        };
        self.queue.ask((Command::Log, Recipient::Caller(Box::new(callback))));
    }

    /// Handles a command from a lesson's screen. The step's own button also starts time.
    pub fn lesson_command(&self, command: Command) {
        match command {
            Command::Go => {
                if self.queue.is_go_pending() {
                    return;
                }
                self.sync_cursor();
                self.ask(Command::Go);
                self.run(true);
            }
            Command::Choose { .. } if self.state.scene.as_deref().is_some_and(|it| is_fixing(it) || is_turn(it)) => {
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
}

/// Provides a session for as long as the component lives. The engine gets the command `opening` at the start and
/// whenever it changes.
#[hook]
pub fn use_session(opening: Option<Rc<Command>>) -> Session {
    let state = use_reducer(AppState::default);
    let session = {
        let dispatch = state.dispatcher();
        let fixed = use_memo((), move |()| {
            let frames = Frames::default();
            let queue = Rc::new(CommandQueue::new(frames.clone(), dispatch));
            (frames, queue)
        });
        Session { state, frames: fixed.0.clone(), search: use_search(), queue: fixed.1.clone() }
    };
    {
        let session = session.clone();
        use_effect_with(opening, move |opening| {
            let queue = Rc::downgrade(&session.queue);
            session.frames.on_due(move |due| {
                if let Some(queue) = queue.upgrade() {
                    let command = match due {
                        Due::Advance(to_us) => Command::Advance { to_us },
                        Due::Arrived => Command::Forward,
                    };
                    queue.ask((command, Recipient::Time));
                }
            });
            if let Some(command) = opening {
                session.frames.with_clock(|clock| clock.stop());
                session.state.dispatch(AppAction::Play(false));
                session.ask((**command).clone());
            }
        });
    }
    use_search_of_step(&session);
    use_requested_mode(&session);
    let frames = session.frames.clone();
    use_effect_with((), move |()| move || frames.with_clock(|clock| clock.stop()));
    session
}

/// Inspects the first node once the inspector is shown, so that it isn't empty.
#[hook]
pub fn use_inspected_node(session: &Session) {
    let first = session
        .scene()
        .filter(|scene| scene.inspector.is_none() && session.state.shows_details())
        .and_then(|scene| Some(scene.nodes.first()?.id));
    let session = session.clone();
    use_effect_with(first, move |first| {
        if let Some(node) = *first {
            session.ask(Command::Inspect { node: Some(node) });
        }
    });
}

/// Starts the search that attacks a fix. Sends the result of a search to the engine if a lesson's step asked for it.
#[hook]
fn use_search_of_step(session: &Session) {
    let ended = match &*session.search.state {
        SearchState::Ended { job, progress, end, .. } => job.start.step.clone().map(|step| {
            let found = if let SearchResult::Found(found) = &**end { Some(found.actions) } else { None };
            let complete = matches!(**end, SearchResult::Complete { .. });
            (step, StepSearchResult { found, states: progress.states, complete })
        }),
        _ => None,
    };
    let task = session.scene().and_then(|scene| Some(scene.lesson.as_ref()?.task.clone()));
    let attacked = match task {
        Some(TaskView::Fix { chosen: Some((fix, FixStatus::Searching)), .. }) => Some(fix),
        _ => None,
    };
    let searching = session.clone();
    use_effect_with(attacked, move |fix| fix.iter().for_each(|_| searching.search_for_step()));
    let session = session.clone();
    use_effect_with(ended, move |ended| {
        if let Some((step, search_result)) = ended.clone() {
            session.ask(Command::SearchEnded { step, search_result });
        }
    });
}

/// Turns manual mode on or off if a lesson's step asks for it. The learner can still change it.
#[hook]
fn use_requested_mode(session: &Session) {
    let asked = session.scene().and_then(|scene| {
        let lesson = scene.lesson.as_ref()?;
        Some((lesson.id.clone(), lesson.step, lesson.manual?))
    });
    let session = session.clone();
    use_effect_with(asked, move |asked| {
        if let Some((_, _, on)) = asked {
            session.set_manual(*on);
        }
    });
}

/// Whether the reader's system asks for reduced motion.
fn reduced_motion() -> bool {
    crate::browser::matches_media("(prefers-reduced-motion: reduce)")
}
