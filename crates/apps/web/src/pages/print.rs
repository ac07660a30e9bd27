//! A lesson on paper: a handout with all steps, or the same with the answers.

use quorum_kernel::Text;
use yew::{Html, Properties, component, html};

use crate::{
    files::LessonFiles,
    game,
    lesson::prose_blocks,
    platform::use_task,
    timed,
    widgets::{Header, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct PrintPageProps {
    pub files: LessonFiles,
    pub with_answers: bool,
}

#[derive(Clone)]
enum Played {
    Steps(Vec<timed::PlayedStep>),
    Game(Vec<game::PrintedStep>),
}

#[component]
pub fn PrintPage(props: &PrintPageProps) -> Html {
    crate::platform::use_translation();
    let PrintPageProps { files, with_answers } = props;
    let played = use_task(*with_answers, play_all(files.clone(), *with_answers));
    crate::files::use_names(files, None);
    let steps = when_loaded(&played, t!("lesson-loading"), |played| match played {
        Played::Steps(steps) => timed::handout(files, steps, *with_answers),
        Played::Game(steps) => game::handout(files, steps, *with_answers),
    });
    let onclick = |_| drop(gloo::utils::window().print());
    html! {
        <div class="paper-page">
            <Header />
            <main class="paper lesson">
                <p class="line">
                    <button class="btn primary" data-action="print" disabled={played.ready().is_none()} {onclick}>{ t!("print") }</button>
                    <a class="btn" href={files.route().href() + &files.query(None).suffix()}>{ t!("print-back") }</a>
                </p>
                <h1>{ if *with_answers { t!("print-key-title", title = files.prose.title.as_str()) } else { files.prose.title.clone() } }</h1>
                <div class="prose">{ prose_blocks(&files.prose.summary) }</div>
                { steps }
                if let Some((claim, argument)) = game::whole_argument(files, false).filter(|_| *with_answers) {
                    <section><h2>{ claim }</h2>{ argument }</section>
                }
                if let Some(end) = files.prose.end.as_ref().filter(|_| *with_answers) {
                    <section><h2>{ &end.title }</h2><div class="prose">{ prose_blocks(&end.body) }</div></section>
                }
            </main>
        </div>
    }
}

async fn play_all(files: LessonFiles, with_answers: bool) -> Result<Played, Text> {
    if files.lesson.is_game() {
        game::play_for_print(files, with_answers).await.map(Played::Game)
    } else {
        timed::play_for_print(files, with_answers).await.map(Played::Steps)
    }
}
