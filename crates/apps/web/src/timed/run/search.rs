//! A search that the page runs: its job, its progress and its result.

use std::{cell::RefCell, collections::BTreeMap, rc::Rc};

use quorum_kernel::Text;
use quorum_scene::search_job::{SearchJob, SearchProgress, SearchReply, SearchRequest, SearchResult};
use wasm_bindgen::JsValue;
use yew::{Reducible, UseReducerHandle, hook, use_effect_with, use_memo, use_reducer};

use crate::platform::{Worker, engine};

/// The state of the page's search.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum SearchState {
    /// No search.
    #[default]
    None,
    Running {
        job: Rc<SearchJob>,
        /// `None` while the worker loads.
        progress: Option<SearchProgress>,
        /// How long the worker has searched, in milliseconds.
        spent_ms: u32,
        paused: bool,
    },
    Ended {
        job: Rc<SearchJob>,
        /// How far the search got.
        progress: SearchProgress,
        /// How long it took, in milliseconds.
        spent_ms: u32,
        end: Rc<SearchResult>,
    },
    /// The search couldn't run, for this reason.
    Failed(Text),
}

/// An action on [`SearchState`].
pub enum SearchAction {
    /// A search starts.
    Begin(Rc<SearchJob>),
    /// Pauses or resumes the search.
    Pause(bool),
    /// The worker sent a message.
    Reply(SearchReply),
    /// Ends the search, or closes its result.
    Close,
}

impl Reducible for SearchState {
    type Action = SearchAction;

    fn reduce(self: Rc<Self>, change: SearchAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match (change, &mut next) {
            (SearchAction::Begin(job), _) => next = Self::Running { job, progress: None, spent_ms: 0, paused: false },
            (SearchAction::Close, _) => next = Self::None,
            (SearchAction::Pause(wanted), Self::Running { paused, .. }) => *paused = wanted,
            (SearchAction::Reply(reply), Self::Running { job, progress, spent_ms, .. }) => match reply {
                SearchReply::Progress(latest, ms) => (*progress, *spent_ms) = (Some(latest), ms),
                SearchReply::Ended(progress, spent_ms, end) => {
                    next = Self::Ended { job: job.clone(), progress, spent_ms, end: Rc::new(end) }
                }
                SearchReply::Refused(why) => next = Self::Failed(why),
                SearchReply::Ready => return self,
            },
            _ => return self,
        }
        Rc::new(next)
    }
}

/// What the reader has asked in “Can this happen?”. The dialog opens with it again, and the answer repeats it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    pub protocol: String,
    pub parts: Vec<QuestionPart>,
    /// One sentence for each part.
    pub words: Vec<String>,
}

/// One predicate with what the reader has entered for it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct QuestionPart {
    /// Its index among the protocol's predicates.
    pub predicate: usize,
    pub is_negated: bool,
    /// Whether it's about the second of two moments.
    pub is_later: bool,
    /// By the argument's name. A predicate without named arguments has its value under the empty name.
    pub values: BTreeMap<String, String>,
}

/// What the page knows about the latest search, apart from its state.
#[derive(Default)]
pub struct SearchNotes {
    pub question: Question,
    /// Whether the search answers that question.
    pub has_goal: bool,
    /// What the search covers, as paragraphs. The worker sends it before its first reply.
    pub scope: Vec<Vec<Text>>,
}

enum FromWorker {
    Reply(SearchReply),
    Scope(Vec<Vec<Text>>),
}

/// A search and its worker. Cheap to clone.
#[derive(Clone)]
pub struct SearchHandle {
    /// The progress or the result.
    pub state: UseReducerHandle<SearchState>,
    pub notes: Rc<RefCell<SearchNotes>>,
    worker: Rc<RefCell<Option<Worker>>>,
}

impl PartialEq for SearchHandle {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
    }
}

impl SearchHandle {
    /// Starts a search. If another one is running, it ends.
    pub fn begin(&self, job: SearchJob) {
        let job = Rc::new(job);
        self.notes.borrow_mut().has_goal = job.goal().is_some();
        let dispatch = self.state.dispatcher();
        dispatch.dispatch(SearchAction::Begin(job.clone()));
        let script = engine::script(&job.start.scenario.protocol);
        let fail = move || dispatch.dispatch(SearchAction::Reply(SearchReply::Refused(Text::new("search-no-worker"))));
        let failing = fail.clone();
        let worker = Worker::load(&script, read, reply_handler(self, job), move |_| failing());
        if worker.is_none() {
            fail();
        }
        self.worker.replace(worker);
    }

    /// The ID of the lesson step that asked for the search. `None` if the reader started it in the dialog.
    pub fn step(&self) -> Option<String> {
        match &*self.state {
            SearchState::Running { job, .. } | SearchState::Ended { job, .. } => job.start.step.clone(),
            SearchState::None | SearchState::Failed(_) => None,
        }
    }

    /// Pauses or resumes the search.
    pub fn pause(&self, wanted: bool) {
        if let Some(worker) = &*self.worker.borrow() {
            send(worker, if wanted { &SearchRequest::Pause } else { &SearchRequest::Resume });
            self.state.dispatch(SearchAction::Pause(wanted));
        }
    }

    /// Ends the search, or closes its result.
    pub fn dismiss(&self) {
        self.worker.replace(None);
        self.state.dispatch(SearchAction::Close);
    }
}

fn send(worker: &Worker, request: &SearchRequest) {
    if let Ok(json) = serde_json::to_string(request) {
        worker.send(&json);
    }
}

fn read(data: JsValue) -> Option<FromWorker> {
    match data.as_string() {
        Some(json) if json.starts_with('[') => serde_json::from_str(&json).ok().map(FromWorker::Scope),
        Some(json) => serde_json::from_str(&json).ok().map(FromWorker::Reply),
        None => engine::read(data).map(|_| FromWorker::Reply(SearchReply::Ready)),
    }
}

/// Returns the function that handles a worker's messages. It sends the job once the worker is ready, and passes all
/// messages on to the page's state.
fn reply_handler(search: &SearchHandle, job: Rc<SearchJob>) -> impl Fn(FromWorker) + 'static {
    let (dispatch, notes, worker) = (search.state.dispatcher(), search.notes.clone(), Rc::downgrade(&search.worker));
    move |message| {
        let reply = match message {
            FromWorker::Reply(reply) => reply,
            FromWorker::Scope(scope) => return notes.borrow_mut().scope = scope,
        };
        if let Some(worker) = worker.upgrade()
            && let Some(worker) = &*worker.borrow()
        {
            match reply {
                SearchReply::Ready => send(worker, &SearchRequest::Begin(Box::new((*job).clone()))),
                // The worker is done, and it can hold a gigabyte of memory.
                SearchReply::Ended(..) | SearchReply::Refused(_) => worker.end(),
                SearchReply::Progress(..) => {}
            }
        }
        dispatch.dispatch(SearchAction::Reply(reply));
    }
}

/// Provides at most one search at a time. It ends with the component.
#[hook]
pub fn use_search() -> SearchHandle {
    let state = use_reducer(SearchState::default);
    let worker = use_memo((), |()| RefCell::new(None));
    let ending = worker.clone();
    use_effect_with((), move |()| move || drop(ending.replace(None)));
    SearchHandle { state, notes: use_memo((), |()| RefCell::default()), worker }
}
