//! Gives the stage the lesson's names and pictures for nodes and messages.

use quorum_scene_core::i18n::{own_name, set_names};
use yew::{Html, hook, html, use_memo};

use crate::hooks::LessonFiles;

fn picture_key(id: &str) -> String {
    format!("picture of {id}")
}

/// Uses the names and pictures of this step for as long as the component exists.
#[hook]
pub fn use_names(files: &LessonFiles, step: Option<String>) {
    let pictures = files.lesson.pictures.iter().map(|(id, picture)| (picture_key(id), picture.clone()));
    let pictures: Vec<_> = pictures.collect();
    set_names(&use_memo((files.prose.clone(), step), |(prose, step)| {
        let mut names = prose.names_in(step.as_deref().unwrap_or_default());
        names.0.extend(pictures);
        names
    }));
}

/// The name of the lesson's picture for a node or a kind of message.
pub fn own_picture(id: &str) -> Option<String> {
    own_name(&picture_key(id))
}

/// Draws a picture on the stage. `y` is the height of its center.
pub fn stage_picture(picture: &str, y: f64, size: f64) -> Html {
    let transform = format!("translate({:.1} {:.1}) scale({:.3})", -size / 2.0, y - size / 2.0, size / 48.0);
    html! { <use class="own-picture" href={format!("#p-{picture}")} {transform} /> }
}
