//! Sends commands to the engine one at a time, and passes the answers on to the clock and the page.

use std::{
    cell::{Cell, RefCell},
    collections::VecDeque,
    rc::Rc,
};

use quorum_scene::{Answer, Command, Reply, Scene};
use wasm_bindgen_futures::spawn_local;
use yew::UseReducerDispatcher;

use super::{
    Frames,
    pacing::{Pace, Pacing, tempo},
};
use crate::{
    platform::browser,
    timed::run::{AppAction, AppState, engine::EngineClient},
};

/// Commands for the engine, which answers them one at a time and in order.
pub struct CommandQueue {
    engine: EngineClient,
    frames: Frames,
    dispatch: UseReducerDispatcher<AppState>,
    waiting: RefCell<VecDeque<QueuedCommand>>,
    busy: Cell<bool>,
    go_pending: Cell<bool>,
    pub pacing: RefCell<Pacing>,
}

/// A command, and who gets the answer.
type QueuedCommand = (Command, Recipient);

/// Who gets the engine's answer.
pub enum Recipient {
    /// The page, which shows it.
    Page,
    /// The page. If the command worked, this function runs once the page has the new scene.
    PageThen(Box<dyn FnOnce()>),
    /// The clock, which waits for the answer before it sends the next command. The page shows the answer too.
    Time,
    /// This function. The page doesn't show the answer.
    Caller(Box<dyn FnOnce(Answer)>),
}

impl PartialEq for CommandQueue {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl CommandQueue {
    pub fn new(frames: Frames, dispatch: UseReducerDispatcher<AppState>) -> Self {
        let (engine, waiting, busy, go_pending, pacing) = Default::default();
        Self { engine, frames, dispatch, waiting, busy, go_pending, pacing }
    }

    /// Whether a lesson's button was pressed and the engine hasn't answered yet. A double click must only count once.
    pub fn is_go_pending(&self) -> bool {
        self.go_pending.get()
    }

    pub fn ask(self: &Rc<Self>, queued: QueuedCommand) {
        self.go_pending.update(|pending| pending || matches!(queued.0, Command::Go | Command::Demonstrate));
        self.waiting.borrow_mut().push_back(queued);
        if !self.busy.replace(true) {
            spawn_local(self.clone().drain());
        }
    }

    async fn drain(self: Rc<Self>) {
        // One click can change several links. The scenes in between would only flicker, so they're held back. So is
        // a scene from before a step's button: if nothing is scheduled in it, it would stop Play.
        let mut held = None;
        loop {
            let next = self.waiting.borrow_mut().pop_front();
            let Some((command, recipient)) = next else { break };
            let is_go = matches!(command, Command::Go | Command::Demonstrate);
            let can_wait = can_be_held_back(&command);
            let command = self.pacing.borrow_mut().limit(command, matches!(recipient, Recipient::Time));
            let answer = self.engine.ask(command).await;
            if let Ok(Reply::Scene(scene)) = &answer
                && let Some(json) = &scene.black_box
            {
                browser::keep(json);
            }
            if is_go {
                self.go_pending.set(false);
            }
            // Only a newer scene replaces the one that's held back.
            let is_replaced = matches!((&recipient, &answer), (Recipient::Page, Ok(Reply::Scene(_))));
            if let Some(held) = held.take().filter(|_| !is_replaced) {
                self.show(held);
            }
            match recipient {
                Recipient::Caller(callback) => callback(answer),
                Recipient::Page if can_wait && is_replaced && self.is_action_waiting() => held = Some(answer),
                Recipient::Page => self.show(answer),
                Recipient::PageThen(then) => {
                    let shown = answer.is_ok();
                    self.show(answer);
                    if shown {
                        then();
                    }
                }
                Recipient::Time => {
                    self.frames.with_clock(|clock| clock.answered());
                    self.show(answer);
                }
            }
        }
        self.busy.set(false);
    }

    fn is_action_waiting(&self) -> bool {
        let is_action = |queued: &QueuedCommand| matches!(queued, (Command::Act { .. } | Command::Go, Recipient::Page));
        self.waiting.borrow().iter().any(is_action)
    }

    fn show(&self, answer: Answer) {
        match answer {
            Ok(Reply::Scene(scene)) => self.show_scene(*scene),
            // These answers go to [`Recipient::Caller`].
            Ok(Reply::Recording(_) | Reply::Log(_) | Reply::Attempt(_) | Reply::SearchJob(_)) => {}
            Err(problem) => {
                // Otherwise, the clock's next scene would replace the error before anyone has read it.
                self.drop_clock_commands();
                self.frames.stop();
                self.dispatch.dispatch(AppAction::Failed(problem));
            }
        }
    }

    fn drop_clock_commands(&self) {
        let from_clock = |(_, recipient): &QueuedCommand| matches!(recipient, Recipient::Time);
        if self.waiting.borrow().iter().any(from_clock) {
            self.waiting.borrow_mut().retain(|queued| !from_clock(queued));
            self.frames.with_clock(|clock| clock.answered());
        }
    }

    fn show_scene(&self, scene: Scene) {
        // If the clock has queued a command while it runs, that was meant for an older scene. It will ask again.
        if self.frames.is_moving() {
            self.drop_clock_commands();
        }
        let is_story = self.frames.with_clock(|clock| {
            clock.arrive(scene.clock.now_us, scene.clock.next_us);
            clock.tempo = tempo(&scene);
            clock.tells_story()
        });
        // This is decided before the page is redrawn. At a high speed, the run would already be further by then.
        let pace = self.pacing.borrow_mut().after(&scene, is_story);
        self.dispatch.dispatch(AppAction::Arrived(Rc::new(scene)));
        match pace {
            Pace::Rest { ms } => self.frames.with_clock(|clock| clock.rest(ms)),
            Pace::Stop(_) => {
                self.frames.stop();
                self.dispatch.dispatch(AppAction::Play(false));
            }
        }
    }
}

/// Whether the page can skip this command's scene and show the next one. Pacing has to see every jump to another run or step.
fn can_be_held_back(command: &Command) -> bool {
    matches!(
        command,
        Command::Act { .. }
            | Command::Advance { .. }
            | Command::Inspect { .. }
            | Command::Rules { .. }
            | Command::View { .. }
            | Command::Diagram(_)
            | Command::ShowCards
    )
}
