//! The glossary: all terms in the alphabetical order of their English names, with a search.

use quorum_kernel::CompactSort;
use quorum_lesson::{Glossary, Term};
use quorum_text::{ENGLISH, say};
use web_sys::FocusOptions;
use yew::{Html, Properties, classes, component, hook, html, use_effect, use_effect_with, use_mut_ref, use_state_eq};

use super::catalog::{Catalog, use_catalog};
use crate::{
    files::use_glossary,
    lesson::english_name,
    platform::{Loaded, Route, field_value, find, set_state, use_title, use_translation},
    widgets::Header,
};

#[derive(Properties, PartialEq)]
pub struct GlossaryPageProps {
    /// The ID of the term to scroll to.
    pub term: Option<String>,
}

/// The glossary.
#[component]
pub fn GlossaryPage(props: &GlossaryPageProps) -> Html {
    let language = use_translation().languages.spoken;
    let loaded = use_glossary(Some(&language.code));
    // The lessons' titles.
    let catalog = use_catalog();
    let search = use_state_eq(String::new);
    use_title(&t!("glossary"));
    let clear = search.setter();
    // The chosen term has to be in the list.
    use_effect_with(props.term.clone(), move |_| clear.set(String::new()));
    // The lessons' titles change the height of the entries.
    use_scroll(props.term.clone().filter(|_| catalog.0 != Loaded::Loading));
    let oninput = set_state(&search).reform(field_value);
    let content = match &loaded {
        Loaded::Loading => html! { <p role="status">{ t!("glossary-loading") }</p> },
        Loaded::Failed(why) => html! { <p role="alert"><b>{ t!("glossary-lost") }</b>{ " " }{ say(why) }</p> },
        Loaded::Ready(loaded) => {
            let mut terms: Vec<&Term> = loaded.glossary.terms.iter().filter(|term| term.is_found_by(&search)).collect();
            terms.compact_sort_by_key(|term| term.english.as_ref().unwrap_or(&term.term).to_lowercase());
            let count = if terms.is_empty() {
                t!("glossary-none", text = search.trim())
            } else {
                t!("glossary-count", n = terms.len())
            };
            html! {
                <>
                    if let Some(fault) = &loaded.fault { <p role="alert" class="lost-ink">{ say(fault) }</p> }
                    <p class="count" role="status">{ count }</p>
                    <dl>{ for terms.iter().map(|term| entry(term, &loaded.glossary, &catalog, props.term.as_ref())) }</dl>
                </>
            }
        }
    };
    html! {
        <div class="landing">
            <Header crumb={t!("glossary")} />
            <main class="glossary" data-loading={(loaded == Loaded::Loading || catalog.0 == Loaded::Loading).then_some("")}>
                <h1>{ t!("glossary") }</h1>
                <p class="sub">{ t!("glossary-about") }</p>
                <input type="search" value={(*search).clone()} aria-label={t!("glossary-search")} placeholder={t!("glossary-search")}
                    {oninput} />
                { content }
            </main>
        </div>
    }
}

/// A term with its definition, its source and the lessons that teach it.
fn entry(term: &Term, glossary: &Glossary, catalog: &Catalog, chosen: Option<&String>) -> Html {
    let lesson = |id: &String| {
        let title = catalog.title(id).unwrap_or(id).to_owned();
        html! { <a key={id.clone()} href={Route::Lesson(id.clone()).href()}>{ title }</a> }
    };
    let source = glossary.sources.get(&term.source).map(|source| {
        let place = if term.place.is_empty() { String::new() } else { format!(", {}", term.place) };
        html! { <a href={source.url.clone()} rel="noopener noreferrer" target="_blank" lang={ENGLISH}>{ &source.name }{ place }</a> }
    });
    let is_chosen = chosen == Some(&term.id);
    html! {
        <div key={term.id.clone()} data-entry={term.id.clone()} tabindex="-1" class={classes!(is_chosen.then_some("chosen"))}
            lang={term.english.is_none().then_some(ENGLISH)}>
            <dt><a href={Route::Glossary(Some(term.id.clone())).href()}>{ &term.term }</a>{ english_name(term) }</dt>
            <dd>{ &term.definition }</dd>
            if !term.lessons.is_empty() {
                <dd class="more">
                    <span>{ t!("glossary-lessons") }</span>
                    <div>{ for term.lessons.iter().map(lesson) }</div>
                </dd>
            }
            <dd class="more"><span>{ t!("glossary-source") }</span><div>{ source }</div></dd>
        </div>
    }
}

/// Scrolls to a term once it’s there, and moves the focus to it.
#[hook]
fn use_scroll(term: Option<String>) {
    let last = use_mut_ref(|| None::<String>);
    use_effect(move || {
        if *last.borrow() != term {
            let entry = term.as_ref().and_then(|id| find(&format!("[data-entry='{id}']")));
            if let Some(entry) = &entry {
                let options = FocusOptions::new();
                options.set_prevent_scroll(true);
                let _unfocused = entry.focus_with_options(&options);
                entry.scroll_into_view();
            }
            if entry.is_some() || term.is_none() {
                last.replace(term);
            }
        }
    });
}
