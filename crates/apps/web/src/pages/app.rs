//! The root component. It shows the page for the current address, provides the reader's language, and opens files that
//! are dropped anywhere.

use quorum_kernel::Text;
use yew::{Callback, ContextProvider, Html, component, html, use_callback};

use super::{
    lesson::LessonPage,
    opening::{Files, Outcome, use_files},
    program::{Address, Program},
};
use crate::{
    lesson::dead_end,
    platform::{CurrentLanguage, LanguageAction, Query, Route, choose, set_state, use_languages, use_route},
    teach::check_dialog,
    widgets::{OpenFiles, drop_veil, success_toast, toast, toast_with},
};

#[component]
pub fn App() -> Html {
    let (route, query, renames) = use_route();
    let files = use_files(&route, Program::running().open_files);
    let (languages, dispatch) = use_languages();
    let problem = languages.problem.clone();
    let dismissing = dispatch.clone();
    let dismiss = Callback::from(move |()| dismissing.dispatch(LanguageAction::Dismissed));
    let choose = use_callback(languages.all.clone(), move |code: String, all| choose(&code, all, &dispatch));
    if languages.waiting {
        // The reader's language is still loading. English text would only flicker.
        return html! { <main data-loading="" role="status" class="waiting" /> };
    }
    html! {
        <ContextProvider<CurrentLanguage> context={CurrentLanguage { languages, choose }}>
            <ContextProvider<OpenFiles> context={files.open.clone()}>
                <ContextProvider<Query> context={query.clone()}>{ page_of(&route, &query, renames, &files) }</ContextProvider<Query>>
                <div class="translation-error">{ toast(problem.as_ref(), &dismiss) }</div>
                { file_messages(&files) }
            </ContextProvider<OpenFiles>>
        </ContextProvider<CurrentLanguage>>
    }
}

/// Draws the page for a route. The key counts the opened files, so that opening a file restarts the page even if the
/// address stays the same.
fn page_of(route: &Route, query: &Query, renames: u32, files: &Files) -> Html {
    let opened = &files.opened;
    let key = format!("{}{} {} {renames}", route.href(), query.suffix(), opened.count);
    match route.clone() {
        Route::Lesson(id) => {
            let run = opened.run_at(route);
            let (files, recorded_step) =
                (opened.lesson(&id).cloned(), opened.recorded_step.clone().filter(|_| run.is_some()));
            html! { <LessonPage {key} {id} {files} {run} {recorded_step} /> }
        }
        Route::Missing => dead_end(t!("missing-title"), t!("missing-words")),
        _ => Address { route, key: &key, files }.draw(),
    }
}

/// Says whether the last files could be opened. While files are dragged over the page, says that they can be dropped.
fn file_messages(files: &Files) -> Html {
    let set_outcome = set_state(&files.outcome);
    let dismiss = set_outcome.reform(|()| None);
    let opened = match &*files.outcome {
        Some(Outcome::Opened(file)) => t!("file-opened", file = file.as_str()),
        _ => String::new(),
    };
    let (problem, button) = match (*files.outcome).clone() {
        Some(Outcome::Refused(text, None)) => (Some(text), Html::default()),
        Some(Outcome::Refused(text, Some(bundle))) => {
            let onclick = set_outcome.reform(move |_| Some(Outcome::Checking(bundle.clone())));
            (
                Some(text),
                html! { <button class="btn small" data-action="check-refused" {onclick}>{ t!("check-all") }</button> },
            )
        }
        Some(Outcome::Unconfirmed(file, open)) => (
            Some(Text::new("grades-confirm").with("file", file.as_str())),
            html! { <button class="btn primary" data-action="use-lesson" onclick={open.reform(|_| ())}>{ t!("grades-use-lesson") }</button> },
        ),
        _ => (None, Html::default()),
    };
    html! {
        <>
            if let Some(Outcome::Checking(bundle)) = &*files.outcome { { check_dialog(bundle.clone(), dismiss.clone()) } }
            <p class="sr" role="status">{ opened }</p>
            <div class="page-toast" data-refused={problem.is_some().to_string()}>{ toast_with(problem.as_ref(), button, &dismiss) }</div>
            if let Some(Outcome::Imported(text)) = &*files.outcome { <div class="page-toast" data-imported="">{ success_toast(text, &dismiss) }</div> }
            if files.dragging { { drop_veil() } }
        </>
    }
}
