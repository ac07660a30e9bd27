//! The open draft: its changes, undo, saving, and the work that the family's worker does for it.

use std::{
    cell::{Ref, RefCell},
    rc::Rc,
};

use gloo::events::EventListener;
use quorum_kernel::Text;
use quorum_lesson::{
    ToolRequest,
    author::{Answer, Predicate, Request, Work},
};
use quorum_protocol_list::IDS;
use serde_json::Value;
use wasm_bindgen_futures::spawn_local;
use yew::{UseForceUpdateHandle, hook, use_force_update, use_mut_ref};

use super::{draft::Draft, markdown::Spot, words::suggestions};
use crate::{
    files::{load_draft, save_draft},
    platform::{Task, fetch_text, use_listeners},
    teach::Tools,
};

/// How many changes can be undone.
const UNDO_MAX: usize = 100;

/// Fetches the predicates from which a protocol's goals are made.
pub async fn fetch_predicates(protocol: &str) -> Result<Vec<Predicate>, Text> {
    let Some(index) = IDS.iter().position(|id| *id == protocol) else { return Ok(Vec::new()) };
    let schema = fetch_text("lessons/lesson.schema.json").await?;
    Ok(Predicate::all(&schema.parse().unwrap_or_default(), index))
}

/// Asks the worker of the draft's family.
pub async fn ask(draft: &Draft, step: usize, predicates: &[Predicate], work: Work) -> Result<Answer, Text> {
    let request = Request { lesson: draft.json.clone(), step, predicates: predicates.to_vec(), work };
    Tools::of(draft.protocol()).ask(&ToolRequest::Author(Box::new(request))).await
}

/// Changes a draft, and keeps its text in line with its steps.
pub fn apply(draft: &mut Draft, predicates: &[Predicate], change: impl FnOnce(&mut Draft)) {
    let before = draft.clone();
    change(draft);
    if draft.json != before.json || draft.names() != before.names() {
        draft.follow(&suggestions(&before, predicates), &suggestions(draft, predicates));
    }
}

/// A draft, and its open step. `None` is the lesson as a whole.
type Version = (Rc<Draft>, Option<usize>);

pub struct State {
    now: Version,
    undone: Vec<Version>,
    done: Vec<Version>,
    /// The text that was changed last. Typing on in it is the same change.
    typed: Option<String>,
    /// The language of the text in the fields.
    pub language: String,
    /// The number of requests that the worker hasn't answered yet.
    pub waiting: u32,
    /// Why the last change didn't work.
    pub problem: Option<Text>,
    pub is_saved: bool,
}

#[derive(Clone)]
pub struct Editor {
    state: Rc<RefCell<State>>,
    pub predicates: Rc<Vec<Predicate>>,
    redraw: UseForceUpdateHandle,
}

/// Opens a draft. It follows changes in other tabs, so that neither overwrites the other's work.
#[hook]
pub fn use_editor(draft: Rc<Draft>, predicates: Rc<Vec<Predicate>>, step: usize, language: String) -> Editor {
    let (now, (undone, done, typed, waiting, problem)) = ((draft, Some(step)), Default::default());
    let state = || State { now, undone, done, typed, language, waiting, problem, is_saved: true };
    let editor = Editor { state: use_mut_ref(state), predicates, redraw: use_force_update() };
    let own = editor.clone();
    let follow = move |_: &web_sys::Event| {
        let stored = load_draft(own.draft().id()).filter(|it| own.state().is_saved && *it != own.draft().bundle());
        if let Some(draft) = stored.as_ref().and_then(Draft::open) {
            own.update(|state| state.done.push(std::mem::replace(&mut state.now, (Rc::new(draft), None))));
        }
    };
    use_listeners(Box::new(|| vec![EventListener::new(&gloo::utils::window(), "storage", follow)]));
    editor
}

/// It's boxed, because each of the forms' many closures would otherwise add a copy of the editor's code to the download.
type Change<'a> = Box<dyn FnOnce(&mut Draft) + 'a>;

impl Editor {
    pub fn state(&self) -> Ref<'_, State> {
        self.state.borrow()
    }

    pub fn draft(&self) -> Rc<Draft> {
        self.state().now.0.clone()
    }

    pub fn step(&self) -> Option<usize> {
        self.state().now.1.map(|step| step.min(self.draft().step_count().saturating_sub(1)))
    }

    pub fn text(&self, spot: &Spot) -> String {
        self.draft().text(&self.state().language).get(spot)
    }

    pub fn update(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.state.borrow_mut());
        self.redraw.force_update();
    }

    pub fn select(&self, step: Option<usize>) {
        self.update(|state| (state.now.1, state.problem) = (step, None));
    }

    /// Makes a change that can be undone.
    pub fn edit(&self, change: impl FnOnce(&mut Draft)) {
        self.type_into(None, change);
    }

    pub fn write(&self, spot: &Spot, text: &str) {
        let language = self.state().language.clone();
        self.type_into(Some(format!("{language} {spot:?}")), |draft| draft.write(&language, spot, text));
    }

    /// Like [`Editor::edit`], but changes to the same `field` in a row are undone together.
    pub fn type_into(&self, field: Option<String>, change: impl FnOnce(&mut Draft)) {
        self.record(field, Box::new(change));
    }

    fn record(&self, field: Option<String>, change: Change<'_>) {
        let before = self.state().now.clone();
        if self.amend(change) {
            self.update(|state| {
                if field.is_none() || field != state.typed {
                    state.done.push(before);
                    state.done.drain(..state.done.len().saturating_sub(UNDO_MAX));
                }
                (state.typed, state.problem) = (field, None);
                state.undone.clear();
            });
        }
    }

    /// Adds to the last change. Returns whether anything has changed.
    fn amend(&self, change: Change<'_>) -> bool {
        let mut draft = (*self.draft()).clone();
        apply(&mut draft, &self.predicates, change);
        let has_changed = draft != *self.draft();
        self.update(|state| state.now.0 = Rc::new(draft));
        self.save();
        has_changed
    }

    fn save(&self) {
        let is_saved = save_draft(self.draft().id(), &self.draft().bundle());
        self.update(|state| state.is_saved = is_saved);
    }

    /// Whether there's something to undo, and something to redo.
    pub fn can_go(&self) -> (bool, bool) {
        (!self.state().done.is_empty(), !self.state().undone.is_empty())
    }

    /// Undoes a change, or redoes one.
    pub fn go(&self, is_back: bool) {
        self.update(|State { now, done, undone, typed, problem, .. }| {
            let (from, to) = if is_back { (done, undone) } else { (undone, done) };
            to.extend(from.pop().map(|version| std::mem::replace(now, version)));
            (*typed, *problem) = (None, None);
        });
        self.save();
    }

    /// Changes a step, and then lets the worker work out what follows from that.
    pub fn edit_step(&self, step: usize, change: impl FnOnce(&mut Draft)) {
        self.edit(change);
        self.settle_later(step);
    }

    fn settle_later(&self, step: usize) {
        let editor = self.clone();
        self.spawn(Box::pin(async move { editor.settle(step, step).await }));
    }

    /// Lets the worker write a step again.
    pub fn rewrite(&self, step: usize, work: Work) {
        let editor = self.clone();
        self.spawn(Box::pin(async move {
            let Some(new) = editor.ask_for_step(step, work).await? else { return Ok(()) };
            editor.edit(|draft| draft.keeping_rules(|draft| draft.set(&format!("/steps/{step}"), new)));
            editor.settle(step + 1, step).await
        }));
    }

    /// Lets the worker make a step from the run of `source`, and opens it.
    pub fn add(&self, kind: &str, source: usize, index: usize) {
        let (editor, work) = (self.clone(), Work::Add(kind.to_owned()));
        self.spawn(Box::pin(async move {
            let Some(new) = editor.ask_for_step(source, work).await? else { return Ok(()) };
            editor.edit(|draft| drop(draft.insert(index, new)));
            editor.select(Some(index));
            Ok(())
        }));
    }

    /// Settles the steps from `first` on that use the run of `step`.
    async fn settle(&self, first: usize, step: usize) -> Result<(), Text> {
        let end = self.draft().end_of_run(step);
        for index in (first..end).filter(|it| *it == step || self.draft().kind(*it) == "fix") {
            let Some(new) = self.ask_for_step(index, Work::Settle).await? else { break };
            self.amend(Box::new(|draft| draft.set(&format!("/steps/{index}"), new)));
        }
        Ok(())
    }

    /// `None` if the steps have changed in the meantime.
    async fn ask_for_step(&self, step: usize, work: Work) -> Result<Option<Value>, Text> {
        let before = self.draft();
        match ask(&before, step, &self.predicates, work).await {
            _ if before.get("/steps") != self.draft().get("/steps") => Ok(None),
            Ok(Answer::Step(step)) => Ok(Some(step)),
            other => other.map(|_| None),
        }
    }

    fn spawn(&self, task: Task<Result<(), Text>>) {
        self.update(|state| (state.waiting, state.problem) = (state.waiting + 1, None));
        let editor = self.clone();
        spawn_local(async move {
            let problem = task.await.err();
            editor.update(|state| (state.waiting, state.problem) = (state.waiting - 1, problem));
        });
    }
}
