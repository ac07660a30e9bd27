//! The bar at the top: the name of the page, and the buttons for the whole page.

use quorum_text::Language;
use yew::{Callback, Html, Properties, component, html};

use super::{draw_icon, icon::icon_button};
use crate::platform::{CurrentLanguage, Route, field_value, use_theme, use_translation};

#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    /// The name of the page, or `None` on the start page.
    #[prop_or_default]
    pub crumb: Option<String>,
    /// The page's own buttons.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let spoken = use_translation();
    let (dark, flip) = use_theme();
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
                    <b>{ crumb }</b>
                </nav>
            }
            <span class="push" />
            { props.children.clone() }
            <div class="search-place">{ search_field() }</div>
            { language_chooser(&spoken) }
            { theme_button(dark, flip) }
        </header>
    }
}

/// A page that only has the header and its `main` element.
pub fn plain_page(main: Html) -> Html {
    html! { <div class="notice"><Header />{ main }</div> }
}

/// The site's search. `www/index.html` loads it, and it adds its results after the label.
pub fn search_field() -> Html {
    html! {
        <label class="site-search">
            { draw_icon("search") }<input type="search" data-site-search="" placeholder={t!("site-search")} aria-label={t!("site-search")} />
        </label>
    }
}

/// The button that switches between the light and the dark theme.
pub fn theme_button(is_dark: bool, flip: Callback<()>) -> Html {
    let words = if is_dark { t!("theme-to-light") } else { t!("theme-to-dark") };
    icon_button("theme", "theme", words, flip.reform(|_| ()))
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
    html! {
        <span class="icon-btn language">
            { draw_icon("language") }
            <select data-action="language" aria-label={t!("language")} title={t!("language")} onchange={choose.reform(field_value)}>
                { for languages.all.iter().map(option) }
            </select>
        </span>
    }
}
