//! Collects what a student hands in: first answers, hints and runs.

use std::{cell::RefCell, rc::Rc};

use quorum_lesson::{HandIn, StepWork};
use yew::{Callback, hook, use_force_update, use_mut_ref};

use super::{
    LessonFiles,
    progress::{forget_progress, load_work, save_work, stored_name},
};
use crate::platform::browser::stored;

/// Longer code can't be tested, and could make a hand-in too large.
const CODE_BYTES_MAX: usize = 64 << 10;

/// A student's work in one lesson. It's always read from the browser's storage, so that all tabs add to it.
#[derive(Clone, PartialEq)]
pub struct Work {
    lesson: String,
    edition: usize,
    /// The work, if it couldn't be stored. It can still be handed in until the student leaves the lesson.
    unsaved: Rc<RefCell<Option<HandIn>>>,
    /// The code in each step's editor, if it couldn't be stored.
    unsaved_code: Rc<RefCell<Vec<(String, String)>>>,
    on_change: Callback<()>,
}

impl Work {
    pub fn get(&self) -> HandIn {
        self.unsaved.borrow().clone().unwrap_or_else(|| load_work(&self.lesson, self.edition))
    }

    pub fn is_unsaved(&self) -> bool {
        self.unsaved.borrow().is_some()
    }

    pub fn add(&self, step: &str, new: StepWork) {
        let mut work = self.get();
        work.add(step, new);
        self.set(work);
    }

    pub fn set_name(&self, name: String) {
        self.set(HandIn { name, ..self.get() });
    }

    pub fn set_student(&self, student: String) {
        self.set(HandIn { student, ..self.get() });
    }

    /// Remembers code that the editor couldn't store, or forgets it.
    pub fn set_unsaved_code(&self, step: &str, code: Option<String>) {
        let mut all = self.unsaved_code.borrow_mut();
        all.retain(|(other, _)| other != step);
        all.extend(code.map(|code| (step.to_owned(), code)));
    }

    /// The code in a step's editor, if the student has written any. The key is that of `www/workshop/workshop.js`.
    pub fn code(&self, files: &LessonFiles, step: &str) -> Option<String> {
        let unsaved = self.unsaved_code.borrow().iter().find(|(other, _)| other == step).map(|(_, code)| code.clone());
        let key = format!("quorum.{}.{}.{step}", if files.is_hosted() { "code" } else { "other-code" }, self.lesson);
        unsaved.or_else(|| stored(&key)).filter(|code| code.len() <= CODE_BYTES_MAX)
    }

    /// Deletes the lesson's progress and work. An assignment keeps the record of the help that the student has had.
    pub fn start_over(&self, is_assigned: bool) {
        let helped = self.get().steps.into_iter().filter(|(_, work)| is_assigned && (work.hint || work.solution));
        forget_progress(&stored_name(&self.lesson, self.edition));
        self.unsaved.take();
        helped.for_each(|(step, StepWork { hint, solution, .. })| {
            self.add(&step, StepWork { hint, solution, ..StepWork::default() });
        });
        self.on_change.emit(());
    }

    fn set(&self, work: HandIn) {
        self.unsaved.replace(save_work(&work).is_err().then_some(work));
        self.on_change.emit(());
    }
}

/// The work in a lesson. Each change redraws the component.
#[hook]
pub fn use_work(files: &LessonFiles) -> Work {
    let redraw = use_force_update();
    let on_change = Callback::from(move |()| redraw.force_update());
    let (unsaved, unsaved_code) = (use_mut_ref(|| None), use_mut_ref(Vec::new));
    Work { lesson: files.id.clone(), edition: files.lesson.edition(), unsaved, unsaved_code, on_change }
}
