//! Starts searches from a session's run, and plays what they find.

use quorum_lesson::StepSearchResult;
use quorum_scene::{
    Command, FixStatus, Problem, Reply, TaskView,
    search_job::{SearchJob, SearchResult},
};
use yew::{hook, use_effect_with};

use super::{Session, use_command};
use crate::timed::run::{AppAction, Clip, SearchState, task_of};

impl Session {
    /// Asks the engine for a search job, with [`Command::StepSearch`] or [`Command::DeclaredSearch`].
    pub fn request_search_job(&self, command: Command, callback: impl FnOnce(Result<SearchJob, Problem>) + 'static) {
        self.ask_aside(command, move |answer| match answer {
            Ok(Reply::SearchJob(job)) => callback(Ok(*job)),
            Ok(_) => unreachable!("an order is what was asked for"),
            Err(problem) => callback(Err(problem)),
        });
    }

    /// Starts the search that the open step of the lesson asks for.
    pub fn search_for_step(&self) {
        let (search, dispatch) = (self.search.clone(), self.state.dispatcher());
        self.request_search_job(Command::StepSearch, move |job| match job {
            Ok(job) => search.begin(job),
            Err(problem) => dispatch.dispatch(AppAction::Failed(problem)),
        });
    }

    /// Plays the run that the search has found, from an event or else from where the search started.
    pub fn watch_found(&self, from_event: Option<u32>) {
        let SearchState::Ended { job, end, .. } = &*self.search.state else { return };
        let SearchResult::Found(found) = &**end else { return };
        let json = serde_json::to_string(&found.recording).unwrap_or_default();
        self.play_found(json, found.property.clone(), from_event.unwrap_or(job.start.events));
    }

    /// Opens the run that a search found, and plays it from an event to the one that violates the property.
    pub fn play_found(&self, json: String, property: String, from_event: u32) {
        self.halt();
        // After a second press, this answer would show the run's end, and give the verdict away.
        self.ask_aside(Command::Manual { on: false }, drop);
        let session = self.clone();
        self.ask_aside(Command::Show { json, property: Some(property) }, move |answer| match answer {
            Ok(Reply::Scene(scene)) => session.play_clip(Clip { from: from_event, to: scene.clock.event }),
            Ok(_) => unreachable!("a run is shown as a scene"),
            Err(problem) => session.state.dispatch(AppAction::Failed(problem)),
        });
    }
}

/// Starts the search that attacks a fix. Sends the result of a search to the engine if a lesson's step asked for it.
#[hook]
pub(super) fn use_search_of_step(session: &Session) {
    let ended = match &*session.search.state {
        SearchState::Ended { job, progress, end, .. } => job.start.step.clone().map(|step| {
            let found = if let SearchResult::Found(found) = &**end { Some(found.actions) } else { None };
            let complete = matches!(**end, SearchResult::Complete { .. });
            let search_result = StepSearchResult { found, states: progress.states, complete };
            Command::SearchEnded { step, search_result }
        }),
        _ => None,
    };
    let attacked = match session.state.scene.as_deref().and_then(task_of) {
        Some(TaskView::Fix { chosen: Some((fix, FixStatus::Searching)), .. }) => Some(fix.clone()),
        _ => None,
    };
    let searching = session.clone();
    use_effect_with(attacked, move |fix| fix.iter().for_each(|_| searching.search_for_step()));
    use_command(session, ended);
}
