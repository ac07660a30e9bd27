//! How the lab configures and shows the search, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Cell, Face, Icon, Load, PictureInfo, StateRow, StateTable, Tone},
    text,
};

use super::{
    COORDINATOR, Config, Disk, Page, Search, Shard, State, Timer, config,
    corpus::{Document, Hit},
    spec,
};
use crate::users::{
    self, Note, Site, Users,
    predicate::predicates,
    view::{self as shared, SOURCE},
};

predicates! {
    /// c1's last answer has this document.
    Found(String),
    /// c1's last answer says that a shard is missing.
    Partial {},
    /// The running coordinator has sent at least this many hedged requests.
    Hedges(u32),
}

impl ProtocolCondition<Search> for Predicate {
    fn holds(&self, world: &World<Search>, _: &Monitor<Search>) -> bool {
        let page = users::at(world, SOURCE).and_then(last_page);
        match self {
            Predicate::Found(name) => page.is_some_and(|page| page.hits.iter().any(|hit| page.name_of(hit) == name)),
            Predicate::Partial {} => page.is_some_and(|page| !page.missing.is_empty()),
            Predicate::Hedges(count) => {
                matches!(world.node(COORDINATOR).state, Some(State::Coordinator(state)) if state.hedges >= *count)
            }
            _ => self.holds_for_users(world),
        }
    }
}

fn last_page(users: &Users<Search>) -> Option<&Page> {
    users.last.as_ref()?.answer.as_ref()
}

impl LabProtocol for Search {
    const ID: &'static str = "search";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 2..=11;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 7, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("partial", 1), ("hedge", 1), ("queue", 1), ("cancel", 1)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &["cancel", "set hedge 50"];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::chosen(choice)
    }

    fn set_version(config: &mut Config, version: u32) {
        config.bugs.answers_without_shards = version == 1;
    }

    fn set_seed(config: &mut Config, seed: u64) {
        config.users.dice.0 = seed;
    }

    fn answers(state: &State) -> Option<u32> {
        Self::users(state).map(|users| users.answers)
    }
}

impl Inspect for Search {
    const TEXTS: &'static str = "search";
    const RULES: &'static [Rule] = &[
        Rule::new("client", &[]),
        Rule::new("count", &["local-statistics"]),
        Rule::new("scatter", &[]),
        Rule::new("query", &[]),
        Rule::new("gather", &["counts-replies"]),
        Rule::new("merge", &["ties-by-local-order"]),
        Rule::new("fail-over", &[]),
        Rule::new("hedge", &[]),
        Rule::new("deadline", &["no-deadline"]),
        Rule::new("incomplete", &["ignores-unavailable", "hides-missing-shards"]),
        Rule::new("retry", &[]),
        Rule::new("index", &[]),
        Rule::new("restart", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);
    const LOAD: Option<Load<Self>> = shared::load(|timer| match timer {
        Timer::Users(timer) => timer.is_one_off(),
        other => !matches!(other, Timer::Work | Timer::Recovery | Timer::Indexing),
    });

    fn arrangement(world: &World<Self>) -> Arrangement {
        let config = world.config();
        let shards = (1..=config.shards()).map(|shard| Vec::from_iter(config.copies(shard)));
        Arrangement::Groups([vec![COORDINATOR]].into_iter().chain(shards).collect())
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        a == COORDINATOR || b == COORDINATOR
    }

    fn face(_: &Config, _: NodeId, state: &State, _: &Disk) -> Face {
        let face = |icon, tone, caption| Face { icon, tone, caption, badge: None };
        match state {
            State::Coordinator(state) => {
                face(Icon::Leader, Tone::Lead, text!("search-gathers", open = state.open.len()))
            }
            State::Shard(shard) if shard.is_recovering => face(Icon::Store, Tone::Refuse, text!("search-recovering")),
            State::Shard(shard) if !shard.stalled.is_empty() => face(Icon::Store, Tone::Ask, text!("search-slow")),
            State::Shard(shard) => shared::server_face(Icon::Store, &shard.queue),
            State::Users(users) => shared::face(users),
        }
    }

    fn describe_note(note: &Note) -> Text {
        shared::describe(note)
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node: NodeRef<'_, Self>| {
            let lines = match node.state? {
                State::Shard(shard) => postings(shard, node.disk),
                State::Users(users) => results(last_page(users)?),
                State::Coordinator(_) => return None,
            };
            Some(StateRow { node: node.id, cells: vec![Cell::plain(lines)] })
        };
        let nodes = world.members().client_ids().chain(world.members().server_ids());
        vec![StateTable::new("search", "index", &["contents"], nodes.filter_map(|id| row(world.node(id))))]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        shared::SERVED,
        shared::MEAN_WAIT,
        shared::SLOWER,
        ("found", "The documents in a client's last answer."),
        ("top-words", "The words in that answer, each with its count."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        match node.state.and_then(Self::users).and_then(last_page) {
            Some(page) if name == "found" => page.hits.iter().map(|hit| page.name_of(hit).to_owned()).collect(),
            Some(page) if name == "top-words" => {
                page.words.iter().map(|(word, count)| format!("{word} {count}")).collect()
            }
            _ => Vec::from_iter(shared::fact(node, name, key)),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &[
            "find tomato",
            "more tomato",
            "find peanut",
            "search cheese rice",
            "index pilaf rice with tomato",
            "top-words",
        ]
    }
}

fn postings(shard: &Shard, disk: &Disk) -> Vec<Text> {
    let name = |id: &u8| Some(Document::dish(*id).or_else(|| disk.documents.get(id).cloned())?.name);
    let used = shard.index.postings.iter().filter(|(_, documents)| !documents.is_empty());
    used.map(|(word, documents)| {
        text!(
            "search-posting",
            word = &**word,
            documents = Vec::from_iter(documents.keys().filter_map(name)).join(", ")
        )
    })
    .collect()
}

fn results(page: &Page) -> Vec<Text> {
    let hit = |hit: &Hit| {
        let (document, score) = (page.name_of(hit), u32::from(hit.score));
        match page.documents.get(&hit.document) {
            Some(fetched) => text!("search-fetched-hit", document, score, words = &*fetched.text),
            None => text!("search-hit", document, score),
        }
    };
    let words = page
        .words
        .iter()
        .map(|(word, count)| text!("search-top-word", word = &**word, count, most = count + page.error));
    page.hits.iter().map(hit).chain(words).collect()
}
