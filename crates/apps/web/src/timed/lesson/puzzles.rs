//! What a lesson with puzzles adds: the challenge link, and the medals at the end.

use quorum_lesson::prose::Prose;
use quorum_scene::LessonView;
use yew::{Callback, Html, Properties, component, html};

use crate::{
    files::LessonFiles,
    platform::{Query, use_task},
    widgets::{Medal, Modal, draw_medal, link_field, when_loaded},
};

/// The medal of each puzzle that the learner has solved. A click opens it again.
pub fn medal_list(lesson: &LessonView, prose: &Prose, go_to: &Callback<u32>) -> Html {
    let rows = (0_u32..).zip(&lesson.steps).filter_map(|(index, step)| {
        let (best, title) = (step.best?, prose.section(&step.id)?.title.clone());
        let score = match step.par {
            Some(par) if par < best => t!("medal-moves-par", n = best, par = par),
            _ => t!("medal-moves", n = best),
        };
        Some(html! {
            <li><button onclick={go_to.reform(move |_| index)}>{ draw_medal(Medal::of(best, step.par)) }<b>{ title }</b><span>{ score }</span></button></li>
        })
    });
    let rows: Vec<Html> = rows.collect();
    html! { if !rows.is_empty() { <ul class="medals">{ for rows }</ul> } }
}

#[derive(Properties, PartialEq)]
pub struct ChallengeDialogProps {
    pub files: LessonFiles,
    /// The ID of the puzzle's step.
    pub step: String,
    /// The learner's fewest moves.
    pub moves: u32,
    pub on_close: Callback<()>,
}

/// Offers a link that has the puzzle and the score, but not the run.
#[component]
pub fn ChallengeDialog(props: &ChallengeDialogProps) -> Html {
    crate::platform::use_translation();
    let files = props.files.clone();
    let query = Query { beat: u8::try_from(props.moves).ok(), ..files.query(Some(props.step.clone())) };
    let step = files.lesson.steps.iter().find(|step| step.id() == props.step);
    let varies = step.is_some_and(|step| step.frame.any_seed || step.has_variations());
    let link = use_task((), async move { Ok(files.public_route().await?.href() + &query.suffix()) });
    html! {
        <Modal title={t!("challenge")} on_close={props.on_close.clone()}>
            <div class="share">
                <p>{ if varies { t!("challenge-about-variation", n = props.moves) } else { t!("challenge-about", n = props.moves) } }</p>
                { when_loaded(&link, t!("share-saving"), |link| link_field("challenge-link", t!("challenge-link"), link.clone())) }
            </div>
        </Modal>
    }
}
