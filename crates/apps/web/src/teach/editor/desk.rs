//! The editor's layout, and the dialog that hands the lesson out.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson::{
    Bundle,
    author::{Answer, Predicate, Work},
};
use quorum_text::say;
use yew::{Callback, Html, Properties, component, html, use_memo, use_mut_ref, use_state_eq};

use super::{
    draft::Draft,
    lesson_form::lesson_form,
    markdown::Spot,
    review::use_review,
    state::{Editor, ask, fetch_predicates, use_editor},
    step_form::{step_form, step_list},
};
use crate::{
    files::{LessonFiles, LessonOrigin},
    platform::{Loaded, Route, set_state, site, use_query, use_task, use_translation},
    teach::{Assign, LessonLinks, download_button},
    widgets::{Header, Modal, StorageRisk},
};

/// What the preview shows: a lesson, and the ID of a step.
pub type Preview = (LessonFiles, String);

/// Reads a stored draft, and fetches the predicates for its goals.
pub async fn open_draft(stored: Option<Rc<Bundle>>) -> Result<(Rc<Vec<Predicate>>, Rc<Draft>), Text> {
    let draft = stored.as_deref().and_then(Draft::open).ok_or_else(|| Text::new("editor-damaged"))?;
    Ok((Rc::new(fetch_predicates(draft.protocol()).await?), Rc::new(draft)))
}

#[derive(Properties, PartialEq)]
pub struct DeskProps {
    pub draft: Rc<Draft>,
    pub predicates: Rc<Vec<Predicate>>,
    pub preview: Callback<Preview, Html>,
}

#[component]
pub fn Desk(props: &DeskProps) -> Html {
    let (languages, linked) = (use_translation().languages, use_query().step);
    let first = (0..props.draft.step_count()).find(|step| Some(props.draft.step_id(*step)) == linked).unwrap_or(0);
    let editor = use_editor(props.draft.clone(), props.predicates.clone(), first, languages.spoken.code.clone());
    let (draft, step, review) = (editor.draft(), editor.step(), use_review(&editor));
    let (own, shown) = (editor.clone(), step.unwrap_or(0));
    let choices = use_task((draft.get("/steps").clone(), shown), async move {
        ask(&own.draft(), shown, &own.predicates, Work::Choices).await
    });
    // The lists stay while the next ones load, so that the form doesn't jump.
    let latest = use_mut_ref(|| (shown, Box::default()));
    match choices {
        Loaded::Ready(Answer::Choices(choices)) => drop(latest.replace((shown, choices))),
        _ if latest.borrow().0 != shown => drop(latest.replace((shown, Box::default()))),
        _ => {}
    }
    let written = || languages.all.iter().filter(|it| draft.texts.contains_key(&it.code));
    let language = written().find(|it| it.code == editor.state().language).cloned();
    let files = use_memo((draft.clone(), language.clone()), |(draft, language)| {
        let files = LessonFiles::unhosted(Rc::new(draft.bundle()), LessonOrigin::File)?;
        Ok::<_, Text>(language.iter().fold(files, LessonFiles::in_language))
    });
    let (is_assigning, is_previewing) = (use_state_eq(|| false), use_state_eq(|| false));
    let (assign, flip, was_previewing) = (set_state(&is_assigning), is_previewing.setter(), *is_previewing);
    let texts = Vec::from_iter(written().map(|it| (it.code.clone(), it.name.clone())));
    let (can_undo, can_redo) = editor.can_go();
    let title = editor.text(&Spot::Title(String::new()));
    html! {
        <div class="desk" data-previewing={is_previewing.to_string()}>
            <link rel="stylesheet" href={site::program_file("editor.css")} />
            <Header crumb={title}>
                { editor.icon_button(("undo", "undo"), t!("editor-undo"), can_undo, |editor| editor.go(true)) }
                { editor.icon_button(("redo", "undo"), t!("editor-redo"), can_redo, |editor| editor.go(false)) }
                <button class="btn small flip" data-action="preview" aria-pressed={is_previewing.to_string()} onclick={move |_| flip.set(!was_previewing)}>{ t!("editor-preview") }</button>
                <button class="btn small primary" data-action="assign" onclick={assign.reform(|_| true)}>{ t!("editor-assign") }</button>
            </Header>
            <section class="forms" aria-label={t!("editor")}>
                <div class="scroll">
                    { step_list(&editor) }
                    <div class="form" key={format!("{step:?}")}>
                        { match step {
                            Some(step) => step_form(&editor, step, &latest.borrow().1, review.ways(&editor, step)),
                            None => lesson_form(&editor, &latest.borrow().1),
                        } }
                        if texts.len() > 1 {
                            { editor.list(("text-language", t!("editor-language")), language.map_or_else(|| texts[0].clone(), |it| (it.code, it.name)), texts.clone(),
                                |editor, code| editor.update(|state| state.language = code)) }
                        }
                    </div>
                </div>
                <StorageRisk />
                { review.status(&editor) }
            </section>
            <div class="preview">{ match &*files {
                Ok(files) => props.preview.emit((files.clone(), draft.step_id(shown))),
                Err(why) => html! { <main><h1>{ t!("editor-no-preview") }</h1><p>{ say(why) }</p></main> },
            } }</div>
            if *is_assigning { { assign_dialog(&editor, files.as_ref().as_ref().ok(), review.passes(), assign.reform(|()| false)) } }
        </div>
    }
}

fn assign_dialog(editor: &Editor, files: Option<&LessonFiles>, passes: bool, on_close: Callback<()>) -> Html {
    let (draft, Bundle { json, texts }) = (editor.draft(), editor.draft().bundle());
    let texts = texts.into_iter().map(|(code, text)| (format!("{code}.md"), text));
    let folder = [("lesson.json".to_owned(), json)].into_iter().chain(texts);
    html! {
        <Modal title={t!("teach-assign")} {on_close}>
            <div class="share">
                if !passes { <p class="lost-ink">{ t!("editor-unchecked") }</p> }
                if let Some(files) = files {
                    <Assign files={files.clone()} />
                    <LessonLinks files={files.clone()} step={editor.step().map(|step| draft.step_id(step))} />
                }
                <h3>{ t!("editor-folder", id = draft.id()) }</h3>
                <p class="line">{ for folder.map(|(name, text)| download_button("download-file", name.clone(), name, text)) }</p>
                <p class="line">
                    <a class="btn" data-action="open-draft" href={Route::Lesson(draft.id().to_owned()).href()}>{ t!("editor-open") }</a>
                    <a href={Route::Editor(None).href()} class="btn">{ t!("editor-drafts") }</a>
                </p>
            </div>
        </Modal>
    }
}
