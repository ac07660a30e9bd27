//! The lesson editor, or else the list of drafts.

use std::rc::Rc;

use yew::{Callback, ContextProvider, Html, Properties, component, html, use_memo};

use super::lesson::LoadedLesson;
use crate::{
    files::{allow_searches, load_draft},
    platform::{Layout, Loaded, Query, use_task, use_title},
    teach::{
        download_button,
        editor::{Desk, DraftList, Preview, open_draft},
    },
    widgets::{plain_page, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct EditorPageProps {
    /// The ID of a draft, or of a lesson to copy.
    pub id: Option<String>,
}

#[component]
pub fn EditorPage(props: &EditorPageProps) -> Html {
    let language = crate::platform::use_translation().languages.spoken;
    use_title(&t!("editor-write"));
    let stored = use_memo(props.id.clone(), |id| load_draft(id.as_ref()?).map(Rc::new));
    let opening = open_draft((*stored).clone());
    let opened = use_task((), async move { allow_searches(&language).await.and(opening.await) });
    let preview = Callback::from(|(files, step): Preview| {
        // A changed text leaves the run alone.
        let key = format!("{step} {}", quorum_kernel::digest(&files.bundle.json));
        let context = Query { step: Some(step), layout: Layout::Preview, ..Query::default() };
        html! { <ContextProvider<Query> {key} {context}><LoadedLesson {files} run={None::<Rc<str>>} /></ContextProvider<Query>> }
    });
    // A draft that can't be edited here can be taken elsewhere.
    let download = stored.as_ref().as_ref().filter(|_| matches!(opened, Loaded::Failed(_)));
    let download = download.map(|it| {
        download_button("download-lesson", t!("capture-download"), "lesson.json".to_owned(), it.single_file())
    });
    match opened.ready().cloned() {
        Some((predicates, draft)) => html! { <Desk {draft} {predicates} {preview} /> },
        None if stored.is_none() => plain_page(html! { <DraftList original={props.id.clone()} /> }),
        None => plain_page(
            html! { <main>{ when_loaded(&opened, t!("lesson-loading"), |_| Html::default()) }{ for download }</main> },
        ),
    }
}
