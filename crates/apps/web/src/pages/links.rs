//! Opens a run or a lesson that travels in a link.

use yew::{Html, Properties, component, html};

use super::{lesson::LessonPage, shared::SharedPage};
use crate::{
    files::{LessonFiles, LessonOrigin},
    lesson::{lesson_failed, lesson_loading},
    platform::{Loaded, use_task},
};

/// `lesson` is the ID of the lesson in which the run was recorded, and `run` is the compressed recording.
pub fn shared_page(key: &str, lesson: Option<String>, files: Option<LessonFiles>, run: String) -> Html {
    html! { <SharedPage {key} {lesson} {files} {run} /> }
}

#[derive(Properties, PartialEq)]
pub struct PackedPageProps {
    /// The compressed lesson.
    pub lesson: String,
    /// The compressed recording, if the link has one.
    pub run: Option<String>,
}

/// Unpacks a lesson that travels in its link.
#[component]
pub fn PackedPage(props: &PackedPageProps) -> Html {
    crate::platform::use_translation();
    let payload = props.lesson.clone();
    let files = use_task((), async move { LessonFiles::unpack(&payload, LessonOrigin::Link(payload.clone())).await });
    match (files, props.run.clone()) {
        (Loaded::Loading, _) => lesson_loading(),
        (Loaded::Failed(why), _) => lesson_failed(&why),
        (Loaded::Ready(files), run) if run.is_none() || files.lesson.is_assigned() => {
            html! { <LessonPage id={files.id.clone()} files={files.clone()} /> }
        }
        (Loaded::Ready(files), run) => {
            shared_page("packed", Some(files.id.clone()), Some(files), run.unwrap_or_default())
        }
    }
}
