//! What learners take with them from a game: the safety argument, costs, a challenge, and the sheet with all of it.

mod argument;
mod challenge;
mod costs;
mod overlap;
mod picture;
mod sheet;

use std::rc::Rc;

use quorum_game::Screen;
use yew::{Callback, Html, Properties, component, html};

pub use self::sheet::RevisionSheet;
use self::{argument::Argument, challenge::Challenge, costs::Costs, overlap::Groups};
use super::takeaway::Takeaway;
use crate::{files::LessonFiles, platform::use_translation, widgets::Modal};

#[derive(Properties, PartialEq)]
pub struct TakeawayDialogProps {
    pub takeaway: Takeaway,
    pub files: LessonFiles,
    /// The level that the learner has finished.
    pub screen: Rc<Screen>,
    pub on_close: Callback<()>,
}

#[component]
pub fn TakeawayDialog(props: &TakeawayDialogProps) -> Html {
    use_translation();
    let (files, screen, step) = (props.files.clone(), props.screen.clone(), props.screen.saved.step.clone());
    let (title, content) = match props.takeaway {
        Takeaway::Costs => (t!("revision-costs"), html! { <Costs {files} level={step} /> }),
        Takeaway::Challenge => (t!("challenge"), html! { <Challenge {files} {screen} /> }),
        Takeaway::Safety => {
            let overlap = files.lesson.revision.iter().flat_map(|it| &it.overlaps).find(|it| it.level == step).cloned();
            let content = html! {
                <>
                    if let Some(overlap) = overlap { <Groups files={files.clone()} {overlap} /> }
                    if files.lesson.argues_at(screen.step) { <Argument {files} on_leave={props.on_close.clone()} /> }
                </>
            };
            (t!("revision-safety"), content)
        }
    };
    html! { <Modal {title} on_close={props.on_close.clone()}><div class="revision">{ content }</div></Modal> }
}
