//! A link and a picture that challenge a friend. Both only show the level's start.

use std::rc::Rc;

use quorum_game::{Opening, Request, Screen, screen::Saved};
use quorum_kernel::Text;
use yew::{Html, Properties, component, html};

use super::picture::SavePicture;
use crate::{
    files::{LessonFiles, names_in},
    game::{BoardProgram, board::still, words::line},
    platform::{Query, use_task, use_translation},
    widgets::{CopyField, link_field, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct ChallengeProps {
    pub files: LessonFiles,
    pub screen: Rc<Screen>,
}

#[component]
pub fn Challenge(ChallengeProps { files, screen }: &ChallengeProps) -> Html {
    use_translation();
    let Saved { step, order, moves, is_helped, .. } = screen.saved.clone();
    // A score would say that the level can be won, so an impossible one has none. Neither has a win with the gremlin's moves.
    let beat = u8::try_from(moves.len()).ok().filter(|_| screen.par.is_some() && !is_helped);
    let query = Query { beat, position: order, practice: order.is_some(), ..files.query(Some(step.clone())) };
    let (own, saved) = (files.clone(), Saved { step, order, ..Saved::default() });
    let loaded = use_task((), async move {
        let game = own.lesson.game().ok_or_else(|| Text::new("problem-engine"))?;
        let program = BoardProgram::start(&own.lesson.scenario.protocol).await?;
        let start = program.screen(Request::Open(Box::new(Opening::new(game, saved)))).await?;
        Ok((start, own.public_route().await?.href() + &query.suffix()))
    });
    let dare = beat.map_or_else(|| t!("revision-dare-plain"), |count| t!("revision-dare", count = u32::from(count)));
    when_loaded(&loaded, t!("engine-starting"), |(start, link)| {
        html! {
            <>
                if files.is_hosted() {
                    <CopyField name="challenge-link" label={t!("revision-message")} text={format!("{dare} {link}")} />
                } else {
                    { link_field("challenge-link", t!("challenge-link"), link.clone()) }
                }
                <p class="line"><SavePicture name={format!("{}-challenge", files.file_stem())} /></p>
                <div class="keepsake dare">
                    <h3>{ &dare }</h3>
                    <p>{ for files.prose.section(&screen.saved.step).map(|section| line(&section.goal)) }</p>
                    <div class="game">{ still(start, names_in(files, &screen.saved.step)) }</div>
                    <small>{ t!("brand") }{ " · " }{ if files.is_hosted() { link } else { &files.prose.title } }</small>
                </div>
            </>
        }
    })
}
