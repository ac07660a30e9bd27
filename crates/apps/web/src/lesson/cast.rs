//! Gives a run outside of its lesson that lesson's names and pictures, but not its text.

use yew::{Html, Properties, component};

use super::lesson_loading;
use crate::{
    files::{use_lesson_files, use_names_of},
    platform::{Loaded, Query},
};

#[derive(Properties, PartialEq)]
pub struct WithCastProps {
    /// The lesson's ID.
    pub lesson: String,
    /// The run's step, and its edition if that's known.
    pub wanted: Query,
    pub children: Html,
}

/// If the lesson can't be loaded, the nodes have their IDs.
#[component]
pub fn WithCast(WithCastProps { lesson, wanted, children }: &WithCastProps) -> Html {
    crate::platform::use_translation();
    let files = use_lesson_files(lesson, wanted.clone());
    use_names_of(files.ready(), wanted.step.clone());
    if matches!(files, Loaded::Loading) { lesson_loading() } else { children.clone() }
}
