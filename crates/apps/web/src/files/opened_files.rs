//! What the reader has opened from their own files.

use std::rc::Rc;

use quorum_gradebook::Roster;

use super::LessonFiles;
use crate::platform::{HandInFile, Route, browser::GivenFile};

/// A roster, with its file's name.
pub type RosterFile = (String, Rc<Roster>);

/// What was opened from files.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OpenedFiles {
    /// How often something was opened. It's part of the page's key, so that opening the same file again restarts the
    /// page.
    pub count: u32,
    /// The route of the opened run, and its recording.
    pub run: Option<(Route, Rc<str>)>,
    /// The ID of the step in which that run was recorded.
    pub recorded_step: Option<String>,
    /// Lessons from files. They replace the site's lessons with the same IDs.
    pub lessons: Vec<LessonFiles>,
    /// The files to grade, ordered by name.
    pub hand_ins: Rc<Vec<HandInFile>>,
    pub roster: Option<RosterFile>,
    pub history: Option<GivenFile>,
}

impl OpenedFiles {
    /// The recording to show at this address, if there is one.
    pub fn run_at(&self, route: &Route) -> Option<Rc<str>> {
        self.run.as_ref().filter(|(place, _)| place == route).map(|(_, json)| json.clone())
    }

    /// The lesson with this ID, if it was opened from files.
    pub fn lesson(&self, id: &str) -> Option<&LessonFiles> {
        self.lessons.iter().find(|files| files.id == id)
    }
}
