//! The dialog with one student's run or code in one step.

use quorum_lesson::StepWork;
use yew::{Callback, Html, Properties, component, html};

use crate::{
    files::{LessonFiles, answer_words},
    platform::{Route, pack, use_task, use_translation},
    widgets::{Modal, draw_code, when_loaded},
};

/// A student's work in the step with this index. The lesson has that student's variations.
#[derive(Clone, PartialEq)]
pub struct LevelWork {
    pub files: LessonFiles,
    pub step: usize,
    pub work: StepWork,
}

#[derive(Clone, PartialEq)]
pub struct ShownWork {
    /// The student and the step.
    pub title: String,
    pub level: LevelWork,
}

#[derive(Properties, PartialEq)]
pub struct WorkDialogProps {
    pub shown: ShownWork,
    /// Draws the work in a game.
    pub watch: Callback<LevelWork, Html>,
    pub on_close: Callback<()>,
}

#[component]
pub fn WorkDialog(props: &WorkDialogProps) -> Html {
    use_translation();
    let ShownWork { title, level } = props.shown.clone();
    let (LevelWork { files, work, .. }, is_game) = (&level, level.files.lesson.is_game());
    let (run, lesson) = (work.run.clone().filter(|_| !is_game), files.is_hosted().then(|| files.id.clone()));
    let link = use_task((), async move {
        let Some(run) = run else { return Ok(None) };
        Ok(Some(Route::shared(lesson.as_deref(), &pack(&run.to_string()).await?).href()))
    });
    // In this tab, coming back would grade everything again.
    let watch = |href: &String| html! { <p><a class="btn primary" data-action="watch-run" href={href.clone()} target="_blank">{ t!("grades-watch") }</a></p> };
    html! {
        <Modal {title} on_close={props.on_close.clone()}>
            <div class="share">
                if is_game { { props.watch.emit(level.clone()) } }
                { when_loaded(&link, t!("shared-loading"), |link| link.as_ref().map(watch).unwrap_or_default()) }
                if let Some(answer) = answer_words(work, Some((&files.lesson, &files.prose))).filter(|_| work.rule.is_some()) { <p>{ answer }</p> }
                if let Some(code) = &work.code { { draw_code(code) } }
                if let Some(code) = &work.later_code { <p>{ t!("grades-later-code") }</p>{ draw_code(code) } }
            </div>
        </Modal>
    }
}
