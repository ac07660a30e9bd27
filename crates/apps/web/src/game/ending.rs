//! A game's last page: what to remember, the medals, and where to go next.

use quorum_lesson::{SavedProgress, Step};
use yew::{Callback, Html, html};

use super::GameSession;
use crate::{
    files::LessonFiles,
    lesson::{LessonsAfter, ProseRenderer, draw_incident, prose_blocks},
    platform::{Query, Route},
    widgets::{ChapterLink, Medal, draw_icon, draw_medal},
};

/// The medal for a finished level. One that can't be won is gold if the learner has pointed at the right server at once.
/// One with a table also needs that to be written without guessing.
pub fn medal(step: &Step, progress: &SavedProgress) -> Option<Medal> {
    let level = step.level().filter(|_| progress.has(step.id()))?;
    let (par, is_right) = (level.par, progress.first_answers.get(step.id()) == Some(&true));
    Some(match (par, progress.best.get(step.id())) {
        (None, _) if is_right => Medal::Gold,
        _ if level.table().is_some() && !is_right => Medal::Solved,
        (_, Some(best)) => Medal::of(*best, par),
        _ => Medal::Solved,
    })
}

/// The address of a lesson's endless practice.
pub fn practice_href(lesson: &Route) -> String {
    lesson.href() + &Query { practice: true, ..Query::default() }.suffix()
}

pub fn ending(files: &LessonFiles, session: &GameSession, open: &Callback<usize>, on_hand_in: &Callback<()>) -> Html {
    let (LessonFiles { lesson, prose, .. }, GameSession { progress, terms, .. }) = (files, session);
    let row = |(index, step): (usize, &Step)| {
        let (medal, title) = (medal(step, progress)?, prose.section(step.id())?.title.clone());
        let onclick = open.reform(move |_| index);
        Some(html! { <li><button {onclick}>{ draw_medal(medal) }<b>{ title }</b></button></li> })
    };
    let (protocol, steps) = (lesson.scenario.protocol.clone(), files.steps());
    let other = lesson.practice.clone().filter(|_| !lesson.student_copy);
    let practice = other.map(Route::Lesson).or_else(|| lesson.has_practice().then(|| files.route()));
    html! {
        <div class="lesson"><div class="ending" data-ending="">
            if let Some(index) = steps.iter().position(|step| !progress.has(step)) {
                <p class="tag">
                    { t!("board-unfinished", done = progress.count(&steps), all = steps.len()) }
                    <button class="btn small" data-action="unfinished" onclick={open.reform(move |_| index)}>{ t!("board-to-unfinished", number = index + 1) }</button>
                </p>
            } else {
                <p class="tag">{ draw_icon("check") }{ t!("task-finished", title = prose.title.clone()) }</p>
            }
            <h1 tabindex="-1">{ prose.end.as_ref().map_or_else(|| t!("task-what-next"), |end| end.title.clone()) }</h1>
            <div class="prose">{ for prose.end.iter().map(|end| prose_blocks(&end.body)) }</div>
            { for lesson.incident.iter().zip(&prose.end).map(|(incident, end)| draw_incident(incident, &end.incident, &ProseRenderer::default())) }
            if !terms.is_graded { <ul class="medals">{ for lesson.steps.iter().enumerate().filter_map(row) }</ul> }
            <nav class="next" aria-label={t!("task-what-next")}>
                if terms.is_graded { <button data-hand-in="" onclick={on_hand_in.reform(|_| ())}>{ t!("hand-in-ending") }{ draw_icon("download") }</button> }
                <LessonsAfter id={files.id.clone()} />
                if let Some(route) = practice { <a href={practice_href(&route)} data-practice="">{ t!("practice-another") }{ draw_icon("chevron-right") }</a> }
                <ChapterLink protocol={protocol.clone()} />
                if !terms.is_assigned { <a href={Route::Board(protocol).href()} data-sandbox="">{ t!("task-sandbox") }{ draw_icon("chevron-right") }</a> }
                <a href="#/">{ t!("task-lessons") }{ draw_icon("chevron-right") }</a>
            </nav>
        </div></div>
    }
}
