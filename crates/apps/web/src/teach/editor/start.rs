//! The ways into the editor: from a run, from a lesson, and from the list of drafts.

use std::{rc::Rc, sync::Arc};

use quorum_kernel::{CompactSort, Text};
use quorum_lesson::{
    Bundle, CapturedStep, Lesson, Step, ToolRequest,
    author::{Answer, Work},
};
use quorum_scene::{Recording, Scenario};
use quorum_text::Language;
use yew::{Callback, Html, Properties, component, html, use_force_update, use_state, use_state_eq};

use super::{
    draft::Draft,
    markdown::Spot,
    state::{apply, ask, fetch_predicates},
};
use crate::{
    files::{LessonFiles, delete_draft, draft_ids, load_draft, save_draft},
    platform::{Query, Route, Task, browser::save_text, site, use_task, use_translation},
    teach::{Tools, download_button, with_code},
    widgets::{CopyField, Modal, StorageRisk, alert, draw_icon, when_loaded},
};

/// Students' work is stored by a lesson's ID, so no two lessons may share one.
pub(super) fn new_id() -> String {
    quorum_lesson::draft_id(crate::platform::browser::random())
}

/// The stored drafts with their titles, in the order of those.
pub(super) fn drafts(language: &str) -> Vec<(String, Draft)> {
    let all = draft_ids().into_iter().filter_map(|id| Draft::open(&load_draft(&id)?));
    let mut all = Vec::from_iter(all.map(|draft| (draft.text(language).get(&Spot::Title(String::new())), draft)));
    all[..].compact_sort_by_key(|(title, draft)| (title.clone(), draft.id().to_owned()));
    all
}

/// Stores a draft, and opens it at a step.
fn open(draft: &Draft, step: Option<String>) -> Result<(), Text> {
    store(draft)?;
    go_to(draft.id().to_owned(), step);
    Ok(())
}

pub(super) fn store(draft: &Draft) -> Result<(), Text> {
    save_draft(draft.id(), &draft.bundle()).then_some(()).ok_or_else(|| Text::new("editor-no-storage"))
}

/// Opens the stored draft with this ID at a step.
pub(super) fn go_to(id: String, step: Option<String>) {
    site::navigate(&(Route::Editor(Some(id)).href() + &Query { step, ..Query::default() }.suffix()));
}

#[derive(Properties, PartialEq)]
pub struct CaptureDialogProps {
    pub scenario: Arc<Scenario>,
    /// Returns the open run as a recording.
    pub save: Callback<(), Task<Result<String, Text>>>,
    pub on_close: Callback<()>,
}

/// Asks which lesson the open run becomes a step of.
#[component]
pub fn CaptureDialog(props: &CaptureDialogProps) -> Html {
    let language = use_translation().languages.spoken.code;
    let (chosen, save, scenario) = (use_state(|| None::<Draft>), props.save.clone(), &*props.scenario);
    let target = (*chosen).clone();
    let adding = use_task(target.clone(), async move {
        let Some(draft) = target else { return Ok(()) };
        add_run(draft, save.emit(()).await?).await
    });
    let (save, protocol) = (props.save.clone(), scenario.protocol.clone());
    let step = use_task((), async move { Tools::of(&protocol).ask(&ToolRequest::Capture(save.emit(()).await?)).await });
    // A step can change everything about its lesson's cluster but this.
    let fits = |draft: &Draft| {
        let fixed = |it: &Scenario| (it.protocol.clone(), it.script.clone(), it.clocks.clone());
        draft.lesson().is_some_and(|lesson| {
            !lesson.is_game() && lesson.comparisons.is_empty() && fixed(&lesson.scenario) == fixed(scenario)
        })
    };
    let button = |action: &'static str, class: &'static str, label: String, draft: Draft| {
        let (chosen, disabled) = (chosen.setter(), chosen.is_some() && adding == crate::platform::Loaded::Loading);
        html! { <button {class} data-action={action} {disabled} onclick={move |_| chosen.set(Some(draft.clone()))}>{ label }</button> }
    };
    let mut new = Draft::new(&new_id(), scenario, &language);
    new.write(&language, &Spot::Title(String::new()), &t!("editor-new-title"));
    let others = drafts(&language).into_iter().filter(|(_, draft)| fits(draft));
    html! {
        <Modal title={t!("editor-capture")} on_close={props.on_close.clone()}>
            <div class="share">
                <p>{ t!("editor-capture-about") }</p>
                <p class="line">
                    { button("new-lesson", "btn primary", t!("editor-capture-new"), new) }
                    { for others.map(|(title, draft)| button("add-to-draft", "btn", t!("editor-capture-add", title = title), draft)) }
                </p>
                if chosen.is_some() { { when_loaded(&adding, t!("capture-running"), |()| Html::default()) } }
                <details>
                    <summary data-action="as-json">{ t!("capture") }</summary>
                    { when_loaded(&step, t!("capture-running"), as_json) }
                </details>
            </div>
        </Modal>
    }
}

async fn add_run(mut draft: Draft, recording: String) -> Result<(), Text> {
    if Recording::parse(&recording).is_ok_and(|it| it.scenario.program.is_some()) {
        return Err(Text::new("editor-capture-code"));
    }
    let predicates = fetch_predicates(draft.protocol()).await?;
    let Answer::Step(step) = ask(&draft, 0, &predicates, Work::FromRun(recording)).await? else { return Ok(()) };
    let mut id = None;
    apply(&mut draft, &predicates, |draft| id = Some(draft.insert(usize::MAX, step)));
    open(&draft, id)
}

/// The run as it is, for authors who write the files themselves.
fn as_json(step: &CapturedStep) -> Html {
    let is_graded = Lesson::parse(&step.lesson).is_ok_and(|lesson| lesson.steps.iter().any(Step::is_graded));
    let lesson = step.lesson.clone();
    let onclick = move |_| save_text("my-lesson.json", &lesson.replacen("my-lesson", &new_id(), 1));
    html! {
        <div class="share">
            <p>{ if is_graded { t!("capture-about-graded") } else { t!("capture-about") } }</p>
            <CopyField name="step" label={t!("capture-json")} text={step.json.clone()} />
            <CopyField name="section" label={t!("capture-markdown")} text={step.markdown.clone()} />
            <p class="line"><button class="btn" data-action="download-lesson" {onclick}>{ draw_icon("download") }{ t!("capture-download") }</button></p>
        </div>
    }
}

/// A copy of a lesson, with its code and with its text in all languages.
async fn copy_of(id: String, edition: Option<u8>, languages: Vec<Language>) -> Result<Draft, Text> {
    let mut bundle = Bundle::new(String::new());
    for language in &languages {
        let files =
            LessonFiles::fetch(&id, language).await?.in_edition(edition.map_or(0, usize::from), language).await?;
        if files.lesson.student_copy {
            return Err(Text::new("editor-student-copy"));
        }
        bundle.json = with_code(&files.bundle).await;
        bundle.texts.extend(files.bundle.texts.clone());
    }
    Ok(Draft::open(&bundle).ok_or_else(|| Text::new("editor-damaged"))?.copy(&new_id()))
}

#[derive(Properties, PartialEq)]
pub struct DraftListProps {
    /// The ID of a lesson to offer a copy of.
    pub original: Option<String>,
}

#[component]
pub fn DraftList(props: &DraftListProps) -> Html {
    let (languages, redraw) = (use_translation().languages, use_force_update());
    let (language, all, original) = (languages.spoken.code.clone(), languages.all.to_vec(), props.original.clone());
    let edition = crate::platform::use_query().edition;
    // The list of languages can arrive after the first render.
    let copy = use_task(all.clone(), async move {
        let Some(id) = original else { return Ok(None) };
        copy_of(id, edition, all).await.map(Some)
    });
    let (problem, deleted) = (use_state_eq(|| None), use_state(Vec::<(String, Rc<Draft>)>::new));
    let offer = |copy: &Option<Draft>| {
        let (Some(draft), problem) = (copy.clone(), problem.setter()) else { return Html::default() };
        let label = t!("editor-copy-of", title = draft.text(&language).get(&Spot::Title(String::new())));
        html! { <p><button class="btn primary" data-action="copy-lesson" onclick={move |_| problem.set(open(&draft, None).err())}>{ label }</button></p> }
    };
    let row = |(title, draft): (String, Draft)| {
        let (id, deleted, draft) = (draft.id().to_owned(), deleted.clone(), Rc::new(draft));
        let (href, entry) = (Route::Editor(Some(id.clone())).href(), (title.clone(), draft.clone()));
        let delete = move |_| {
            delete_draft(&id);
            deleted.set([&deleted[..], std::slice::from_ref(&entry)].concat());
        };
        html! {
            <li key={draft.id()} data-draft={draft.id().to_owned()}>
                <a {href}>{ if title.is_empty() { draft.id() } else { &title } }</a>
                <a class="btn" data-action="open-draft" href={Route::Lesson(draft.id().to_owned()).href()}>{ t!("editor-open") }</a>
                { download_button("download-lesson", t!("teach-with-solutions"), format!("{}.json", quorum_gradebook::file_stem(draft.id(), &title)), draft.bundle().single_file()) }
                <button class="btn quiet" data-action="delete-draft" onclick={delete}>{ t!("editor-delete") }</button>
            </li>
        }
    };
    let restore = |(title, draft): &(String, Rc<Draft>)| {
        let (draft, redraw) = (draft.clone(), redraw.clone());
        let onclick = move |_| {
            save_draft(draft.id(), &draft.bundle());
            redraw.force_update();
        };
        html! { <li><span>{ t!("editor-deleted", title = title.as_str()) }</span><button class="btn" data-action="restore-draft" {onclick}>{ t!("editor-undo") }</button></li> }
    };
    let (all, gone) = (drafts(&language), deleted.iter().filter(|(_, draft)| load_draft(draft.id()).is_none()));
    html! {
        <main class="drafts">
            <link rel="stylesheet" href={site::program_file("editor.css")} />
            <h1>{ t!("editor-write") }</h1>
            if props.original.is_some() { { when_loaded(&copy, t!("lesson-loading"), offer) } } else {
                <ol><li>{ t!("editor-how-play") }</li><li>{ t!("editor-how-capture") }</li><li>{ t!("editor-how-write") }</li></ol>
                <p><a class="btn primary" data-action="open-sandbox" href={Route::Sandbox(None).href()}>{ t!("open-sandbox") }</a></p>
                <p>{ t!("editor-how-level") }{ " " }<a data-action="make-level" href={Route::by_hand().href() + &Query { make_level: true, ..Query::default() }.suffix()}>{ t!("level-make") }</a></p>
                <p>{ t!("editor-how-copy") }</p>
            }
            if let Some(why) = &*problem { { alert(why) } }
            if !all.is_empty() || !deleted.is_empty() {
                <h2>{ t!("editor-drafts") }</h2>
                <p>{ t!("editor-drafts-about") }</p>
                <StorageRisk />
                <ul>{ for all.into_iter().map(row) }</ul>
                <ul>{ for gone.map(restore) }</ul>
            }
        </main>
    }
}
