//! What the sandbox's narrator and buttons share.

use std::{cell::RefCell, rc::Rc};

use quorum_scene::Scene;
use yew::{Callback, Properties};

use crate::{
    platform::Layout,
    timed::run::{AppAction, Clip, Session},
};

#[derive(Clone, Properties, PartialEq)]
pub struct SandboxFrameProps {
    pub session: Session,
    pub scene: Rc<Scene>,
    /// Whether the run has started here, and didn't come in a link or a file.
    pub is_new: bool,
    /// The part of the run that an embed plays. It has no moves.
    pub clip: Option<Clip>,
    /// Whether the engine's open view is the drawer's.
    pub lends_view: bool,
}

/// A moment at which the reader has pressed a button.
#[derive(Clone, Copy)]
pub struct Press {
    pub event: u32,
    pub sent_request: bool,
}

/// What belongs to the open cluster.
pub struct Opened {
    /// The event at which it was first shown.
    pub event: u32,
    /// The presses since then, oldest first. After *Back*, some are later than the cursor.
    pub presses: Rc<RefCell<Vec<Press>>>,
}

/// Everything that one render needs.
pub struct Sandbox<'a> {
    pub props: &'a SandboxFrameProps,
    pub layout: Layout,
    pub opened: Rc<Opened>,
}

impl Sandbox<'_> {
    /// A callback for a press that *Back* can take back.
    pub fn press<T: 'static>(&self, sent_request: bool, run: Callback<T>) -> Callback<T> {
        let (session, presses) = (self.props.session.clone(), self.opened.presses.clone());
        let event = self.props.scene.clock.event;
        Callback::from(move |value| {
            presses.borrow_mut().retain(|press| press.event < event);
            presses.borrow_mut().push(Press { event, sent_request });
            run.emit(value);
            session.select(None);
            session.state.dispatch(AppAction::Replaced(false));
        })
    }

    /// How many requests the reader has sent with buttons, up to the cursor.
    pub fn writes(&self) -> u32 {
        let presses = self.opened.presses.borrow();
        presses.iter().filter(|it| it.sent_request && it.event < self.props.scene.clock.event).count() as u32
    }

    pub fn act(&self, sends_request: bool) -> Callback<Vec<String>> {
        let act = |session: &Session, labels: Vec<String>| labels.into_iter().for_each(|it| session.act(it));
        self.press(sends_request, self.props.session.callback(act))
    }
}
