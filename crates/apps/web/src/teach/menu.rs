//! The dialog with all tools for instructors.

use std::{cell::Cell, rc::Rc};

use quorum_lesson::{Bundle, student_copy, with_hints};
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_state_eq};

use super::{Tool, download_button};
use crate::{
    files::{LessonFiles, LessonOrigin, load_draft},
    platform::{Layout, Query, Route, browser::save_text, site::guide_href, use_task},
    widgets::{CopyField, FilePicker, Modal, embed_code, link_field, when_loaded},
};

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
    // A game has no run to capture.
    let is_game = props.lesson.as_ref().is_some_and(|files| files.lesson.is_game());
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
                    <h3>{ t!("teach-in-class") }</h3>
                    <p class="line">
                        { view(files, Layout::Lecture, props.step.clone(), t!("teach-lecture")) }
                        { view(files, Layout::Handout, None, t!("teach-handout")) }
                        { view(files, Layout::AnswerKey, None, t!("teach-answer-key")) }
                    </p>
                    <h3>{ t!("teach-assign") }</h3>
                    <Assignment files={files.clone()} step={props.step.clone()} />
                }
                <h3>{ t!("teach-write") }</h3>
                <p class="line">
                    if !is_game { { open("capture", Tool::Capture, t!("editor-capture")) } }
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
pub struct AssignmentProps {
    pub files: LessonFiles,
    /// The ID of the open step, which can be embedded alone.
    pub step: Option<String>,
}

thread_local! {
    /// A digest of the last draft that was downloaded unasked.
    static DOWNLOADED: Cell<u64> = const { Cell::new(0) };
}

/// The ways to get a lesson to students, and their work back.
#[component]
pub fn Assignment(AssignmentProps { files, step }: &AssignmentProps) -> Html {
    crate::platform::use_translation();
    let (has_hints, is_stored) = (use_state_eq(|| false), load_draft(&files.id).is_some());
    // Without that file, clearing the browser's storage would leave only the students' copy.
    use_effect_with((format!("{}.json", files.file_stem()), files.bundle.single_file()), move |(name, file)| {
        let digest = quorum_kernel::digest(file);
        if is_stored && DOWNLOADED.replace(digest) != digest {
            save_text(name, file);
        }
    });
    let mut given = files.clone();
    if *has_hints {
        given.bundle = Rc::new(Bundle { json: with_hints(&files.bundle.json), ..(*files.bundle).clone() });
    }
    let (own, hints) = (given.clone(), *has_hints);
    let route = use_task(given.bundle.clone(), async move { own.public_route().await });
    let about = match () {
        () if !files.is_hosted() => t!("teach-packed"),
        () if files.lesson.runs_programs() => t!("teach-public-lab"),
        () => t!("teach-public"),
    };
    let stem = files.file_stem();
    html! {
        <>
            <p>{ about }</p>
            if !files.lesson.allow_hints {
                <label class="check"><input type="checkbox" name="allow-hints" checked={hints} onchange={move |_| has_hints.set(!hints)} />{ t!("teach-hints") }</label>
            }
            { when_loaded(&route, t!("share-saving"), |route| links(files, route, step.as_ref(), hints)) }
            <p class="line">
                { download_button("download-for-students", t!("teach-for-students"), format!("{stem}-for-students.json"), student_copy(&given.bundle.single_file())) }
                { download_button("download-lesson", t!("teach-with-solutions"), format!("{stem}.json"), files.bundle.single_file()) }
                <a class="btn" data-action="grade" href={Route::Grades(None).href()}>{ t!("grades-title") }</a>
            </p>
        </>
    }
}

fn links(files: &LessonFiles, route: &Route, step: Option<&String>, has_hints: bool) -> Html {
    // A copy for students says both itself.
    let terms = Query { assigned: files.is_hosted(), hints: files.is_hosted() && has_hints, ..Query::default() };
    let link = |layout, step| route.href() + &Query { layout, ..files.query(step) }.within(&terms).suffix();
    let frame = |link: String| embed_code(&link, &files.prose.title);
    html! {
        <>
            { link_field("lesson-link", t!("teach-link"), link(Layout::Normal, None)) }
            <CopyField name="embed" label={t!("teach-embed")} text={frame(link(Layout::Embed, None))} />
            if step.is_some() { <CopyField name="embed-step" label={t!("editor-embed-step")} text={frame(link(Layout::EmbedStep, step.cloned()))} /> }
        </>
    }
}
