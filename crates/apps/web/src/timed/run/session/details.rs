//! Opens and closes what the drawer shows about a session's run.

use quorum_kernel::NodeId;
use quorum_scene::{Command, Reply};
use yew::hook;

use super::{Session, use_command};
use crate::timed::run::{AppAction, Tab, has_answer};

impl Session {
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
            self.ask_here(Command::Rules { shown });
        }
        if shown {
            self.state.dispatch(AppAction::Details(true));
        }
    }

    /// Opens the details with this node's state. They wait for the answer, or they would ask for the first node instead.
    pub fn show_node(&self, node: NodeId) {
        self.sync_cursor();
        let dispatch = self.state.dispatcher();
        self.ask_then(Command::Inspect { node: Some(node) }, move || dispatch.dispatch(AppAction::Tab(Tab::State)));
    }

    /// Pauses, then sends a question about the run at the moment that the page shows.
    pub fn ask_about(&self, command: Command) {
        if self.state.playing {
            self.play(false);
        }
        self.ask_here(command);
        // The timeline would hide the answer.
        if self.state.tab == Some(Tab::Timeline) {
            self.state.dispatch(AppAction::Tab(Tab::State));
        }
    }

    /// Closes the answer to a question about the run, if one is open.
    pub fn dismiss_explanation(&self) {
        if self.scene().as_deref().is_some_and(has_answer) {
            self.ask(Command::DismissExplanation);
        }
    }

    /// Writes the current branch as a log for ShiViz. The callback gets its text.
    pub fn log(&self, callback: impl FnOnce(String) + 'static) {
        let dispatch = self.state.dispatcher();
        self.ask_aside(Command::Log, move |answer| match answer {
            Ok(Reply::Log(text)) => callback(text),
            Ok(_) => unreachable!("a log was asked for"),
            Err(problem) => dispatch.dispatch(AppAction::Failed(problem)),
        });
    }
}

/// Inspects the first node once the inspector is shown, so that it isn't empty.
#[hook]
pub fn use_inspected_node(session: &Session) {
    let scene = session.scene().filter(|scene| scene.inspector.is_none() && session.state.shows_details());
    use_command(session, scene.and_then(|scene| Some(Command::Inspect { node: Some(scene.nodes.first()?.id) })));
}
