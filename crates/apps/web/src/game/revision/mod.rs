//! What learners take with them from a game: diagrams, the safety argument, costs, a challenge, and the sheet with all of it.

mod argument;
mod challenge;
mod costs;
mod diagram;
mod overlap;
mod picture;
mod sheet;
mod storyboard;

use std::rc::Rc;

use quorum_game::{
    Opening, Request, Screen,
    screen::{Saved, Task},
};
use quorum_kernel::Text;
use yew::{Callback, Html, Properties, component, html};

pub use self::sheet::RevisionSheet;
use self::{argument::Argument, challenge::Challenge, costs::Costs, overlap::Groups, picture::SavePicture};
use super::{BoardProgram, ending::sheet_href, takeaway::Takeaway, words::line};
use crate::{
    files::LessonFiles,
    platform::{use_task, use_translation},
    widgets::{Modal, when_loaded},
};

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
        Takeaway::Diagram => (t!("revision-attack"), html! { <Attack {files} {screen} /> }),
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

#[derive(Properties, PartialEq)]
struct AttackProps {
    files: LessonFiles,
    screen: Rc<Screen>,
}

/// The learner's win as a sequence diagram.
#[component]
fn Attack(AttackProps { files, screen }: &AttackProps) -> Html {
    use_translation();
    let (lesson, won) = (files.lesson.clone(), screen.clone());
    let traces = use_task((), async move {
        let program = BoardProgram::start(&lesson.scenario.protocol).await?;
        let game = lesson.game().ok_or_else(|| Text::new("problem-engine"))?;
        let saved = Saved { step: won.saved.step.clone(), order: won.saved.order, ..Saved::default() };
        program.screen(Request::Open(Box::new(Opening::new(game, saved)))).await?;
        program.traces(won.step, won.saved.moves.clone()).await.map(Rc::new)
    });
    let section = files.prose.section(&screen.saved.step);
    let rule =
        if let Task::Repair { rule, .. } | Task::Write { rule, .. } = &screen.task { Some(&**rule) } else { None };
    when_loaded(&traces, t!("engine-starting"), |traces| {
        let goal = section.map(|section| line(&section.goal)).unwrap_or_default();
        html! {
            <>
                <div class="keepsake">
                    <h3>{ for section.map(|section| &section.title) }</h3>
                    { diagram::attack(traces, &goal, rule) }
                    <p>{ for section.map(|section| line(&section.then)) }</p>
                </div>
                <p class="line">
                    if let Some(href) = sheet_href(files) { <a class="btn" {href} data-sheet="">{ t!("takeaway-sheet") }</a> }
                    <SavePicture name={format!("{}-{}", files.file_stem(), screen.saved.step)} />
                </p>
            </>
        }
    })
}
