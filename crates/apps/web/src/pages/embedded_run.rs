//! An embed of a run that was made in a lesson. It has that lesson's names and pictures, but not its text.

use std::rc::Rc;

use yew::{Html, Properties, component, html};

use super::sandboxes::sandbox_page;
use crate::{
    files::{LessonFiles, use_lesson_files, use_names},
    lesson::lesson_loading,
    platform::{Loaded, query::Query, use_translation},
};

#[derive(Properties, PartialEq)]
pub struct HostedRunProps {
    /// The lesson's ID.
    pub id: String,
    pub run: Rc<str>,
    /// The ID of the step in which it was recorded.
    pub step: Option<String>,
}

/// A run from one of the site's lessons.
#[component]
pub fn HostedRun(HostedRunProps { id, run, step }: &HostedRunProps) -> Html {
    use_translation();
    match use_lesson_files(id, Query { step: step.clone(), ..Query::default() }) {
        Loaded::Loading => lesson_loading(),
        Loaded::Ready(files) => html! { <NamedRun {files} run={run.clone()} step={step.clone()} /> },
        // The run doesn't need its lesson.
        Loaded::Failed(_) => sandbox_page("embed", None, Some(run.clone())),
    }
}

#[derive(Properties, PartialEq)]
pub struct NamedRunProps {
    pub files: LessonFiles,
    pub run: Rc<str>,
    pub step: Option<String>,
}

#[component]
pub fn NamedRun(NamedRunProps { files, run, step }: &NamedRunProps) -> Html {
    use_translation();
    use_names(files, step.clone());
    sandbox_page("embed", None, Some(run.clone()))
}
