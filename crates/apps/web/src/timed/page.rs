//! The page of a lesson with a clock: its run, its progress and its dialogs.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson::{SavedProgress, StepWork, Term, prose::Prose};
use quorum_scene::{Command, LessonSource, LessonView, TaskView};
use quorum_text::{ENGLISH, say};
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_memo, use_state_eq};

use crate::{
    files::{LessonFiles, Terms, Work, use_glossary},
    lesson::{confirm_lab_start_over, confirm_start_over, draft_banner, edition_banner, hand_in_dialog},
    platform::{Layout, Loaded, set_state, use_query, use_translation},
    timed::{
        lesson::{ChallengeDialog, Workshop, use_work_tracking},
        progress::{use_resumed, use_saved_progress, use_saving},
        review::use_review,
        run::{Dialog, Session, use_session},
        screen::LessonScreen,
    },
    widgets::{StorageRisk, Styled},
};

#[derive(Properties, PartialEq)]
pub struct TimedLessonProps {
    pub files: LessonFiles,
    pub run: Option<Rc<str>>,
    pub work: Work,
    /// The student's own seed.
    pub seed: Option<u64>,
}

#[component]
pub fn TimedLesson(props: &TimedLessonProps) -> Html {
    let language = use_translation().languages.spoken;
    let TimedLessonProps { files, work, seed, .. } = props;
    let query = use_query();
    let saved = use_saved_progress(files);
    let source =
        |saved: SavedProgress| LessonSource { saved, seed: *seed, ..LessonSource::new(&files.id, &files.bundle.json) };
    let opening = use_memo((*seed, files.bundle.json.clone(), props.run.clone()), |(_, _, run)| {
        let lesson = source(saved.0.clone());
        match run {
            Some(run) => Command::OpenRecording { json: run.to_string(), lesson: Some(lesson) },
            None => Command::OpenLesson(lesson),
        }
    });
    let (shared, review) = use_review(props.run.clone());
    let session = use_session(review.is_none().then_some(opening));
    let scene = session.scene();
    let text = use_terms(files, scene.is_some() || review.is_some() || session.state.problem.is_some());
    let lesson = scene.as_ref().and_then(|scene| scene.lesson.clone());
    crate::files::use_names(files, session.step_id());
    use_stored_attack(files, work, &session, lesson.as_ref());
    use_resumed(files, &saved.0, &session, lesson.is_some() && props.run.is_none());
    let counted = lesson.as_ref().filter(|_| !query.layout.is_for_show());
    let not_saved = use_saving(files, counted);
    let uncounted = use_work_tracking(work, &session, counted, files, *seed) && files.lesson.student_copy;
    let on_hint = {
        let (work, step) = (work.clone(), session.step_id().filter(|_| counted.is_some_and(|lesson| !lesson.done)));
        Callback::from(move |()| {
            step.iter().for_each(|step| work.add(step, StepWork { hint: true, ..StepWork::default() }))
        })
    };
    let is_draft = files.is_draft() && query.layout == Layout::Normal;
    // That reads the storage, which is too slow for every scene.
    let editions = use_memo((files.stored_name(), language.code.clone()), |_| edition_banner(files, &query));
    let banner = if is_draft { draft_banner(&session.opening(Some(Dialog::Check))) } else { (*editions).clone() };
    // Firefox asks the reader before it keeps the storage, so a casual visit doesn't request that.
    let is_assigned = Terms::of(&files.lesson, &query).is_assigned;
    let has_hand_in = is_assigned || seed.is_some();
    let has_work = has_hand_in || files.lesson.runs_programs() || query.layout.is_embedded();
    let href = files.route().href() + &files.query(None).within(&query).suffix();
    let banner =
        html! { <>{ banner }if has_work && query.layout != Layout::Preview { <StorageRisk lesson_href={href} /> }</> };
    let confirming = use_state_eq(|| false);
    // How often the lesson was started over.
    let turn = use_state_eq(|| 0_u32);
    let confirm = set_state(&confirming);
    let confirmation = if files.lesson.runs_programs() { confirm_lab_start_over } else { confirm_start_over };
    let start_over = {
        let (session, confirming, turn, work) = (session.clone(), confirming.clone(), turn.clone(), work.clone());
        let restart = Command::OpenLesson(source(SavedProgress::default()));
        Callback::from(move |()| {
            work.start_over(is_assigned);
            session.jump(restart.clone());
            confirming.set(false);
            turn.set(*turn + 1);
        })
    };
    let no_step = query.step.clone().filter(|id| !files.steps().contains(&id.as_str()));
    let no_step = no_step.map(|id| Text::new("lesson-no-step").with("step", id));
    let departure = scene.as_ref().and_then(|scene| scene.departure.clone());
    let notices = [&saved.1, &not_saved, &files.in_english, &files.fault, &no_step, &departure].into_iter().flatten();
    let notices = Vec::from_iter(notices.map(say).chain(uncounted.then(|| t!("hand-in-uncounted"))));
    let lang = files.in_english.as_ref().map(|_| ENGLISH);
    if let Some(review) = review {
        return review;
    }
    let workshop = lesson.as_ref().filter(|lesson| lesson.task == TaskView::Write).map(|lesson| {
        let running = scene.as_ref().and_then(|scene| scene.scenario.program.as_ref());
        let shared = shared.filter(|shared| running.is_some_and(|program| *program.code == **shared));
        let key = format!("{} {} {}", lesson.step, *turn, language.code);
        html! {
            <Styled file="workshop.css">
                <Workshop {key} files={files.clone()} step={lesson.step} session={session.clone()} work={work.clone()} {shared} seed={*seed} {is_assigned} />
            </Styled>
        }
    });
    let challenged = lesson.as_ref().filter(|_| session.state.dialog == Some(Dialog::Challenge));
    let challenged = challenged.and_then(|lesson| session.step_id().zip(lesson.steps.get(lesson.step as usize)?.best));
    html! {
        <>
            <LessonScreen session={session.clone()} files={files.clone()} prose={text.0.clone()} terms={text.1.clone()} {lang} {banner} {notices} {workshop}
                saved={saved.clone()} seed={*seed} is_shared={props.run.is_some()} {is_assigned} {has_hand_in} {on_hint} on_forget={confirm.reform(|()| true)} turn={*turn} />
            if let Some(lesson) = lesson.filter(|_| session.state.dialog == Some(Dialog::HandIn)) {
                { hand_in_dialog(files.clone(), work.clone(), lesson.steps, session.opening(None)) }
            }
            if let Some((step, moves)) = challenged { <ChallengeDialog files={files.clone()} {step} {moves} on_close={session.opening(None)} /> }
            if *confirming { { confirmation(&files.prose.title, &confirm.reform(|()| false), &start_over) } }
        </>
    }
}

/// Gives a `fix` step the run with which the learner solved the `break` step on an earlier visit.
#[yew::hook]
fn use_stored_attack(files: &LessonFiles, work: &Work, session: &Session, lesson: Option<&LessonView>) {
    let waiting = lesson.filter(|lesson| matches!(lesson.task, TaskView::Fix { is_own_attack: false, .. }));
    let attacked = waiting.and_then(|lesson| files.lesson.attack_of(lesson.step as usize));
    let (work, session) = (work.clone(), session.clone());
    use_effect_with(attacked.map(|index| files.lesson.steps[index].id().to_owned()), move |step| {
        if let Some(run) = step.as_ref().and_then(|step| work.get().steps.remove(step)?.run) {
            session.ask(Command::RestoreAttack(run.to_string()));
        }
    });
}

/// The lesson's text with glossary terms marked, and these terms. Nothing is marked until the glossary has loaded.
/// That only starts once the page `is_live`, so that the engine arrives sooner.
#[yew::hook]
fn use_terms(files: &LessonFiles, is_live: bool) -> Rc<(Rc<Prose>, Rc<[Term]>)> {
    let language = use_translation().languages.spoken;
    let glossary = use_glossary(is_live.then(|| if files.in_english.is_some() { ENGLISH } else { &language.code }));
    use_memo((files.id.clone(), files.prose.clone(), glossary), |(id, prose, glossary)| {
        let Loaded::Ready(loaded) = glossary else { return (prose.clone(), Rc::new([]) as Rc<[Term]>) };
        let mut marked = (**prose).clone();
        let terms = loaded.glossary.mark(id, &mut marked);
        (Rc::new(marked), terms.into())
    })
}
