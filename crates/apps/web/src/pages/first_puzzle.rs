//! The first step of the first lesson, which visitors can play right on the start page.

use quorum_scene_core::{Command, LessonSource, i18n::say};
use yew::{Callback, ContextProvider, Html, Properties, component, html, use_effect_with, use_memo};

use super::{
    progress::{use_saved_progress, use_saving},
    screen::{StepView, use_cards},
};
use crate::{
    files::{LessonFiles, use_lesson_files, use_names, use_work},
    lesson::use_work_tracking,
    platform::{Loaded, query::Query},
    run::{playback::Frames, state::AppAction, use_session},
    t,
    widgets::toast,
};

#[derive(Properties, PartialEq)]
pub struct FirstPuzzleProps {
    /// The lesson's ID.
    pub lesson: String,
    /// Called when the puzzle is solved, which changes the progress.
    pub on_change: Callback<()>,
}

/// Empty if the lesson doesn't start with a puzzle, which can happen on an instructor's site.
#[component]
pub fn FirstPuzzle(props: &FirstPuzzleProps) -> Html {
    crate::platform::use_translation();
    match use_lesson_files(&props.lesson, Query { edition: Some(u8::MAX), ..Query::default() }) {
        Loaded::Loading => waiting(t!("engine-starting")),
        Loaded::Failed(why) => waiting(say(&why)),
        Loaded::Ready(files) if files.lesson.steps[0].frame.puzzle.is_none() || files.lesson.has_student_seeds() => {
            Html::default()
        }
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
    let saved = use_saved_progress(files);
    let opening = use_memo((), |()| {
        Command::OpenLesson(LessonSource { saved: saved.0.clone(), ..LessonSource::new(&files.id, &files.bundle.json) })
    });
    let (session, steps) = (use_session(Some(opening)), files.steps());
    use_names(files, Some(steps[0].to_owned()));
    use_cards(&session);
    let scene = session.scene();
    let lesson = scene.as_ref().and_then(|scene| scene.lesson.as_ref());
    use_saving(files, lesson);
    // Only a win is kept, so that a look at the puzzle doesn't count as work in the lesson.
    let work = use_work(files);
    use_work_tracking(&work, &session, lesson.filter(|lesson| lesson.settled), files, None);
    let on_change = on_change.clone();
    use_effect_with(lesson.is_some_and(|lesson| lesson.settled), move |settled| {
        settled.then(|| on_change.emit(())).unwrap_or(())
    });
    let (Some(scene), Some(section)) = (&scene, files.prose.section(steps[0])) else {
        return waiting(
            session.state.problem.as_ref().map_or_else(|| t!("engine-starting"), |problem| say(&problem.text)),
        );
    };
    let next = files.route().href() + &files.query(steps.get(1).map(|step| (*step).to_owned())).suffix();
    let on_leave = move |()| crate::platform::site::navigate(&next);
    let dispatch = session.state.dispatcher();
    html! {
        <ContextProvider<Frames> context={session.frames.clone()}>
            <section class="live" data-playing={session.state.playing.to_string()} aria-label={section.title.clone()}>
                <StepView session={session.clone()} scene={scene.clone()} source={files.lesson.clone()} prose={files.prose.clone()} {on_leave} is_teaser=true />
                { toast(session.state.problem.as_ref(), &Callback::from(move |()| dispatch.dispatch(AppAction::Dismiss))) }
            </section>
        </ContextProvider<Frames>>
    }
}
