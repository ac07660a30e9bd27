//! The lessons that can come next: their links, and the download of their engine.

use quorum_lesson::Summary;
use quorum_protocol_list::program_of;
use yew::{Html, Properties, component, html, use_effect_with};

use crate::{
    files::use_lessons_after,
    platform::{Route, site},
    widgets::draw_icon,
};

#[derive(Properties, PartialEq)]
pub struct NextProps {
    /// The ID of the open lesson.
    pub id: String,
}

/// Downloads the next lesson's engine, and draws nothing. The offline copy keeps the engine, so this needs a service worker.
#[component]
pub fn NextEngine(NextProps { id }: &NextProps) -> Html {
    crate::platform::use_translation();
    let after = use_lessons_after(id);
    let family = after.first().and_then(|next| program_of(&next.protocol, next.is_game));
    use_effect_with(family, |family| {
        if let Some(family) = family.filter(|_| !site::saves_data()) {
            site::store_program(&format!("engine.js?{family}"));
        }
    });
    Html::default()
}

/// The links to the lessons that can come next, once they have loaded.
#[component]
pub fn LessonsAfter(props: &NextProps) -> Html {
    crate::platform::use_translation();
    let link = |(index, next): (usize, Summary)| {
        let (is_first, title) = (index == 0, next.title.clone());
        html! {
            <a href={Route::Lesson(next.id.clone()).href()} class={is_first.then_some("first")} data-next-lesson={next.id}>
                { if is_first { t!("task-next-lesson", title = title) } else { t!("task-next-other", title = title) } }
                { draw_icon("chevron-right") }
            </a>
        }
    };
    use_lessons_after(&props.id).into_iter().enumerate().map(link).collect()
}
