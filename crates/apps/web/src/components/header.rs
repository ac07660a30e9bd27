//! The bar at the top: the name of the page, and the buttons for the whole page.

use quorum_scene_core::i18n::Language;
use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, Properties, TargetCast, component, html};

use crate::{
    hooks::{CurrentLanguage, use_theme, use_translation},
    primitives::draw_icon,
    route::Route,
    state::Dialog,
    t,
};

/// The name of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Crumb {
    pub words: String,
    /// The smaller line that a narrow screen shows below it.
    pub detail: String,
}

#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    /// The name of the page, or `None` on the start page.
    pub crumb: Option<Crumb>,
    /// Opens a dialog. `None` if the page has no run to explain or share.
    #[prop_or_default]
    pub on_dialog: Option<Callback<Dialog>>,
    /// The page's own buttons.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let spoken = use_translation();
    let (dark, flip) = use_theme();
    let dialog = |which: Dialog, icon: &'static str, words: String| {
        props.on_dialog.clone().map(|open| {
            html! {
                <button class="icon-btn wide-only" aria-label={words.clone()} title={words}
                    onclick={open.reform(move |_| which)}>
                    { draw_icon(icon) }
                </button>
            }
        })
    };
    html! {
        <header class="top">
            <a href={Route::Home.href()} class="brand">
                <span class="narrow-only back">{ draw_icon("chevron-left") }<span class="sr">{ t!("back-home") }</span></span>
                <svg class="logo" viewBox="0 0 22 22" aria-hidden="true"><use href="#logo" /></svg>
                <span class="name">{ t!("brand") }</span>
            </a>
            if let Some(crumb) = &props.crumb {
                <nav class="crumbs" aria-label={t!("where-you-are")}>
                    <span class="sep wide-only">{ "/" }</span>
                    <b>{ &crumb.words }</b>
                    <small>{ &crumb.detail }</small>
                </nav>
            }
            <span class="push" />
            { props.children.clone() }
            { language_chooser(&spoken) }
            if let Some(open) = &props.on_dialog {
                <button class="btn small quiet teach-btn" data-action="teach" onclick={open.reform(|_| Dialog::Teach)}>{ draw_icon("teach") }{ t!("teach") }</button>
                <button class="btn small share-btn" data-action="share" title={t!("share-title")}
                    onclick={open.reform(|_| Dialog::Share)}>{ draw_icon("share") }<span class="word">{ t!("share") }</span></button>
            }
            { theme_button(dark, flip) }
            { dialog(Dialog::Keys, "keys", t!("keys-title")) }
            { dialog(Dialog::Help, "help", t!("help-title")) }
        </header>
    }
}

/// The button that switches between the light and the dark theme.
pub fn theme_button(is_dark: bool, flip: Callback<()>) -> Html {
    let words = if is_dark { t!("theme-to-light") } else { t!("theme-to-dark") };
    html! {
        <button class="icon-btn" data-action="theme" aria-label={words.clone()} title={words} onclick={move |_| flip.emit(())}>{ draw_icon("theme") }</button>
    }
}

/// The language menu, if there's more than one language.
pub fn language_chooser(spoken: &CurrentLanguage) -> Html {
    let CurrentLanguage { languages, choose } = spoken;
    if languages.all.len() < 2 {
        return Html::default();
    }
    let option = |language: &Language| {
        let selected = *language == languages.spoken;
        html! {
            <option key={language.code.clone()} value={language.code.clone()} lang={language.code.clone()} {selected}>
                { &language.name }
            </option>
        }
    };
    let on_change = choose.reform(|event: Event| {
        event.target_dyn_into::<HtmlSelectElement>().map_or_else(String::new, |select| select.value())
    });
    html! {
        <span class="icon-btn language">
            { draw_icon("language") }
            <select data-action="language" aria-label={t!("language")} title={t!("language")} onchange={on_change}>
                { for languages.all.iter().map(option) }
            </select>
        </span>
    }
}
