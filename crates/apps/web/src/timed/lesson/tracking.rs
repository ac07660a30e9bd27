//! Keeps a learner's answers and runs, so that they can hand them in.

use quorum_lesson::{StepWork, task_digest};
use quorum_scene::{FixStatus, LessonView, TaskView};
use yew::{hook, use_effect_with, use_state_eq};

use crate::{
    files::{LessonFiles, Work},
    timed::run::Session,
};

/// Adds answers when they're graded, and runs when they reach their goal or pause. Returns true if the open step
/// was just finished with a run that won't count.
#[hook]
pub fn use_work_tracking(
    work: &Work,
    session: &Session,
    lesson: Option<&LessonView>,
    files: &LessonFiles,
    seed: Option<u64>,
) -> bool {
    let uncounted = use_state_eq(|| false);
    let has_run =
        |lesson: &&LessonView| files.lesson.steps.get(lesson.step as usize).is_some_and(|step| step.is_replayed());
    let paused_at = session.scene().filter(|_| !session.state.playing).map(|scene| scene.clock.event);
    let run =
        lesson.filter(|lesson| lesson.tried).filter(has_run).map(|lesson| (lesson.step, lesson.settled, paused_at));
    let (work, session, bundle, setter) = (work.clone(), session.clone(), files.bundle.clone(), uncounted.setter());
    use_effect_with((session.step_id(), lesson.and_then(answer), run), move |(step, answer, run)| {
        let Some(step) = step.clone() else { return };
        if let Some(answer) = answer {
            work.add(&step, answer.clone());
        }
        let Some((index, settled, _)) = *run else { return setter.set(false) };
        session.attempt(move |attempt| {
            if let Some(attempt) = attempt.filter(|attempt| attempt.step == step) {
                let task = task_digest(&bundle.json, index as usize, seed);
                work.add(&step, StepWork { task, ..(&attempt).into() });
            }
            setter.set(settled && !work.get().steps.get(&step).is_some_and(|work| work.done));
        });
    });
    *uncounted
}

/// The graded answer in the open step.
fn answer(lesson: &LessonView) -> Option<StepWork> {
    let (chosen, right) = match &lesson.task {
        TaskView::Predict { chosen, verdict, .. } => (chosen, verdict.as_ref()?.right),
        TaskView::Quiz { chosen, right, .. } => (chosen, (*right)?),
        TaskView::Turn { chosen, is_secret: true, .. } => {
            return Some(StepWork { first_answer: Some(chosen.clone()?), ..StepWork::default() });
        }
        TaskView::Turn { turn, chosen, .. } => (chosen, turn.answer(chosen.as_ref()?)?.is_right),
        TaskView::Fix { chosen: Some((_, FixStatus::Replaying | FixStatus::Searching)), .. } => return None,
        TaskView::Fix { chosen: Some((id, status)), .. } => {
            (&Some(id.clone()), matches!(status, FixStatus::Holds { .. }))
        }
        _ => return None,
    };
    // The progress can know of an earlier answer, but not its ID.
    let first = lesson.steps.get(lesson.step as usize)?.right;
    let first_answer = chosen.clone().filter(|_| first == Some(right));
    Some(StepWork { first_answer, right: first, ..StepWork::default() })
}
