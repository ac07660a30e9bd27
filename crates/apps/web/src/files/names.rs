//! Gives the stage the lesson's names and pictures for nodes and messages.

use quorum_kernel::{Arg, Text};
use quorum_lanes::picture_key;
use quorum_lesson::prose::Names;
use quorum_text::{name, own_name, set_names};
use yew::{hook, use_memo};

use super::LessonFiles;

fn stake_key(id: &str) -> String {
    format!("stake {id}")
}

fn button_key(id: &str) -> String {
    format!("button {id}")
}

/// Uses the names and pictures of this step for as long as the component exists.
#[hook]
pub fn use_names(files: &LessonFiles, step: Option<String>) {
    use_names_of(Some(files), step);
}

/// The same for a lesson that may be missing.
#[hook]
pub fn use_names_of(files: Option<&LessonFiles>, step: Option<String>) {
    set_names(&use_memo((files.map(|files| files.prose.clone()), step), |(_, step)| {
        files.map(|files| names_in(files, step.as_deref().unwrap_or_default())).unwrap_or_default()
    }));
}

/// The names and pictures in the step with this ID.
pub fn names_in(files: &LessonFiles, step: &str) -> Names {
    let pictures = files.lesson.pictures.iter().map(|(id, picture)| (picture_key(id), picture.clone()));
    let mut names = files.prose.names_in(step);
    // A stake often has the ID of the key that it shows, but its name is a title that fits in no sentence.
    let stakes =
        || files.lesson.steps.iter().flat_map(|step| step.frame.stakes.iter().flatten()).chain(&files.lesson.stakes);
    for (id, _) in names.0.iter_mut().filter(|(id, _)| stakes().any(|stake| stake.id == *id)) {
        *id = stake_key(id);
    }
    // A button can have the ID of a value in its requests, but its label isn't that value's name.
    let puzzles = files.lesson.steps.iter().filter_map(|step| step.frame.puzzle.as_ref());
    let buttons: Vec<_> = puzzles.flat_map(|puzzle| &puzzle.buttons).collect();
    let is_value =
        |id: &str| buttons.iter().flat_map(|it| &it.acts).any(|act| act.split(' ').skip(3).any(|word| word == id));
    for (id, _) in names.0.iter_mut().filter(|(id, _)| is_value(id) && buttons.iter().any(|it| it.id == *id)) {
        *id = button_key(id);
    }
    names.0.extend(pictures);
    names
}

/// The lesson's name for a stake, or else its ID.
pub fn stake_name(id: &str) -> String {
    own_name(&stake_key(id)).unwrap_or_else(|| id.to_owned())
}

/// The label of a puzzle's button, or else its ID.
pub fn button_name(id: &str) -> String {
    own_name(&button_key(id)).unwrap_or_else(|| name(id))
}

/// The label of the button, if a caption is about a press of one.
pub fn pressed_button(caption: &Text) -> Option<String> {
    match (caption.id.as_str(), &caption.args[..]) {
        ("picture-value", [(_, Arg::Data(id))]) => Some(button_name(id)),
        _ => None,
    }
}
