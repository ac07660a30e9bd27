//! What a node's card says: its status, and the things that it holds.
//!
//! Single facts come from the node's own fields, in the words of its protocol. Logs, tables, votes and leases come from
//! the protocol's picture.

use quorum_kernel::{
    NodeId, Text,
    inspect::{Arrangement, Item, ItemState, Picture, Shelf, Slot, VoteState},
};
use quorum_scene_core::{
    CardsView, NodeStatus, NodeView, Scene, TaskView,
    i18n::say,
    stage_words::{Values, fill, label, of_field},
};

use super::owners::{Color, Owners};
use crate::{
    controls::is_hidden,
    primitives::{own_picture, with_node_names},
    stage::field_text,
    t,
};

/// How much of a learner's field a card shows.
const FIELD_CHARS_MAX: usize = 36;

/// Where a node keeps something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    Disk,
    Memory,
}

/// One line of a card.
pub struct Thing {
    /// The ID of its value.
    pub id: String,
    pub words: String,
    pub detail: Option<String>,
    /// The name of the lesson's picture for it.
    pub picture: Option<String>,
    /// The person whose face it has, if it has no picture.
    pub person: Option<NodeId>,
    pub color: Color,
    pub state: ItemState,
    pub is_lost: bool,
    /// Whether a newer value exists elsewhere.
    pub is_outdated: bool,
    /// The times at which its bar is full and empty, in microseconds. All bars have the same scale.
    pub lease: Option<(f64, f64)>,
}

impl Thing {
    fn new(words: String) -> Self {
        let (id, detail, picture, person, color, lease) = Default::default();
        Self {
            id,
            words,
            detail,
            picture,
            person,
            color,
            state: ItemState::Open,
            is_lost: false,
            is_outdated: false,
            lease,
        }
    }
}

/// Things that are kept in the same place.
pub struct Section {
    /// `None` if the protocol doesn't say.
    pub storage: Option<Storage>,
    pub title: Option<String>,
    pub things: Vec<Thing>,
}

#[derive(Default)]
pub struct Content {
    pub status: Option<String>,
    pub sections: Vec<Section>,
    /// Whether it has a log or a shelf, even if that's empty.
    pub has_shelf: bool,
    /// Whether the picture can give it things later.
    pub can_hold: bool,
    /// The first fact on disk. Beside a log, that's all that gets room.
    pub summary: Option<String>,
    /// The end of the log on a learner's server.
    pub slots: Vec<Slot>,
    /// The votes that have arrived, and those that are needed.
    pub count: Option<(usize, usize)>,
    /// A timer's name, and when it was set and is due, in microseconds.
    pub timer: Option<(String, f64, f64)>,
}

impl Content {
    /// How many lines it has at the bottom.
    pub fn footers(&self) -> usize {
        [self.summary.is_some(), !self.slots.is_empty(), self.count.is_some(), self.timer.is_some()]
            .into_iter()
            .filter(|has| *has)
            .count()
    }
}

pub fn of_node(scene: &Scene, cards: &CardsView, node: &NodeView, owners: &Owners) -> Content {
    let mut content = Content { sections: facts(scene, cards, node, owners), ..Content::default() };
    if scene.scenario.program.is_some() {
        content.slots.clone_from(&node.slots);
    }
    let has_facts = !content.sections.is_empty();
    if let Some(badge) = node
        .badge
        .as_ref()
        .filter(|_| !has_facts && cards.picture.is_none() && matches!(scene.arrangement, Arrangement::Circle))
    {
        content.sections.push(Section { storage: None, title: None, things: vec![Thing::new(say(badge))] });
    }
    if let Arrangement::Ring(holders) | Arrangement::Buckets(holders) = &scene.arrangement
        && let Some(holder) = holders.iter().find(|holder| holder.node == node.id && !holder.keys.is_empty())
    {
        content.sections.push(Section { storage: None, title: None, things: vec![Thing::new(holder.keys.join(" "))] });
    }
    // Without clients, nothing worth showing gets into a log.
    let picture = cards.picture.as_ref().filter(|_| scene.nodes.iter().any(|node| node.id.is_client()));
    let status = picture.and_then(|view| add_picture(&mut content, &view.picture, scene, node.id, owners));
    if content.has_shelf
        && let Some(index) = content.sections.iter().position(|section| section.storage == Some(Storage::Disk))
    {
        content.summary = content.sections.remove(index).things.into_iter().next().map(|thing| thing.words);
    }
    let is_listener = matches!(picture.map(|view| &view.picture),
        Some(Picture::Votes { listeners, .. }) if listeners.iter().any(|voter| voter.node == node.id));
    let role = is_listener.then(|| fill(format!("{}-card-listener", cards.texts), &[])).flatten();
    let is_plain_client = node.caption.id.starts_with("client-");
    let caption = match picture.map(|view| &view.picture) {
        _ if is_plain_client && scene.lesson.is_some() => node.asked.as_ref(),
        // It would only repeat the tables.
        Some(Picture::Databases(_)) => None,
        _ => Some(&node.caption),
    };
    content.status = role.or_else(|| status.as_ref().or(caption).map(|text| with_node_names(&say(text))));
    if has_facts && scene.scenario.program.is_some() {
        // A learner's server has its whole state as its caption, unless it names a role.
        content.status = content.status.filter(|status| !status.contains(':'));
    }
    if has_facts {
        content.status = content.status.as_deref().map(first_phrase);
    }
    let tally =
        scene.tallies.iter().find(|tally| tally.node == node.id).map(|tally| {
            (tally.votes.iter().filter(|vote| vote.state == VoteState::Given).count(), tally.needed as usize)
        });
    content.count = content.count.or(tally);
    content.timer = node.timers.iter().filter(|timer| !is_hidden(scene, &timer.name)).find_map(|timer| {
        let name = fill(format!("{}-card-timer-{}", cards.texts, timer.name), &[])?;
        Some((name, timer.set_us as f64, timer.due_us as f64))
    });
    content
}

/// A caption without the details after its first comma.
pub fn first_phrase(caption: &str) -> String {
    caption.split([',', '，']).next().unwrap_or_default().to_owned()
}

/// The fields that the protocol has words for, on disk and in memory.
fn facts(scene: &Scene, cards: &CardsView, node: &NodeView, owners: &Owners) -> Vec<Section> {
    let Some(state) = cards.states.iter().find(|state| state.node == node.id) else { return Vec::new() };
    // Where a buggy variant keeps something can be the answer.
    let is_quiz = scene.lesson.as_ref().is_some_and(|lesson| matches!(lesson.task, TaskView::Quiz { .. }));
    let asks_for_bug = is_quiz && scene.mutant.is_some();
    let section = |storage: Storage, place: &str| {
        let fact = |(words, values): (String, Values)| Thing {
            id: values.iter().map(|(_, value)| value.as_str()).collect::<Vec<_>>().join(" "),
            picture: values.iter().find_map(|(name, value)| own_picture(value).or_else(|| own_picture(name))),
            color: values.iter().find_map(|(_, value)| owners.of_value(value)),
            ..Thing::new(words)
        };
        let variant = scene.mutant.as_deref().unwrap_or_default();
        let lines = state.disk.iter().chain(&state.memory).flat_map(|field| of_field(cards, place, field, variant));
        // A learner's own fields have no templates.
        let own = if storage == Storage::Disk { &state.disk } else { &state.memory };
        let own = own.iter().filter(|_| scene.scenario.program.is_some() && !node.id.is_client());
        let own = own.filter(|field| field.name != "log" || node.slots.is_empty()).map(|field| {
            let words = format!("{}: {}", field.name, field_text(field));
            Thing::new(
                words
                    .char_indices()
                    .nth(FIELD_CHARS_MAX)
                    .map_or(words.clone(), |(end, _)| format!("{}…", &words[..end])),
            )
        });
        let mut things: Vec<Thing> = Vec::new();
        // Some protocols keep a copy of their disk in memory.
        for thing in lines.map(fact).chain(own) {
            if things.iter().all(|other| other.words != thing.words) {
                things.push(thing);
            }
        }
        let is_wiped = storage == Storage::Memory && node.status == NodeStatus::Down;
        (!things.is_empty() && !is_wiped).then_some(Section {
            storage: (!asks_for_bug).then_some(storage),
            title: None,
            things,
        })
    };
    section(Storage::Disk, "disk").into_iter().chain(section(Storage::Memory, "memory")).collect()
}

/// Adds what the picture says about a node, and returns its status there.
fn add_picture(content: &mut Content, picture: &Picture, scene: &Scene, node: NodeId, owners: &Owners) -> Option<Text> {
    let thing = |item: &Item| Thing {
        id: item.value.clone(),
        words: label(item),
        detail: item
            .detail
            .as_ref()
            .filter(|_| !is_hidden(scene, "details"))
            .map(|detail| with_node_names(&say(detail))),
        picture: own_picture(&item.value),
        person: item.owner.filter(|owner| owner.is_client()),
        color: item.owner.and_then(|owner| owners.of_node(owner)).or(owners.of_node(node)),
        state: item.state,
        is_lost: false,
        is_outdated: item.detail.as_ref().is_some_and(|detail| detail.id.ends_with("-outdated")),
        lease: None,
    };
    let with_losses = |items: &[Item], lost: &[Item]| {
        let lost = lost.iter().filter(|_| !is_hidden(scene, "lost"));
        items.iter().map(thing).chain(lost.map(|item| Thing { is_lost: true, ..thing(item) })).collect()
    };
    let (status, things): (&Option<Text>, Vec<Thing>) = match picture {
        Picture::Logs { logs: shelves, .. } | Picture::Shelves(shelves) => {
            let Shelf { status, items, lost, .. } = shelves.iter().find(|shelf| shelf.node == node)?;
            (content.has_shelf, content.can_hold) = (true, true);
            (status, with_losses(items, lost))
        }
        Picture::Databases(databases) => {
            let database = databases.iter().find(|database| database.node == node)?;
            content.can_hold = true;
            let tables = database.tables.iter().filter(|table| !table.items.is_empty() || !table.lost.is_empty());
            content.sections.extend(tables.map(|table| Section {
                storage: Some(if table.is_durable { Storage::Disk } else { Storage::Memory }),
                title: table.is_durable.then(|| say(&table.title)),
                things: with_losses(&table.items, &table.lost),
            }));
            return database.status.clone();
        }
        Picture::Votes { speakers, listeners } => {
            let voter = speakers.iter().chain(listeners).find(|voter| voter.node == node)?;
            content.can_hold = true;
            content.count = voter.count.as_ref().map(|count| (count.voters.len(), count.needed as usize));
            let facts = || content.sections.iter().flat_map(|section| &section.things);
            let is_new = |item: &&Item| !facts().any(|fact| fact.id.split(' ').any(|value| value == item.value));
            let heard = (!speakers.contains(voter)).then_some("picture-heard");
            let things = [(&voter.bubble, heard), (&voter.decision, Some("picture-decided"))].into_iter().filter_map(
                |(item, verb)| {
                    let thing = thing(item.as_ref().filter(is_new)?);
                    Some(Thing {
                        detail: thing.detail.clone().or_else(|| verb.map(|verb| say(&Text::new(verb)))),
                        ..thing
                    })
                },
            );
            (&voter.status, things.collect())
        }
        Picture::Clocks(clocks) => {
            let row = clocks.rows.iter().find(|row| row.node == node)?;
            content.can_hold = true;
            let is_frozen = scene.nodes.iter().any(|own| own.id == node && own.status == NodeStatus::Paused);
            let now_ms = scene.clock.now_us / 1_000;
            // A frozen node doesn't notice that its time is up, so its span ends now.
            let is_current = |to: u32| u64::from(to) + u64::from(is_frozen) > now_ms;
            let things = row.spans.iter().filter(|(from, to, _)| from == to || is_current(*to));
            let things = things.map(|(from, to, item)| {
                // A span that reaches the end of the picture has no end.
                let expires = from < to && u64::from(*to) < now_ms + u64::from(clocks.after);
                Thing {
                    lease: expires
                        .then(|| (1_000.0 * (f64::from(*to) - f64::from(clocks.after)), 1_000.0 * f64::from(*to))),
                    ..thing(item)
                }
            });
            (&row.status, things.collect())
        }
        Picture::Flow(flow) => {
            let station = flow.stations.iter().find(|station| station.node == node)?;
            let waiting = station.jobs.len().checked_sub(1).filter(|waiting| *waiting > 0);
            (&station.status, Vec::from_iter(waiting.map(|n| Thing::new(t!("picture-waiting", n = n)))))
        }
        Picture::Spans(_) => return None,
    };
    if !things.is_empty() {
        content.sections.insert(0, Section { storage: None, title: None, things });
    }
    status.clone()
}
