//! The field for the link of a lesson or a level that the instructor has no file of.

use yew::{Callback, Html, Properties, component, html, use_state_eq};

use crate::{
    files::{LessonFiles, LessonOrigin},
    platform::{use_task, use_translation},
    teach::editor::TextField,
    widgets::when_loaded,
};

/// A link has at most a lesson's 256 KB.
const LINK_MAX: u32 = 400_000;

#[derive(Properties, PartialEq)]
pub struct LessonLinkProps {
    /// Called once the tab has the link's lesson.
    pub on_open: Callback<()>,
}

#[component]
pub fn LessonLink(props: &LessonLinkProps) -> Html {
    use_translation();
    let typed = use_state_eq(String::new);
    let (link, on_open) = (typed.split_whitespace().collect::<String>(), props.on_open.clone());
    let opened = use_task(link.clone(), async move {
        if link.is_empty() {
            return Ok(());
        }
        let payload = link.split_once("#/open/").and_then(|(_, rest)| rest.split(['/', '?']).next());
        LessonFiles::unpack(payload.unwrap_or_default(), LessonOrigin::File).await?.keep_in_tab();
        on_open.emit(());
        Ok(())
    });
    let text = (*typed).clone();
    html! {
        <>
            <p><TextField name="lesson-link" label={t!("grades-lesson-link")} {text} line={Some(LINK_MAX)} on_input={move |text| typed.set(text)} /></p>
            { when_loaded(&opened, t!("shared-loading"), |()| Html::default()) }
        </>
    }
}
