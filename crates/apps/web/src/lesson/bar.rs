//! The bar above a lesson. A game and a lesson with a clock each fill in their own steps and tools.

use yew::{Callback, Html, html};

use super::{ScreenMenu, home_link, menu_item};
use crate::{
    files::LessonFiles,
    platform::{Layout, Query},
};

pub struct LessonBar<'a> {
    pub files: &'a LessonFiles,
    pub query: &'a Query,
    /// The ID of the open step.
    pub step: Option<String>,
    pub title: String,
    /// What follows the title.
    pub steps: Html,
    /// The button next to the menu's.
    pub tool: Html,
    /// The menu's first items.
    pub items: Html,
    /// Whether *Hand in* is in the bar, rather than in the menu.
    pub has_hand_in: bool,
    /// What hands in the work, and what starts it over. `None` if there's no work.
    pub work: Option<[Callback<()>; 2]>,
    pub banners: Html,
}

impl LessonBar<'_> {
    pub fn draw(self) -> Html {
        let Self { files, query, step, title, steps, tool, items, has_hand_in, work, banners } = self;
        let layout = query.layout;
        let exit = files.route().href() + &files.query(step).within(query).suffix();
        let work = work.filter(|_| !layout.is_for_show());
        // The editor has a header of its own.
        let tag = if layout == Layout::Preview { "div" } else { "header" };
        html! {
            <@{tag} class="lesson-bar">
                if matches!(layout, Layout::Normal | Layout::Lecture) { { home_link() } }
                <b>{ title }</b>
                { steps }
                <span class="push" />
                if layout == Layout::Lecture || layout.is_embedded() {
                    <a class="btn small" data-action="exit" href={exit} target={layout.is_embedded().then_some("_blank")}>
                        { if layout.is_embedded() { t!("embed-exit") } else { t!("lecture-exit") } }
                    </a>
                }
                if let Some([hand_in, _]) = work.as_ref().filter(|_| has_hand_in) {
                    <button class="btn small" data-action="hand-in" onclick={hand_in.reform(|_| ())}>{ t!("hand-in") }</button>
                }
                { tool }
                if layout != Layout::Preview {
                    <ScreenMenu>
                        { items }
                        if let Some([hand_in, forget]) = work {
                            if !has_hand_in { { menu_item("hand-in", t!("hand-in"), hand_in) } }
                            { menu_item("forget", t!("start-over"), forget) }
                        }
                    </ScreenMenu>
                }
                <div class="banners">{ banners }</div>
            </@>
        }
    }
}

/// A step in the menu. On a phone, the steps in the bar are too small to press.
pub fn menu_step(id: &str, title: String, is_open: bool, open: Callback<()>) -> Html {
    html! {
        <button data-menu-step={id.to_owned()} popovertarget="screen-menu" popovertargetaction="hide"
            aria-current={is_open.then_some("step")} onclick={open.reform(|_| ())}>{ title }</button>
    }
}
