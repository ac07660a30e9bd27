//! A student's work in a level, for the instructor: their own position, their rules, and their moves one by one.

use std::rc::Rc;

use quorum_game::{
    Opening, Press, Request, Screen,
    screen::{Replay, Saved, Task},
};
use quorum_kernel::Text;
use yew::{Callback, Html, Properties, component, html, use_state_eq};

use super::{
    BoardProgram,
    board::Board,
    rules::rule_list,
    words::{Words, line},
};
use crate::{
    files::use_names,
    platform::{use_task, use_translation},
    teach::grades::LevelWork,
    widgets::{Styled, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct WatchProps {
    pub level: LevelWork,
}

#[component]
pub fn Watch(WatchProps { level }: &WatchProps) -> Html {
    use_translation();
    let LevelWork { files, step, work } = level;
    use_names(files, Some(files.lesson.steps[*step].id().to_owned()));
    let (screens, at) = (use_task((), play(level.clone())), use_state_eq(|| 0));
    let setter = at.setter();
    let press = Callback::from(move |press| {
        if let Press::Seek(to) = press {
            setter.set(to);
        }
    });
    when_loaded(&screens, t!("engine-starting"), |screens| {
        let screen = &screens[(*at).min(screens.len() - 1)];
        let words = Words { lesson: &files.lesson, prose: &files.prose, screen, seed: 0, is_graded: true };
        let call =
            work.first_answer.as_ref().map(|id| html! { <>{ t!("grades-called") }{ " " }{ words.reason(id) }</> });
        html! {
            <Styled file="play.css">
                <div class="game watched"><div class="game-view asking">
                    <div class="talk"><div><h3 class="aim">{ for words.section().map(|it| line(&it.goal)) }</h3><p>{ for call }</p></div></div>
                    <Board screen={screen.clone()} {press} />
                    <aside aria-label={t!("board-rules")} tabindex="0">{ rule_list(words) }</aside>
                </div></div>
            </Styled>
        }
    })
}

/// The screen before the first move, and after each one that's possible.
async fn play(LevelWork { files, step, work }: LevelWork) -> Result<Vec<Rc<Screen>>, Text> {
    let program = BoardProgram::start(&files.lesson.scenario.protocol).await?;
    let game = files.lesson.game().ok_or_else(|| Text::new("problem-engine"))?;
    let saved = Saved { step: files.lesson.steps[step].id().to_owned(), ..Saved::default() };
    // As in graded work, no letter arrives unless the student has delivered it.
    let opening = Opening { is_graded: true, ..Opening::new(game, saved) };
    let mut screens = vec![program.screen(Request::Open(Box::new(opening))).await?];
    for label in work.moves().unwrap_or_default() {
        let next = program.screen(Request::Press(Press::Move(label))).await?;
        if next.saved.moves.len() < screens.len() {
            break;
        }
        screens.push(next);
    }
    let of = screens.len() - 1;
    let shown = |(at, mut screen): (usize, Screen)| {
        screen.frames.iter_mut().for_each(|frame| frame.moves.clear());
        let task = Task::Play { miss: None, is_over: false, advice: None };
        Rc::new(Screen { task, replay: (of > 0).then_some(Replay { at, of }), ..screen })
    };
    Ok(screens.into_iter().enumerate().map(shown).collect())
}
