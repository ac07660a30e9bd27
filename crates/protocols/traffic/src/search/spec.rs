//! What the search guarantees, its buggy variants, the searches, and the faults that it works through.

use std::{collections::BTreeMap, sync::Arc};

use quorum_common::{
    faults::{ONE_WIPE, crashes, fires},
    property::{self, always, notes, of_state},
};
use quorum_kernel::{
    Endurance, Fault, FaultModel, LastingFault, Limit, Method, Mode, Mutant, NodeId, Property, SearchPlan, Shared,
    Spec, Status, Text, TraceEvent, World, text,
};
use serde::Serialize;

use super::{
    COORDINATOR, Config, Goal, Message, Page, Query, Search, State,
    config::shard_of,
    corpus::{self, Hit},
    reference::Reference,
};
use crate::users::{self, Note};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// For each word, document and number of added documents, the page on which a complete answer had it.
    pages: BTreeMap<(Arc<str>, u8, u8), u8>,
    /// How many added documents the coordinator has confirmed, and how many it had when each open search was sent.
    confirmed: u8,
    confirmed_before: BTreeMap<(NodeId, u32), u8>,
}

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<Search>];

impl Spec for Search {
    type Ghost = Ghost;

    const WHILE_FAULTS_LAST: &'static [&'static str] = &["answers-in-time"];

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("honest-answer", check_hits, |_, _| text!("search-all-honest")),
                Property {
                    fault_model: |config: &Config| (!config.allows_partial).then_some(FaultModel::ALL_BUT_WIPE),
                    ..always("complete-or-error", check_shards, |_, _| text!("search-all-complete"))
                },
                always("stable-pages", check_pages, |_, _| text!("search-none-twice")),
                of_state(
                    Mode::Eventually,
                    "answers-in-time",
                    |_, world| open(world) == 0,
                    |_, world| text!("search-unanswered", count = open(world)),
                ),
            ]
        }
    }
}

/// The answer that a user has just got.
fn served<'a>(world: &'a World<Search>, happened: &Events) -> Option<(NodeId, &'a Query, &'a Page)> {
    let (client, _) = notes(happened).find(|(_, note)| matches!(note, Note::Served { .. }))?;
    let visit = users::at(world, client)?.last.as_ref()?;
    Some((client, &visit.query, visit.answer.as_ref()?))
}

/// The searches that a running coordinator hasn't answered.
fn open(world: &World<Search>) -> usize {
    let node = world.node(COORDINATOR);
    if let (Some(State::Coordinator(state)), Status::Up) = (node.state, node.status) { state.open.len() } else { 0 }
}

fn check_hits(ghost: &mut Shared<Ghost>, world: &World<Search>, happened: &Events) {
    let required = count_confirmations(ghost, happened);
    let Some((client, query, page)) = served(world, happened) else { return };
    if page.added < required {
        return ghost.break_with(text!("search-misses-document", client));
    }
    let reference = Reference::of(world, page);
    let why = if query.goal == Goal::TopWords {
        wrong_word(&reference, client, page)
    } else {
        wrong_hit(&reference, client, query, page)
    };
    why.into_iter().for_each(|why| ghost.break_with(why));
}

/// Returns how many added documents the search that has just ended had to see.
fn count_confirmations(ghost: &mut Shared<Ghost>, happened: &Events) -> u8 {
    let mut required = None;
    for event in happened {
        match *event {
            TraceEvent::Sent { message: Message::Indexed { .. }, .. } => {
                ghost.confirmed = ghost.confirmed.saturating_add(1)
            }
            TraceEvent::Noted { node, note: Note::Sent { number, .. } } if ghost.confirmed > 0 => {
                let confirmed = ghost.confirmed;
                ghost.confirmed_before.insert((node, number), confirmed);
            }
            TraceEvent::Noted { node, note: Note::Served { number, .. } | Note::GaveUp { number } }
                if ghost.confirmed > 0 =>
            {
                required = ghost.confirmed_before.remove(&(node, number));
            }
            _ => {}
        }
    }
    required.unwrap_or(0)
}

/// Hits are judged by their true scores, and any order of equally good ones is honest.
fn wrong_hit(reference: &Reference, client: NodeId, query: &Query, page @ Page { hits, .. }: &Page) -> Option<Text> {
    let (all, word) = (reference.hits(query, page), &*query.word);
    let best = corpus::page(&all, query.page);
    let true_score = |(index, hit): (usize, &Hit)| {
        let is_same = |other: &&Hit| other.document == hit.document;
        all.iter().find(is_same).filter(|_| !hits[..index].iter().any(|other| is_same(&other))).map(|hit| hit.score)
    };
    let has_true_texts = page.documents.iter().all(|(id, document)| reference.document(*id) == Some(document));
    if has_true_texts && hits.iter().enumerate().map(true_score).eq(best.iter().map(|hit| Some(hit.score))) {
        return None;
    }
    let left_out = best.iter().find(|hit| hits.iter().all(|other| other.document != hit.document));
    Some(match left_out.and_then(|hit| reference.document(hit.document)) {
        Some(document) => text!("search-left-out", client, word, document = &*document.name),
        None => text!("search-wrong-hits", client, word),
    })
}

/// Each true count is within the stated error. A word that isn't listed has been counted at most as often as the last one.
fn wrong_word(reference: &Reference, client: NodeId, Page { words, error, missing, .. }: &Page) -> Option<Text> {
    let least = words.last().map_or(0, |(_, count)| *count);
    let (word, count) = reference.statistics(missing).frequencies.into_iter().find(|(word, count)| {
        let listed = words.iter().find(|(other, _)| other == word).map(|(_, count)| *count);
        !(listed.unwrap_or(0)..=listed.unwrap_or(least) + error).contains(count)
    })?;
    Some(text!("search-wrong-count", client, word = &*word, count))
}

fn check_shards(ghost: &mut Shared<Ghost>, world: &World<Search>, happened: &Events) {
    if let Some((client, _, Page { missing, .. })) = served(world, happened)
        && let Some(&shard) = missing.first()
    {
        ghost.break_with(text!("search-was-partial", client, shard = u32::from(shard)));
    }
}

fn check_pages(ghost: &mut Shared<Ghost>, world: &World<Search>, happened: &Events) {
    let Some((_, Query { word, page, goal: Goal::Find, .. }, answer)) = served(world, happened) else { return };
    for hit in answer.hits.iter().filter(|_| answer.missing.is_empty()) {
        if ghost.pages.insert((word.clone(), hit.document, answer.added), *page).is_some_and(|earlier| earlier != *page)
        {
            ghost.break_with(text!("search-on-two-pages", word = &**word, document = answer.name_of(hit)));
        }
    }
}

/// One search of two shards, whose queries take no time.
const CALM: SearchPlan = SearchPlan {
    servers: 5,
    options: &[("load", 0), ("work", 0), ("slow-percent", 0)],
    requests: &["c1 find peanut"],
    within_steps: false,
    ..SearchPlan::NEW
};

const TIMER: SearchPlan = SearchPlan { budget: fires(1), ..CALM };

/// Two nodes crash, and two timers expire.
pub const SEARCH: SearchPlan = SearchPlan { budget: crashes(2).with(Fault::Fire, 2), ..CALM };

/// A client loses its disk, and uses an ID again for another word.
pub const WIPE: SearchPlan =
    SearchPlan { servers: 3, requests: &["c1 find peanut", "c1 find cheese"], budget: ONE_WIPE, ..CALM };

pub const MUTANTS: &[Mutant<Config>] = &[
    // Elasticsearch's pull request 45739, 2019.
    Mutant::new(
        "ignores-unavailable",
        "complete-or-error",
        SearchPlan { servers: 3, budget: crashes(2), ..CALM },
        |config| config.bugs.ignores_unavailable = true,
    ),
    // What a client sees if it only reads the HTTP status, as in Elasticsearch's issue 18978.
    Mutant::new("hides-missing-shards", "honest-answer", TIMER, |config| config.bugs.hides_missing_shards = true),
    Mutant::new(
        "ties-by-local-order",
        "stable-pages",
        SearchPlan { servers: 3, requests: &["c1 find tomato", "c1 more tomato"], ..CALM },
        |config| config.bugs.ties_by_local_order = true,
    ),
    Mutant::new("counts-replies", "honest-answer", TIMER, |config| config.bugs.counts_replies = true),
    // Elasticsearch's default. Its guide describes the effect in "Getting consistent scoring".
    Mutant::new(
        "local-statistics",
        "honest-answer",
        SearchPlan { servers: 6, requests: &["c1 search cheese rice"], ..CALM },
        |config| config.bugs.local_statistics = true,
    ),
    Mutant::new(
        "no-deadline",
        "answers-in-time",
        SearchPlan { servers: 3, clients: 2, method: Method::Sweep { seeds: 2_000 }, ..SearchPlan::NEW },
        |config| config.bugs.no_deadline = true,
    ),
];

pub const ENDURANCE: Endurance<Search> = Endurance {
    requests: &["find tomato", "more tomato", "search cheese rice"],
    limits: &[Limit { id: "search-limit-coordinator", covers: affects_single_node }],
    latency_ms: Some(25),
    gives_up: Note::is_failure,
    ..Endurance::NEW
};

fn affects_single_node(config: &Config, fault: LastingFault) -> bool {
    let has_no_twin = |id: NodeId| !id.is_client() && id != COORDINATOR && config.copies(shard_of(id)).len() == 1;
    fault.unreachable().is_some_and(|id| id == COORDINATOR || has_no_twin(id))
        || fault.cuts(|id| id.is_client() || has_no_twin(id), |id| id == COORDINATOR)
}
