//! Gives the stage the lesson's names and pictures for nodes and messages.

use quorum_kernel::NodeId;
use quorum_scene_core::i18n::{name, own_name, set_names};
use yew::{Html, hook, html, use_memo};

use crate::hooks::LessonFiles;

fn picture_key(id: &str) -> String {
    format!("picture of {id}")
}

fn stake_key(id: &str) -> String {
    format!("stake {id}")
}

/// Uses the names and pictures of this step for as long as the component exists.
#[hook]
pub fn use_names(files: &LessonFiles, step: Option<String>) {
    let pictures = files.lesson.pictures.iter().map(|(id, picture)| (picture_key(id), picture.clone()));
    let pictures: Vec<_> = pictures.collect();
    set_names(&use_memo((files.prose.clone(), step), |(prose, step)| {
        let mut names = prose.names_in(step.as_deref().unwrap_or_default());
        // A stake often has the ID of the key that it shows, but its name is a title that fits in no sentence.
        let stakes = || {
            files.lesson.steps.iter().flat_map(|step| step.frame.stakes.iter().flatten()).chain(&files.lesson.stakes)
        };
        for (id, _) in names.0.iter_mut().filter(|(id, _)| stakes().any(|stake| stake.id == *id)) {
            *id = stake_key(id);
        }
        names.0.extend(pictures);
        names
    }));
}

/// The lesson's name for a stake, or else its ID.
pub fn stake_name(id: &str) -> String {
    own_name(&stake_key(id)).unwrap_or_else(|| id.to_owned())
}

/// Gives the lesson's names to the nodes that a sentence quotes inside a value, such as “add n4”.
pub fn with_node_names(sentence: &str) -> String {
    let parts = sentence.split_inclusive(|letter: char| !letter.is_ascii_alphanumeric()).map(|part| {
        let (word, rest) =
            part.split_at(part.find(|letter: char| !letter.is_ascii_alphanumeric()).unwrap_or(part.len()));
        if word.parse::<NodeId>().is_ok() { name(word) + rest } else { part.to_owned() }
    });
    parts.collect()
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

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use quorum_lesson_core::prose::Names;

    use super::*;

    #[test]
    fn only_whole_words_are_taken_for_nodes() {
        let names = Rc::new(Names([("n4", "Kiel"), ("add", "No")].map(|(id, name)| (id.into(), name.into())).into()));
        set_names(&names);
        assert_eq!(with_node_names("“add n4”, n41, n3, on4 和n4"), "“add Kiel”, n41, n3, on4 和Kiel");
    }
}
