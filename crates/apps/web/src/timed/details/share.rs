//! The dialog that shares a run as a link, an embed, a picture or a file, and opens files.

use quorum_kernel::Text;
use quorum_scene::Recording;
use quorum_text::say;
use yew::{Callback, Html, Properties, component, html};

use super::pictures::PictureButtons;
use crate::{
    files::LessonFiles,
    platform::{Route, browser::save_file, pack, use_task},
    timed::run::{Clip, Session},
    widgets::{export, link_field, share_dialog, share_ways, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct ShareProps {
    pub session: Session,
    /// The open lesson, or `None` in the sandbox.
    pub lesson: Option<LessonFiles>,
    /// Called when the dialog is closed.
    pub on_close: Callback<()>,
}

#[component]
pub fn Share(props: &ShareProps) -> Html {
    crate::platform::use_translation();
    let (session, lesson) = (props.session.clone(), props.lesson.clone());
    let shared = use_task((), async move {
        let json = session.state.captions.add_to(session.save().await?);
        Ok((links(&json, lesson, session.step_id()).await, json))
    });
    let body = when_loaded(&shared, t!("share-saving"), |(links, json)| {
        let clip = Recording::parse(json).ok().map(|run| Clip::of(&run, &props.session.state.captions));
        let (json, name) = (json.clone(), props.session.state.captions.name());
        let title = name.clone().or_else(|| Some(say(&props.session.scene()?.title))).unwrap_or_default();
        let is_own = props.lesson.as_ref().is_some_and(|lesson| !lesson.is_hosted());
        let more = |step: Option<String>| {
            html! { <>{ for step.map(|link| link_field("step-link", t!("share-step"), link)) }if is_own { <p>{ t!("share-file-needs-lesson") }</p> }</> }
        };
        // A lesson's last page has no stage.
        let pictures = clip.filter(|_| crate::platform::site::has_stage()).map(|clip| {
            html! { <><p>{ t!("share-pictures-words") }</p><PictureButtons session={props.session.clone()} {clip} /></> }
        });
        let download =
            Callback::from(move |()| name.as_ref().map_or_else(|| save_file(&json), |name| export(name, &json)));
        share_ways(&title, links.clone().map(|(run, step)| (run, more(step))), pictures, download)
    });
    share_dialog(body, &props.on_close)
}

/// The links to the run, and to the start of its step.
async fn links(
    recording: &str,
    lesson: Option<LessonFiles>,
    step: Option<String>,
) -> Result<(String, Option<String>), Text> {
    let run = pack(recording).await?;
    let Some(files) = lesson else { return Ok((Route::shared(None, &run).href(), None)) };
    let lesson = files.public_route().await?;
    let step = Some(lesson.href() + &files.query(step).suffix());
    let run = match lesson {
        Route::Packed { lesson, .. } => Route::Packed { lesson, run: Some(run) },
        _ => Route::shared(Some(&files.id), &run),
    };
    Ok((run.href(), step))
}
