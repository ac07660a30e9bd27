//! A lesson's last page: what to remember, the medals, and where to go next.

use quorum_lesson::{Lesson, prose::Prose};
use quorum_scene::{LessonView, Scene};
use yew::{Callback, Html, NodeRef, html};

use super::puzzles::medal_list;
use crate::{
    lesson::{LessonsAfter, ProseRenderer},
    platform::Route,
    widgets::{ChapterLink, draw_icon},
};

pub struct Ending<'a> {
    pub scene: &'a Scene,
    pub lesson: &'a LessonView,
    pub source: &'a Lesson,
    pub prose: &'a Prose,
    /// Opens the step with this index.
    pub go_to: &'a Callback<u32>,
    /// The heading, which can take the focus.
    pub title: &'a NodeRef,
    pub is_assigned: bool,
    /// `None` unless there's work to hand in.
    pub on_hand_in: Option<&'a Callback<()>>,
    /// Returns to the last step. Only a lecture has it.
    pub on_back: Option<Callback<()>>,
    /// The learner's protocol, if the lesson has one.
    pub card: Option<Html>,
}

impl Ending<'_> {
    pub fn draw(self, renderer: &ProseRenderer) -> Html {
        let Self { scene, lesson, source, prose, go_to, title, is_assigned, on_hand_in, on_back, card } = self;
        let words = prose.end.as_ref();
        // Medals say more than a count of first answers, which would punish trying a wrong fix.
        let has_puzzles = source.steps.iter().any(|step| step.frame.puzzle.is_some());
        let answers = || lesson.steps.iter().filter_map(|step| step.right);
        let (right, all) = (answers().filter(|right| *right).count(), answers().count());
        let summary = words.map(|end| html! { <div class="prose">{ renderer.blocks(&end.body) }</div> });
        html! {
            <div class="ending" data-ending="">
                <p class="tag">{ draw_icon("check") }{ t!("task-finished", title = prose.title.clone()) }</p>
                <h1 ref={title} tabindex="-1">
                    { words.map_or_else(|| t!("task-what-next"), |end| end.title.clone()) }
                </h1>
                <>{ summary }{ card }</>
                if let (Some(incident), Some(end)) = (&source.incident, words) { { crate::lesson::draw_incident(incident, &end.incident, renderer) } }
                if has_puzzles { { medal_list(lesson, prose, go_to) } } else if all > 1 { <p class="first-answers">{ t!("task-score", right = right, all = all) }</p> }
                <nav class="next" aria-label={t!("task-what-next")}>
                    <LessonsAfter id={lesson.id.clone()} />
                    if scene.scenario.program.is_none() {
                        <ChapterLink protocol={scene.protocol.clone()} />
                    }
                    if scene.scenario.program.is_none() && !is_assigned {
                        <a href={Route::Sandbox(Some(scene.protocol.clone())).href()} data-sandbox="">{ t!("task-sandbox") }{ draw_icon("chevron-right") }</a>
                    }
                    <a href="#/">{ t!("task-lessons") }{ draw_icon("chevron-right") }</a>
                    if let Some(on_hand_in) = on_hand_in { <button onclick={on_hand_in.reform(|_| ())}>{ t!("hand-in-ending") }{ draw_icon("download") }</button> }
                    if let Some(on_back) = on_back { <button data-action="back" onclick={on_back.reform(|_| ())}>{ t!("screen-read-back") }{ draw_icon("chevron-left") }</button> }
                </nav>
            </div>
        }
    }
}
