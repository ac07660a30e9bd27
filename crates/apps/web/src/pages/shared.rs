//! The page for a run that was shared as a link.

use std::rc::Rc;

use yew::{Html, Properties, component, html};

use super::{lesson::LessonPage, sandboxes::sandbox_page};
use crate::{
    files::{LessonFiles, use_names},
    lesson::{WithCast, run_failed},
    platform::{Layout, Loaded, Query, Route, unpack, use_query, use_task, use_title, use_translation},
    timed::{FigurePage, recorded_step},
    widgets::plain_page,
};

#[derive(Properties, PartialEq)]
pub struct SharedPageProps {
    /// The ID of the lesson in which the run was recorded, or `None` for the sandbox.
    pub lesson: Option<String>,
    /// The lesson's files, if the reader opened them from this device.
    pub files: Option<LessonFiles>,
    /// The link's payload: the compressed recording.
    pub run: String,
}

/// Unpacks a shared run, and then opens it in its lesson or in the sandbox.
#[component]
pub fn SharedPage(props: &SharedPageProps) -> Html {
    use_translation();
    let (run, layout) = (props.run.clone(), use_query().layout);
    let unpacked = use_task((), async move {
        let run = unpack(&run).await?;
        Ok((recorded_step(&run), Rc::<str>::from(run)))
    });
    use_title(&t!("shared-title"));
    let (lesson, files) = (props.lesson.clone(), props.files.clone());
    let (step, run) = match unpacked {
        Loaded::Ready(unpacked) => unpacked,
        Loaded::Loading => return plain_page(html! { <main role="status"><p>{ t!("shared-loading") }</p></main> }),
        Loaded::Failed(why) => return run_failed(&why, files.map(|files| files.route()).or(lesson.map(Route::Lesson))),
    };
    match (lesson, files, layout) {
        (None, _, Layout::Figure) => html! { <FigurePage {run} /> },
        (None, _, _) => sandbox_page("shared", None, Some(run)),
        (Some(_), Some(files), Layout::EmbedRun) => html! { <NamedRun {files} {run} {step} /> },
        (Some(lesson), None, Layout::EmbedRun) => html! {
            <WithCast {lesson} wanted={Query { step, ..Query::default() }}>{ sandbox_page("embed", None, Some(run)) }</WithCast>
        },
        (Some(id), files, _) => html! { <LessonPage {id} {files} run={Some(run)} recorded_step={step} /> },
    }
}

#[derive(Properties, PartialEq)]
struct NamedRunProps {
    files: LessonFiles,
    run: Rc<str>,
    step: Option<String>,
}

/// An embed of a run whose lesson came in a file or a link. It has that lesson's names and pictures, but not its text.
#[component]
fn NamedRun(NamedRunProps { files, run, step }: &NamedRunProps) -> Html {
    use_translation();
    use_names(files, step.clone());
    sandbox_page("embed", None, Some(run.clone()))
}
