//! The progress on a lesson's page. It's loaded when the lesson opens, and saved after each change.

use std::rc::Rc;

use quorum_kernel::{CompactCollect, Text};
use quorum_lesson::SavedProgress;
use quorum_scene::{Command, LessonView};
use yew::{hook, use_effect_with, use_memo, use_mut_ref, use_state_eq};

use crate::{
    files::{LessonFiles, is_first_warning, load_progress, save_progress},
    platform::use_query,
    timed::run::Session,
};

/// The progress that was saved before the lesson was opened, and what was wrong with it. It's only read once, because
/// new progress must not reopen the lesson.
#[hook]
pub fn use_saved_progress(files: &LessonFiles) -> Rc<(SavedProgress, Option<Text>)> {
    let is_for_show = use_query().layout.is_for_show();
    // Another language must not reopen the lesson either.
    use_memo((files.id.clone(), files.bundle.json.clone()), |_| {
        match load_progress(&files.stored_name(), &files.steps()) {
            _ if is_for_show => (SavedProgress::default(), None),
            Ok(saved) => (saved, None),
            Err(why) => (SavedProgress::default(), Some(Text::new("progress-damaged").with("why", why))),
        }
    })
}

/// Opens the step that the address names, or else the one that was last open on this device.
/// A finished lesson starts from the beginning.
#[hook]
pub fn use_resumed(files: &LessonFiles, saved: &SavedProgress, session: &Session, opened: bool) {
    let linked = use_query().step.and_then(|id| files.steps().iter().position(|step| *step == id));
    let step = linked.or(saved.resume(&files.steps())).and_then(|step| u32::try_from(step).ok());
    let session = session.clone();
    use_effect_with(opened, move |opened| {
        if let Some(index) = step.filter(|step| *opened && *step > 0) {
            session.jump(Command::StartAt { index });
        }
    });
}

/// The progress in an open lesson.
fn progress_in(lesson: &LessonView) -> SavedProgress {
    SavedProgress {
        done: lesson.steps.iter().filter(|step| step.done).map(|step| step.id.clone()).collect(),
        first_answers: lesson.steps.iter().filter_map(|step| Some((step.id.clone(), step.right?))).compact_collect(),
        best: lesson.steps.iter().filter_map(|step| Some((step.id.clone(), step.best?))).compact_collect(),
        open: lesson.steps.get(lesson.step as usize).map(|step| step.id.clone()),
    }
}

/// Saves which steps are done, the fewest moves, the first answer to each question, and which step is open. If that fails, returns a
/// message, but only once.
#[hook]
pub fn use_saving(files: &LessonFiles, lesson: Option<&LessonView>) -> Option<Text> {
    let not_saved = use_state_eq(|| None);
    // The last progress that this tab has seen. Only what's new since then is written, so that progress deleted in
    // another tab stays deleted.
    let seen = use_mut_ref(|| None::<SavedProgress>);
    let (files, setter) = (files.clone(), not_saved.setter());
    use_effect_with(lesson.map(progress_in), move |now| {
        let Some(now) = now else { return };
        let Some(before) = seen.replace(Some(now.clone())) else { return };
        if save_progress(&files.stored_name(), &files.steps(), now.since(&before)).is_err() && is_first_warning() {
            setter.set(Some(Text::new("progress-not-kept")));
        }
    });
    (*not_saved).clone()
}
