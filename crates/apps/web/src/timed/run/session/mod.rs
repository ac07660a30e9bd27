//! A session: one open run with its engine, its clock and the state of the page. This file talks to the engine, and the
//! others build on it.

mod details;
mod lesson;
mod search;
mod time;

use std::rc::Rc;

use futures_channel::oneshot;
use quorum_kernel::Text;
use quorum_scene::{Answer, Command, Reply, Scenario, Scene};
use yew::{Callback, Properties, UseReducerHandle, hook, use_effect_with, use_memo, use_reducer};

pub use self::details::use_inspected_node;
use self::{lesson::use_requested_mode, search::use_search_of_step};
use super::{
    SearchHandle,
    playback::{CommandQueue, Due, Frames, Recipient},
    selection::Selection,
    state::{AppAction, AppState, Dialog},
    use_search,
};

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

/// The properties of a component that shows a run.
#[derive(Properties, PartialEq)]
pub struct RunProps {
    pub session: Session,
    /// The world at the cursor.
    pub scene: Rc<Scene>,
}

impl Session {
    /// The world at the cursor, or `None` until the engine has answered.
    pub fn scene(&self) -> Option<Rc<Scene>> {
        self.state.scene.clone()
    }

    /// Sends a command to the engine. The page shows the answer.
    pub fn ask(&self, command: Command) {
        self.queue.ask((command, Recipient::Page));
    }

    /// Sends a command about the moment that the page shows, which can be later than the engine's last event.
    pub fn ask_here(&self, command: Command) {
        self.sync_cursor();
        self.ask(command);
    }

    /// Sends a command. The page shows the answer, and if the command has worked, `then` runs.
    fn ask_then(&self, command: Command, then: impl FnOnce() + 'static) {
        self.queue.ask((command, Recipient::PageThen(Box::new(then))));
    }

    /// Sends a command. Only the callback gets the answer.
    fn ask_aside(&self, command: Command, callback: impl FnOnce(Answer) + 'static) {
        self.queue.ask((command, Recipient::Caller(Box::new(callback))));
    }

    /// Sends a command, and returns its answer without showing it.
    fn answer(&self, command: Command) -> oneshot::Receiver<Answer> {
        let (sender, answer) = oneshot::channel();
        self.ask_aside(command, move |answer| drop(sender.send(answer)));
        answer
    }

    /// Sends a command, and returns its scene without showing it.
    pub async fn peek(&self, command: Command) -> Option<Scene> {
        self.answer(command).await.ok()?.ok()?.into_scene()
    }

    /// Sends a command, and waits until the page has its answer.
    pub async fn show(&self, command: Command) {
        let (sender, shown) = oneshot::channel();
        self.ask_then(command, move || sender.send(()).unwrap_or(()));
        let _refused = shown.await;
    }

    /// Returns the run up to the moment that the page shows, as a recording in JSON.
    pub async fn save(&self) -> Result<String, Text> {
        self.sync_cursor();
        match self.answer(Command::Save).await {
            Ok(Ok(Reply::Recording(json))) => Ok(json),
            Ok(Err(problem)) => Err(problem.text),
            _ => unreachable!("a save is answered with a recording"),
        }
    }

    /// Opens a new cluster and starts time. [`Session::reopen`] goes back to the previous run.
    pub fn run_cluster(&self, scenario: Scenario) {
        self.halt();
        let replaces = self.scene().is_some_and(|scene| scene.clock.events > 0);
        let session = self.clone();
        self.ask_then(Command::Open(Box::new(scenario)), move || {
            // The result of a search in the old cluster says nothing about the new one.
            session.search.dismiss();
            session.state.dispatch(AppAction::Replaced(replaces));
            session.state.dispatch(AppAction::Details(false));
            session.run(true);
        });
    }

    /// Repeats the reader's moves with these buggy variants.
    pub fn set_variant(&self, mutant: Option<String>) {
        self.search.dismiss();
        self.jump(Command::SetVariant(mutant));
    }

    /// Goes back to the run that [`Session::run_cluster`] replaced.
    pub fn reopen(&self) {
        self.state.dispatch(AppAction::Replaced(false));
        self.jump(Command::Reopen);
    }

    /// Performs a manual action at the moment that the page shows. If time is running, it keeps running.
    pub fn act(&self, label: String) {
        if !self.state.playing {
            self.frames.stop();
        }
        self.ask_here(Command::Act { label });
        if matches!(self.state.selected, Some(Selection::Message(_))) {
            self.state.dispatch(AppAction::Select(None));
        }
    }

    /// A callback that does something with this session.
    pub fn callback<T: 'static>(&self, run: fn(&Self, T)) -> Callback<T> {
        let session = self.clone();
        Callback::from(move |value| run(&session, value))
    }

    /// A callback that changes the state of the page.
    pub fn dispatching(&self, action: AppAction) -> Callback<()> {
        let dispatch = self.state.dispatcher();
        Callback::from(move |()| dispatch.dispatch(action.clone()))
    }

    /// A callback that pauses time and opens a dialog, or closes the open one.
    pub fn opening(&self, dialog: Option<Dialog>) -> Callback<()> {
        let session = self.clone();
        self.dispatching(AppAction::Open(dialog)).reform(move |()| session.play(false))
    }

    /// Selects something and pauses time, because it's hard to click on things that move. `None` clears the selection.
    pub fn select(&self, selected: Option<Selection>) {
        if selected.is_some() && self.state.playing {
            self.play(false);
        }
        if let Some(Selection::Node(id)) = &selected {
            self.ask_here(Command::Inspect { node: Some(*id) });
        }
        self.state.dispatch(AppAction::Select(selected));
    }
}

/// Provides a session for as long as the component lives. The engine gets the command `opening` at the start and
/// whenever it changes.
#[hook]
pub fn use_session(opening: Option<Rc<Command>>) -> Session {
    let state = use_reducer(AppState::default);
    let (frames, dispatch) = ((*use_memo((), |()| Frames::default())).clone(), state.dispatcher());
    let queue = use_memo((), |()| CommandQueue::new(frames.clone(), dispatch));
    let session = Session { state, frames, search: use_search(), queue };
    let opened = session.clone();
    use_effect_with(opening, move |opening| {
        let queue = Rc::downgrade(&opened.queue);
        opened.frames.on_due(move |due| {
            let command = match due {
                Due::Advance(to_us) => Command::Advance { to_us },
                Due::Arrived => Command::Forward,
            };
            queue.upgrade().inspect(|queue| queue.ask((command, Recipient::Time)));
        });
        if let Some(command) = opening {
            opened.halt();
            opened.ask((**command).clone());
        }
    });
    use_search_of_step(&session);
    use_requested_mode(&session);
    let frames = session.frames.clone();
    use_effect_with((), move |()| move || frames.stop());
    session
}

/// Sends a command to the engine whenever it's another one than in the last render.
#[hook]
pub fn use_command(session: &Session, command: Option<Command>) {
    let session = session.clone();
    use_effect_with(command, move |command| command.iter().for_each(|command| session.ask(command.clone())));
}
