//! The dialog in which a student hands in a lesson.

use quorum_gradebook::{rules_condition, step_worth};
use quorum_lesson::{HandIn, Receipt, StepWork, clean_name, plain_id, task_digest};
use quorum_scene::{StepMark, link::ADDRESS_SAFE};
use quorum_text::say;
use yew::{Callback, Html, Properties, SubmitEvent, component, html, use_state};

use super::name_form::{id_field, name_field};
use crate::{
    files::{LessonFiles, Work, answer_words},
    platform::{Loaded, Route, pack, use_task},
    widgets::{CopyField, Modal, draw_icon},
};

#[derive(Properties, PartialEq)]
pub struct HandInDialogProps {
    pub files: LessonFiles,
    pub work: Work,
    /// The progress in each step.
    pub marks: Vec<StepMark>,
    pub on_close: Callback<()>,
}

#[component]
pub fn HandInDialog(props: &HandInDialogProps) -> Html {
    crate::platform::use_translation();
    let HandInDialogProps { files, work, marks, on_close } = props;
    let typed = use_state(|| work.get().name);
    let student = use_state(|| work.get().student);
    let (now_ms, is_assigned) = (use_state(|| js_sys::Date::now() as u64), files.lesson.is_assigned());
    let receipt = is_assigned.then(|| Receipt::new(&files.lesson, &files.prose, *now_ms));
    let mut hand_in = HandIn { name: clean_name(&typed), student: clean_name(&student), receipt, ..work.get() };
    let steps = || files.lesson.steps.iter().zip(marks);
    let seed = files.lesson.has_student_seeds().then(|| hand_in.seed_in(&files.lesson));
    for (index, (step, mark)) in steps().enumerate() {
        let current = if step.is_replayed() {
            StepWork { task: task_digest(&files.bundle.json, index, seed), ..StepWork::default() }
        } else if matches!(step.ask, quorum_lesson::StepTask::Write { .. }) {
            StepWork::default()
        } else {
            StepWork { done: mark.done, right: mark.right, ..StepWork::default() }
        };
        hand_in.add(step.id(), current);
        work.code(files, step.id()).into_iter().for_each(|code| hand_in.add_code(step.id(), code));
    }
    let json = hand_in.write();
    let link = {
        let json = json.clone();
        use_task(json.clone(), async move { Ok(Route::Grades(Some(pack(&json).await?)).href()) })
    };
    let has_name = !hand_in.name.is_empty() && !(is_assigned && plain_id(&hand_in.student).is_empty());
    let (is_name_fixed, is_id_fixed) = (seed.is_some() && !is_assigned, seed.is_some() && is_assigned);
    let onsubmit = {
        let (work, name, student) = (work.clone(), hand_in.name.clone(), hand_in.student.clone());
        let file = format!("{}-{}.json", files.file_stem(), name.replace(|c: char| !c.is_alphanumeric(), "-"));
        move |event: SubmitEvent| {
            event.prevent_default();
            work.set_name(name.clone());
            work.set_student(student.clone());
            crate::platform::browser::save_text(&file, &json);
        }
    };
    html! {
        <Modal title={t!("hand-in")} on_close={on_close.clone()}>
            <div class="share">
                <p>{ if is_assigned { t!("hand-in-about-assignment") } else { t!("hand-in-about") } }</p>
                if work.is_unsaved() { <p class="lost-ink">{ t!("hand-in-unsaved") }</p> }
                <ul class="work">{ for steps().enumerate().map(|(index, (step, mark))| row(files, index, mark, hand_in.steps.get(step.id()))) }</ul>
                if let Some(condition) = rules_condition(&files.lesson) { <p>{ say(&condition) }</p> }
                <form class="name-form" {onsubmit}>
                    { name_field(&typed, is_name_fixed) }
                    { id_field(&student, if is_assigned { t!("hand-in-id") } else { t!("hand-in-student") }, is_id_fixed) }
                    <button class="btn primary" data-action="download-hand-in" disabled={!has_name}>{ draw_icon("download") }{ t!("hand-in-download") }</button>
                </form>
                if is_name_fixed { <p>{ t!("hand-in-name-fixed") }</p> }
                if is_id_fixed { <p>{ t!("hand-in-id-fixed") }</p> }
                <div class="hand-in-link">{ match link {
                    _ if !has_name => Html::default(),
                    Loaded::Loading => Html::default(),
                    Loaded::Ready(text) if text.len() <= ADDRESS_SAFE => html! { <CopyField name="hand-in-link" label={t!("hand-in-link")} {text} /> },
                    _ => html! { <p>{ t!("hand-in-no-link") }</p> },
                } }</div>
            </div>
        </Modal>
    }
}

fn row(files: &LessonFiles, index: usize, mark: &StepMark, work: Option<&StepWork>) -> Html {
    let step = &files.lesson.steps[index];
    let worth = files.lesson.is_assigned().then(|| say(&step_worth(&files.lesson, index)));
    let done = work.is_some_and(|work| work.done);
    let has_code = work.is_some_and(|work| work.code.is_some());
    let is_for_grader = step.level().is_some() || step.is_graded();
    let is_call = is_for_grader && work.is_some_and(|work| work.first_answer.is_some());
    let answer =
        work.filter(|_| step.level().is_some()).and_then(|it| answer_words(it, Some((&files.lesson, &files.prose))));
    let lacks_rule = files.lesson.is_assigned()
        && step.level().is_some_and(|level| level.repair.is_some())
        && work.is_some_and(|work| work.moves().is_some() && work.rule.is_none());
    let status = match (done, mark.right) {
        _ if let Some(answer) = answer => {
            if lacks_rule {
                t!("hand-in-no-rule", answer = answer)
            } else {
                answer
            }
        }
        _ if is_call => t!("hand-in-answered"),
        (true, _) if work.is_some_and(|work| work.later_code.is_some()) => t!("hand-in-code-changed"),
        (true, _) if has_code => t!("hand-in-code-solved"),
        (false, _) if has_code => t!("hand-in-code-open"),
        (_, Some(true)) => t!("hand-in-right"),
        (_, Some(false)) => t!("hand-in-wrong"),
        (true, _) if step.is_graded() => t!("hand-in-solved"),
        (true, _) => t!("hand-in-done"),
        (false, _) if mark.done => t!("hand-in-solve-again"),
        (false, _) => t!("hand-in-open"),
    };
    html! {
        <li data-work={mark.id.clone()} data-done={done.to_string()}>
            { draw_icon(if is_call || work.is_some_and(|work| work.rule.is_some()) { "question" } else if mark.right.unwrap_or(done) && !lacks_rule { "check" } else { "close" }) }
            <b>{ files.prose.section(step.id()).map_or(step.id(), |section| &section.title) }if let Some(worth) = worth { <small>{ worth }</small> }</b>
            <span>{ status }</span>
        </li>
    }
}
