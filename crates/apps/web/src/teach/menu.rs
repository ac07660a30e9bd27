//! The dialog with all tools for instructors.

use yew::{Callback, Html, Properties, component, html};

use super::{
    Tool,
    assign::Assign,
    check::CheckDialog,
    dialogs::{DIALOGS, Dialogs, Teaching},
    download_button,
};
use crate::{
    files::{LessonFiles, LessonOrigin, load_draft},
    platform::{Layout, Query, Route, site::guide_href, use_task},
    widgets::{CopyField, FilePicker, Modal, embed_code, link_field, when_loaded},
};

/// Gives this program the instructors' dialogs.
pub fn install() {
    DIALOGS.get_or_init(|| Dialogs {
        teach: |Teaching { lesson, step, on_tool, on_close }| html! { <TeachDialog {lesson} {step} {on_tool} {on_close} /> },
        check: |bundle, on_close| html! { <CheckDialog {bundle} {on_close} /> },
    });
}

#[derive(Properties, PartialEq)]
pub struct TeachDialogProps {
    /// The open lesson with its solutions, or `None` in the sandbox.
    pub lesson: Option<LessonFiles>,
    /// The ID of its open step.
    pub step: Option<String>,
    /// Opens another dialog instead.
    pub on_tool: Callback<Tool>,
    pub on_close: Callback<()>,
}

#[component]
pub fn TeachDialog(props: &TeachDialogProps) -> Html {
    let language = crate::platform::use_translation().languages.spoken;
    // A game has no run to capture, and neither has a lesson that isn't open yet.
    let has_run = props.lesson.as_ref().is_none_or(|files| !files.lesson.is_game() && props.step.is_some());
    let open = |action: &'static str, tool: Tool, label: String| {
        html! { <button class="btn" data-action={action} onclick={props.on_tool.reform(move |_| tool)}>{ label }</button> }
    };
    let view = |files: &LessonFiles, layout: Layout, step: Option<String>, label: String| {
        html! { <a class="btn" data-action={layout.name()} href={files.route().href() + &Query { layout, ..files.query(step) }.suffix()}>{ label }</a> }
    };
    html! {
        <Modal title={t!("instructors")} on_close={props.on_close.clone()}>
            <div class="share">
                if let Some(files) = &props.lesson {
                    <h3>{ t!("teach-assign") }</h3>
                    <Assign files={files.clone()} />
                    <h3>{ t!("teach-in-class") }</h3>
                    <p class="line">
                        { view(files, Layout::Lecture, props.step.clone(), t!("teach-lecture")) }
                        { view(files, Layout::Handout, None, t!("teach-handout")) }
                        { view(files, Layout::AnswerKey, None, t!("teach-answer-key")) }
                    </p>
                    <LessonLinks files={files.clone()} step={props.step.clone()} />
                }
                <h3>{ t!("teach-write") }</h3>
                <p class="line">
                    if has_run { { open("capture", Tool::Capture, t!("editor-capture")) } }
                    if let Some(files) = props.lesson.as_ref().filter(|files| !matches!(files.origin, LessonOrigin::Link(_))) {
                        <a class="btn" data-action="edit" href={Route::Editor(Some(files.id.clone())).href() + &files.query(None).suffix()}>{ if load_draft(&files.id).is_some() { t!("editor-edit") } else { t!("editor-edit-copy") } }</a>
                    }
                    if props.lesson.is_some() { { open("check", Tool::Check, t!("check-lesson")) } }
                    <a class="btn" data-action="drafts" href={Route::Editor(None).href()}>{ t!("editor-drafts") }</a>
                    <FilePicker on_pick={props.on_close.clone()} />
                    <a class="btn" href={guide_href(&language.code)} target="_blank">{ t!("instructors-guide") }</a>
                </p>
            </div>
        </Modal>
    }
}

#[derive(Properties, PartialEq)]
pub struct LessonLinksProps {
    pub files: LessonFiles,
    /// The ID of the open step, which can be embedded alone.
    pub step: Option<String>,
}

/// The ways to get a lesson to readers, without grades.
#[component]
pub fn LessonLinks(LessonLinksProps { files, step }: &LessonLinksProps) -> Html {
    crate::platform::use_translation();
    let own = files.clone();
    let route = use_task(files.bundle.clone(), async move { own.public_route().await });
    let links = |route: &Route| {
        let link = |layout, step| route.href() + &Query { layout, ..files.query(step) }.suffix();
        let frame = |link: String| embed_code(&link, &files.prose.title);
        html! {
            <>
                { link_field("lesson-link", t!("teach-link"), link(Layout::Normal, None)) }
                <CopyField name="embed" label={t!("teach-embed")} text={frame(link(Layout::Embed, None))} />
                if step.is_some() { <CopyField name="embed-step" label={t!("editor-embed-step")} text={frame(link(Layout::EmbedStep, step.clone()))} /> }
            </>
        }
    };
    html! {
        <details class="ungraded">
            <summary data-action="ungraded">{ t!("teach-share") }</summary>
            <div class="share">
                if !files.is_hosted() { <p>{ t!("teach-packed") }</p> }
                { when_loaded(&route, t!("share-saving"), links) }
                <p class="line">{ download_button("download-lesson", t!("teach-with-solutions"), format!("{}.json", files.file_stem()), files.bundle.single_file()) }</p>
            </div>
        </details>
    }
}
