//! A lesson's page: it loads the files, and chooses between a game, a lesson with a clock and a handout.

use std::rc::Rc;

use quorum_kernel::Text;
use yew::{ContextProvider, Html, Properties, component, html, use_memo, use_state_eq};

use super::program::LessonView;
use crate::{
    files::{LessonFiles, Terms, assigned_query, use_lesson_files, use_work},
    game::{for_review, practice_href},
    lesson::{NameForm, draft_banner, edition_banner, lesson_failed, lesson_loading, notice},
    platform::{Layout, Loaded, Query, set_state, use_query, use_title, use_translation},
    teach::{check_dialog, teach_dialog, was_teach_asked_for},
};

#[derive(Properties, PartialEq)]
pub struct LessonPageProps {
    pub id: String,
    /// Its files, if the reader opened them from this device.
    #[prop_or_default]
    pub files: Option<LessonFiles>,
    /// The recording to open, if there is one.
    #[prop_or_default]
    pub run: Option<Rc<str>>,
    /// The ID of the step in which that run was recorded.
    #[prop_or_default]
    pub recorded_step: Option<String>,
}

/// The page of a lesson. It loads the lesson's files first, and then opens the run.
#[component]
pub fn LessonPage(props: &LessonPageProps) -> Html {
    let language = use_translation().languages.spoken;
    let files =
        use_memo((props.files.clone(), language), |(files, language)| Some(files.clone()?.in_language(language)));
    match &*files {
        Some(files) => html! { <OnItsTerms files={files.clone()} run={props.run.clone()} /> },
        None => {
            html! { <FetchedLesson id={props.id.clone()} run={props.run.clone()} recorded_step={props.recorded_step.clone()} /> }
        }
    }
}

#[component]
fn FetchedLesson(props: &LessonPageProps) -> Html {
    use_translation();
    let query = use_query();
    match use_lesson_files(&props.id, Query { step: props.recorded_step.clone().or(query.step), ..query }) {
        Loaded::Ready(files) => html! { <OnItsTerms {files} run={props.run.clone()} /> },
        Loaded::Loading => lesson_loading(),
        Loaded::Failed(why) => lesson_failed(&why),
    }
}

#[derive(Properties, PartialEq)]
pub struct LoadedLessonProps {
    pub files: LessonFiles,
    pub run: Option<Rc<str>>,
}

/// An assignment ignores most of its address.
#[component]
fn OnItsTerms(LoadedLessonProps { files, run }: &LoadedLessonProps) -> Html {
    use_translation();
    let query = use_query();
    let (context, run) = if files.lesson.is_assigned() { (assigned_query(&query), None) } else { (query, run.clone()) };
    html! { <ContextProvider<Query> {context}><LoadedLesson files={files.clone()} {run} /></ContextProvider<Query>> }
}

/// Shows a lesson in the layout that the address asks for.
#[component]
pub fn LoadedLesson(props: &LoadedLessonProps) -> Html {
    use_translation();
    let query = use_query();
    let review = use_memo((props.files.clone(), query.reviewed_step()), |(files, step)| {
        step.as_ref().and_then(|(step, seed)| for_review(files, step, *seed))
    });
    let (files, layout) = ((*review).clone().unwrap_or_else(|| props.files.clone()), query.layout);
    let work = use_work(&files);
    use_title(&files.prose.title);
    let is_practice = query.practice && files.lesson.has_practice();
    let (has_seeds, needs_id) = (files.lesson.has_student_seeds(), files.lesson.is_assigned());
    let student = ((has_seeds || needs_id) && !layout.is_for_show() && !is_practice).then(|| work.get());
    let is_printed = matches!(layout, Layout::Handout | Layout::AnswerKey);
    let seed = student.as_ref().filter(|_| has_seeds && !is_printed).map(|student| student.seed_in(&files.lesson));
    let Terms { has_hints, is_assigned, .. } = Terms::of(&files.lesson, &query);
    let prose = use_memo((files.lesson.clone(), files.prose.clone(), seed, has_hints), |(lesson, prose, seed, _)| {
        let mut own = lesson.prose_for(prose, *seed);
        for section in own.sections.iter_mut().filter(|_| !has_hints) {
            (section.hint, section.hints) = Default::default();
        }
        own
    });
    let files = LessonFiles { prose, ..files };
    let is_checking = use_state_eq(|| false);
    let check = set_state(&is_checking);
    let needs_name = student.as_ref().is_some_and(|it| it.name.is_empty() || needs_id && it.student.is_empty());
    let is_teaching = use_state_eq(|| needs_name && was_teach_asked_for());
    match layout {
        Layout::AnswerKey if files.lesson.student_copy => lesson_failed(&Text::new("print-no-key")),
        Layout::Handout | Layout::AnswerKey => {
            LessonView::Print { files, with_answers: layout == Layout::AnswerKey }.draw()
        }
        Layout::Sheet if files.lesson.revision.is_some() && !files.lesson.student_copy => {
            LessonView::Sheet { files, work }.draw()
        }
        Layout::Sheet => lesson_failed(&Text::new("takeaway-no-sheet")),
        _ if needs_name => {
            let teach = set_state(&is_teaching);
            let about = match () {
                () if needs_id && has_seeds => t!("name-about-id"),
                () if needs_id => t!("name-about-assignment"),
                () if files.is_draft() => t!("name-about-draft"),
                () if files.lesson.has_variations() || files.lesson.runs_programs() => t!("name-about-problems"),
                () => t!("name-about"),
            };
            let form = html! {
                <>
                    <NameForm lesson={files.id.clone()} {work} {needs_id} />
                    if files.lesson.has_practice() { <p><a class="btn" href={practice_href(&files.route())} data-practice="">{ t!("practice-first") }</a></p> }
                    if !is_assigned { <p><button class="btn" data-action="teach" onclick={teach.reform(|_| true)}>{ t!("teach") }</button></p> }
                    if *is_teaching && !*is_checking { { teach_dialog(Some(files.clone()), None, check.reform(|_| true), teach.reform(|()| false)) } }
                    if files.is_draft() { { draft_banner(&check.reform(|()| true)) } }
                    if *is_checking { { check_dialog(files.bundle.clone(), check.reform(|()| false)) } }
                </>
            };
            notice(files.prose.title.clone(), about, form)
        }
        _ if files.lesson.is_game() => {
            let banner = html! {
                <>
                    if files.is_draft() && layout == Layout::Normal { { draft_banner(&check.reform(|()| true)) } } else { { edition_banner(&files, &query) } }
                    if *is_checking { { check_dialog(files.bundle.clone(), check.reform(|()| false)) } }
                </>
            };
            LessonView::Game { files, work, banner, seed, is_practice }.draw()
        }
        _ => LessonView::Timed { files, run: props.run.clone(), work, seed }.draw(),
    }
}
