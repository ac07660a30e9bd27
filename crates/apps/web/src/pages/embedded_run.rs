//! An embed of a run whose lesson came in a file or a link. It has that lesson's names and pictures, but not its text.

use std::rc::Rc;

use yew::{Html, Properties, component};

use super::sandboxes::sandbox_page;
use crate::{
    files::{LessonFiles, use_names},
    platform::use_translation,
};

#[derive(Properties, PartialEq)]
pub struct NamedRunProps {
    pub files: LessonFiles,
    pub run: Rc<str>,
    pub step: Option<String>,
}

#[component]
pub fn NamedRun(NamedRunProps { files, run, step }: &NamedRunProps) -> Html {
    use_translation();
    use_names(files, step.clone());
    sandbox_page("embed", None, Some(run.clone()))
}
