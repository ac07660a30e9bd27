//! The first level of the first lesson, which visitors can play right on the start page.

use quorum_text::say;
use yew::{Callback, Html, Properties, component, html, use_effect_with};

use crate::{
    files::{LessonFiles, Terms, use_lesson_files, use_names, use_work},
    game::{GameView, Storing, use_game},
    platform::{Loaded, Query},
    widgets::Styled,
};

#[derive(Properties, PartialEq)]
pub struct FirstPuzzleProps {
    /// The lesson's ID.
    pub lesson: String,
    /// Called when the puzzle is solved, which changes the progress.
    pub on_change: Callback<()>,
}

/// Empty if the lesson doesn't start with a level, which can happen on an instructor's site.
#[component]
pub fn FirstPuzzle(props: &FirstPuzzleProps) -> Html {
    crate::platform::use_translation();
    match use_lesson_files(&props.lesson, Query { edition: Some(u8::MAX), ..Query::default() }) {
        Loaded::Loading => waiting(t!("engine-starting")),
        Loaded::Failed(why) => waiting(say(&why)),
        Loaded::Ready(files) if files.lesson.steps[0].level().is_none() => Html::default(),
        Loaded::Ready(files) => html! { <OpenPuzzle {files} on_change={props.on_change.clone()} /> },
    }
}

/// The puzzle's place, with a word on why it's empty.
pub fn waiting(status: String) -> Html {
    html! { <div class="live waiting"><p role="status">{ status }</p></div> }
}

#[derive(Properties, PartialEq)]
struct OpenPuzzleProps {
    files: LessonFiles,
    on_change: Callback<()>,
}

#[component]
fn OpenPuzzle(OpenPuzzleProps { files, on_change }: &OpenPuzzleProps) -> Html {
    crate::platform::use_translation();
    let (steps, work, terms) = (files.steps(), use_work(files), Terms::of(&files.lesson, &Query::default()));
    let session = use_game(files, &work, Some(steps[0].to_owned()), Storing::Wins, terms, 0);
    use_names(files, Some(steps[0].to_owned()));
    let on_change = on_change.clone();
    use_effect_with(session.progress.clone(), move |_| on_change.emit(()));
    let next = files.route().href() + &files.query(steps.get(1).map(|step| (*step).to_owned())).suffix();
    let on_next = Callback::from(move |()| crate::platform::site::navigate(&next));
    let content = match (&session.problem, session.screen.clone()) {
        (Some(problem), _) => waiting(say(problem)),
        (None, None) => waiting(t!("engine-starting")),
        (None, Some(screen)) => html! {
            <section class="live game" aria-label={files.prose.title.clone()}>
                <GameView files={files.clone()} {session} {screen} {on_next} is_teaser=true />
            </section>
        },
    };
    html! { <Styled file="play.css" placeholder={waiting(t!("engine-starting"))}>{ content }</Styled> }
}
