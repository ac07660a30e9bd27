//! What has been opened, and how the last attempt ended.

use std::{cell::RefCell, rc::Rc};

use quorum_kernel::Text;
use quorum_lesson::Bundle;
use yew::{Callback, UseStateHandle};

use crate::{files::OpenedFiles, platform::browser::tab_storage};

thread_local! {
    /// Reading a file takes time. Its content is added to this state, which may have changed in the meantime.
    pub static LATEST: RefCell<OpenedFiles> = RefCell::new(kept_class().unwrap_or_default());
}

/// Where the tab keeps the hand-ins and the roster, so that the grades survive a reload.
const CLASS_KEY: &str = "quorum.class";

fn kept_class() -> Option<OpenedFiles> {
    let (hand_ins, roster) = serde_json::from_str(&tab_storage()?.get_item(CLASS_KEY).ok()??).ok()?;
    Some(OpenedFiles { hand_ins, roster, ..OpenedFiles::default() })
}

/// A class that's too large for the tab's storage has to be dropped on the page again.
pub fn keep_class() {
    let (OpenedFiles { hand_ins, roster, .. }, Some(storage)) = (latest(), tab_storage()) else { return };
    let _denied = storage.remove_item(CLASS_KEY);
    if !hand_ins.is_empty() || roster.is_some() {
        let _full = storage.set_item(CLASS_KEY, &serde_json::to_string(&(hand_ins, roster)).unwrap_or_default());
    }
}

pub fn latest() -> OpenedFiles {
    LATEST.with_borrow(OpenedFiles::clone)
}

/// Whether the last files could be opened.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// They're open. This is the path of the main file.
    Opened(String),
    /// A file's progress was added. This is the message for the learner.
    Imported(Text),
    /// They couldn't be opened, for this reason. If they're a lesson, it can still be checked.
    Refused(Text, Option<Rc<Bundle>>),
    /// The reader asked for all problems in a lesson that couldn't be opened.
    Checking(Rc<Bundle>),
    /// A lesson was dropped while grading. It could be from a student, so only this callback opens it.
    Unconfirmed(String, Callback<()>),
}

/// The state that opening files changes.
#[derive(Clone)]
pub struct Opening {
    pub opened: UseStateHandle<OpenedFiles>,
    pub outcome: UseStateHandle<Option<Outcome>>,
    /// Whether the page for grading is open.
    pub is_grading: bool,
}
