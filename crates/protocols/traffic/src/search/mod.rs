//! A search over replicated shards. n1 is the coordinator, and each pair of the other servers has two copies of one *shard*:
//! a part of the documents. `lessons/chapters/search/en.md` explains it.
//!
//! # Files, requests and settings
//!
//! - `coordinator.rs` runs the rounds. With the setting `partial`, a search that lacks shards succeeds and names them, unless it
//!   lacks all of them. With `cancel`, the loser of a hedge is told to stop.
//! - `shard.rs` is one copy. It starts with some of the twelve dishes in `corpus.rs`.
//! - `index.rs` has the inverted index and BM25. `find` ranks by how often one word appears, which each shard knows by itself.
//!   `search` takes several words, and has the three rounds of Elasticsearch's `dfs_query_then_fetch`. The variant
//!   `local-statistics` is Elasticsearch's default. `top-words` adds up each shard's most frequent words.
//! - `indexing.rs` handles `index`, which adds a text of your own.
//!
//! # What it guarantees: `spec.rs`
//!
//! Under all faults except the loss of a disk: an answer has the best hits of the shards that it claims, ranked as in one index of
//! all shards that were counted. It sees each document that was confirmed before. It's complete unless partial answers are on, no
//! document is on two pages, and a silent shard doesn't keep a search open.
//!
//! # What it leaves out
//!
//! Stemming, phrases, updates and deletions. Adding a document needs both copies, and nothing repairs a copy that has lost its
//! disk. A duplicated request can add a document twice. `find` only fetches added documents, because users know the dishes. Only
//! queries take time, and a slow answer doesn't hold up the queue.

mod config;
mod coordinator;
pub mod corpus;
pub mod index;
mod indexing;
mod picture;
mod reference;
mod shard;
mod spec;
mod view;

use std::{collections::BTreeMap, sync::Arc};

use quorum_common::session::is_zero;
use quorum_kernel::{Channel, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol};
use serde::Serialize;

pub use config::{COORDINATOR, Config};
pub use coordinator::Coordinator;
use corpus::{Document, FIRST_ADDED, Hit, Keywords};
use index::Statistics;
pub use shard::Shard;
pub use view::Predicate;

use crate::{
    Handler,
    users::{self, Call, Control, Dials, Knob, Note, Site, Users},
};

/// A search engine with its users.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Search {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Coordinator(Coordinator),
    Shard(Shard),
    Users(Box<Users<Search>>),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    /// Asks for the first page of hits.
    Find { word: Arc<str> } = 0,
    /// Asks for the second one.
    More { word: Arc<str> } = 1,
    #[label_text(inner)]
    Control(Control) = 2,
    #[label_text(inner)]
    Rank(Keywords) = 3,
    #[label_text(inner)]
    Index(Document) = 4,
    /// Asks for the words that most documents have.
    TopWords = 5,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Query {
    /// For ranking, there can be several, with spaces between them.
    pub word: Arc<str>,
    /// From 1.
    pub page: u8,
    #[serde(skip)]
    pub goal: Goal,
    /// The coordinator sets this and the rest.
    #[serde(skip)]
    pub ticket: Ticket,
    /// How many of the added documents it sees.
    #[serde(skip)]
    pub added: u8,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub statistics: Option<Arc<Statistics>>,
}

impl Query {
    /// The first ID that it doesn't see.
    pub fn end(&self) -> u8 {
        FIRST_ADDED + self.added
    }
}

/// The coordinator's start, and its number for a task. Answers repeat it, because a duplicated request has the same call.
pub type Ticket = (u32, u32);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Goal {
    #[default]
    Find,
    Rank,
    TopWords,
}

/// The answer to a search.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Page {
    pub hits: Vec<Hit>,
    /// The shards that it doesn't cover, from 1.
    pub missing: Vec<u8>,
    /// The hits that were fetched.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub documents: BTreeMap<u8, Document>,
    /// For `top-words`: each one's number of documents, and how much higher any word's number can be.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub words: Vec<(Arc<str>, u32)>,
    #[serde(skip_serializing_if = "is_zero")]
    pub error: u32,
    /// How many added documents it has seen, and the shards that its statistics lack. Only the properties read these.
    #[serde(skip)]
    pub added: u8,
    #[serde(skip)]
    pub uncounted: Vec<u8>,
}

impl Page {
    pub fn name_of(&self, hit: &Hit) -> &str {
        self.documents.get(&hit.document).map_or(hit.name(), |document| &document.name)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Visit {
    #[serde(flatten)]
    pub query: Query,
    #[serde(flatten)]
    pub answer: Option<Page>,
    /// A user who brings a document has no query.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document: Option<Document>,
}

impl Visit {
    fn asking(goal: Goal, word: Arc<str>, page: u8) -> Self {
        Self { query: Query { word, page, goal, ..Query::default() }, answer: None, document: None }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    pub boots: u32,
    /// On the coordinator: how many added documents all of their copies have stored.
    #[serde(skip_serializing_if = "has_none_added")]
    pub added: u8,
    /// On a copy: the added documents, by ID.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub documents: BTreeMap<u8, Document>,
}

fn has_none_added(added: &u8) -> bool {
    *added == 0
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Boot,
    Store(u8, Document),
    Publish,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Search { call: Call, query: Query, hedge: u32 } = 0,
    #[look(PillReply, Client)]
    Results { call: Call, page: Page } = 1,
    #[look(PillReply, Refuse)]
    Error { call: Call } = 2,
    #[look(DiamondRing, Ask)]
    Query { call: Call, query: Query } = 3,
    #[look(SquareLines, Grant)]
    Hits {
        call: Call,
        #[serde(skip)]
        ticket: Ticket,
        hits: Vec<Hit>,
    } = 4,
    #[look(DiscBar, Refuse)]
    Unavailable { call: Call } = 5,
    #[look(DiamondRing, Report)]
    Count { call: Call, query: Query } = 6,
    #[look(SquareCheck, Report)]
    Counts {
        call: Call,
        #[serde(skip)]
        ticket: Ticket,
        statistics: Statistics,
    } = 7,
    #[look(DiamondRing, Lead)]
    Fetch { call: Call, documents: Vec<u8> } = 8,
    #[look(SquareLines, Report)]
    Documents { call: Call, documents: BTreeMap<u8, Document> } = 9,
    #[look(SquareBar, Calm)]
    Cancel { call: Call } = 10,
    #[look(PillRequest, Lead)]
    Index { call: Call, document: Document } = 11,
    #[look(SquareLines, Lead)]
    Store { ticket: Ticket, id: u8, document: Document } = 12,
    #[look(DiscCheck, Grant)]
    Indexed { call: Call } = 13,
    #[look(SquareCheck, Grant)]
    Stored { ticket: Ticket } = 14,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Work = 0,
    /// A restarted copy has loaded its index.
    Recovery = 1,
    /// A slow answer is ready.
    Stall(Call) = 2,
    Hedge(Call) = 3,
    Deadline(Call) = 4,
    #[label_text(inner)]
    Users(users::Timer) = 5,
    /// The coordinator stops waiting for the copies to store a document.
    Indexing = 6,
}

impl Protocol for Search {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    /// The coordinator has a connection to each copy, so it notices one that's down.
    fn channel(_: &Config, a: NodeId, b: NodeId) -> Channel {
        let are_servers = !a.is_client() && !b.is_client();
        if are_servers && (a == COORDINATOR || b == COORDINATOR) { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(disk: &mut Disk, write: &Write) {
        match write {
            Write::Boot => disk.boots += 1,
            Write::Store(id, document) => drop(disk.documents.insert(*id, document.clone())),
            Write::Publish => disk.added += 1,
        }
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        fx.rule(if id.is_client() { "client" } else { "restart" });
        fx.force(Write::Boot);
        match id {
            COORDINATOR => State::Coordinator(Coordinator::default()),
            _ if id.is_client() => State::Users(Box::new(Users::boot(config, id, fx.disk().boots, fx))),
            _ => State::Shard(Shard::boot(fx).load(config, id, &fx.disk().documents)),
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Coordinator(state) => Handler { config, id, state, fx }.step(input),
            State::Shard(state) => Handler { config, id, state, fx }.step(input),
            State::Users(users) => Handler { config, id, state: &mut **users, fx }.step(input),
        }
    }
}

impl Handler<'_, '_, Search, Users<Search>> {
    fn step(&mut self, input: Input<Search>) {
        match input {
            Input::Request(Request::Find { word }) => self.ask(Visit::asking(Goal::Find, word, 1)),
            Input::Request(Request::More { word }) => self.ask(Visit::asking(Goal::Find, word, 2)),
            Input::Request(Request::Rank(Keywords(words))) => self.ask(Visit::asking(Goal::Rank, words, 1)),
            Input::Request(Request::TopWords) => self.ask(Visit::asking(Goal::TopWords, Arc::default(), 1)),
            Input::Request(Request::Index(document)) => {
                self.ask(Visit { query: Query::default(), answer: None, document: Some(document) })
            }
            Input::Request(Request::Control(control)) => self.control(control),
            Input::Message { message: Message::Results { call, page }, .. } => {
                if let Some(visit) = self.state.visit(call).filter(|visit| visit.document.is_none()) {
                    visit.answer = Some(page);
                    self.serve(call);
                }
            }
            Input::Message { message: Message::Indexed { call }, .. } => self.serve(call),
            Input::Message { message: Message::Error { call }, .. } => self.fail(call),
            Input::Timer(Timer::Users(timer)) => self.timer(timer),
            _ => unreachable!("a client got {input:?}"),
        }
    }
}

impl Site for Search {
    type Visit = Visit;
    const TIMER: fn(users::Timer) -> Timer = Timer::Users;
    const KNOBS: &'static [Knob] = &[Knob::Load, Knob::Timeout, Knob::Hedge];

    fn users_config(config: &Config) -> &users::Config {
        &config.users
    }

    fn users(state: &State) -> Option<&Users<Self>> {
        if let State::Users(users) = state { Some(users) } else { None }
    }

    fn random_visit(config: &Config, number: u32) -> Visit {
        let word = ["cheese", "tomato", "rice", "chili"][config.users.dice.below(("word", number), 4) as usize];
        Visit::asking(Goal::Find, word.into(), 1)
    }

    fn send(_: &Config, call: Call, visit: &mut Visit, dials: Dials, fx: &mut Effects<'_, Self>) {
        let message = match visit.document.clone() {
            Some(document) => Message::Index { call, document },
            None => Message::Search { call, query: visit.query.clone(), hedge: dials.hedge },
        };
        fx.send(COORDINATOR, message);
    }

    fn waiting(state: &State) -> u32 {
        if let State::Shard(shard) = state { shard.queue.waiting() } else { 0 }
    }
}
