//! The ends of the bar above a lesson or a sandbox: the way home, and the menu.

use yew::{Callback, Html, component, html, html::ChildrenProps};

use crate::{
    platform::{Route, focus, use_query, use_theme, use_translation},
    widgets::{draw_icon, language_chooser, search_field, theme_button},
};

pub fn home_link() -> Html {
    html! { <a href={Route::Home.href()} class="brand" aria-label={t!("back-home")}><svg class="logo" viewBox="0 0 22 22" aria-hidden="true"><use href="#logo" /></svg></a> }
}

/// The menu's button, and the menu with the search, these items, the language and the theme.
#[component]
pub fn ScreenMenu(ChildrenProps { children }: &ChildrenProps) -> Html {
    let (language, (is_dark, flip_theme), layout) = (use_translation(), use_theme(), use_query().layout);
    html! {
        <>
            <button class="icon-btn" data-action="lesson-menu" popovertarget="screen-menu" aria-label={t!("task-menu")}>{ draw_icon("more") }</button>
            <div id="screen-menu" popover="auto">
                if !layout.is_embedded() { <div>{ search_field() }</div> }
                { children.clone() }
                <p class="top">{ language_chooser(&language) }{ theme_button(is_dark, flip_theme) }</p>
            </div>
        </>
    }
}

pub fn menu_item(action: &'static str, words: String, press: Callback<()>) -> Html {
    // A dialog gives the focus back to where it was, and the menu is closed by then.
    let onclick = press.reform(|_| focus("[data-action=lesson-menu]"));
    html! { <button data-action={action} popovertarget="screen-menu" popovertargetaction="hide" {onclick}>{ words }</button> }
}
