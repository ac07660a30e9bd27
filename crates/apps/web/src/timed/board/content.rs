//! What a node shows: its status, and the things that it holds.
//!
//! Single facts come from the node's own fields, in the words of its protocol. Logs, tables, votes and leases come from
//! the protocol's picture.

use quorum_game::table::ShelfForm;
use quorum_kernel::{
    NodeId, Text,
    inspect::{self, Arrangement, Item, Picture, Slot},
};
use quorum_scene::{CardsView, NodeStatus, NodeView, Scene, TaskView};
use quorum_text::{say, with_node_names};
use quorum_timed_words::stage_words::{Values, card_timer, fill, of_field};
use yew::html;

use super::drain::{Drain, Period};
use crate::{
    board::{Shelf, Thing},
    files::own_picture,
    timed::run::{field_text, is_hidden, node_of, task_of},
};

/// How much of a learner's field is shown.
const FIELD_CHARS_MAX: usize = 36;
/// How many places a server's log or shelf starts with.
const PLACES_MIN: usize = 2;

#[derive(Default)]
pub struct Content {
    pub status: Option<String>,
    pub shelves: Vec<Shelf>,
    /// The first fact on disk. Beside a log, that's all that gets room.
    pub summary: Option<String>,
    /// The end of the log on a learner's server.
    pub slots: Vec<Slot>,
    /// The votes that have arrived, and those that are needed.
    pub count: Option<(usize, usize)>,
    /// A timer, with its name.
    pub timer: Option<(String, Period)>,
}

pub fn of_node(scene: &Scene, node: &NodeView) -> Content {
    let Some(cards) = &scene.cards else { return Content::default() };
    let mut content = Content { shelves: facts(scene, cards, node), ..Content::default() };
    if scene.scenario.program.is_some() {
        content.slots.clone_from(&node.slots);
    }
    let has_facts = !content.shelves.is_empty();
    let is_bare = !has_facts && cards.picture.is_none() && matches!(scene.arrangement, Arrangement::Equals);
    if let Some(badge) = node.badge.as_ref().filter(|_| is_bare) {
        content.shelves.push(Shelf::plain(vec![Thing::saying(say(badge))]));
    }
    if let Arrangement::Ring(holders) | Arrangement::Buckets(holders) = &scene.arrangement
        && let Some(holder) = holders.iter().find(|holder| holder.node == node.id && !holder.keys.is_empty())
    {
        content.shelves.push(Shelf::plain(vec![Thing::saying(holder.keys.join(" "))]));
    }
    // Without clients, nothing worth showing gets into a log.
    let picture = cards.picture.as_ref().filter(|_| scene.nodes.iter().any(|node| node.id.is_client()));
    let status = picture.and_then(|view| add_picture(&mut content, &view.picture, scene, node.id));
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
    if let Some(tally) = scene.tallies.iter().find(|tally| tally.node == node.id) {
        content.count.get_or_insert((tally.given.len(), tally.needed as usize));
    }
    content.timer = card_timer(scene, node)
        .map(|(name, timer)| (name, Period { from: timer.set_us as f64, to: timer.due_us as f64 }));
    content
}

/// A caption without the details after its first comma.
pub fn first_phrase(caption: &str) -> String {
    caption.split([',', '，']).next().unwrap_or_default().to_owned()
}

/// The fields that the protocol has words for, on disk and in memory.
fn facts(scene: &Scene, cards: &CardsView, node: &NodeView) -> Vec<Shelf> {
    let Some(state) = cards.states.iter().find(|state| state.node == node.id) else { return Vec::new() };
    // Where a buggy variant keeps something can be the answer.
    let asks_for_bug = matches!(task_of(scene), Some(TaskView::Quiz { .. })) && scene.mutant.is_some();
    let shelf = |form: ShelfForm, place: &str| {
        let fact = |(words, values): (String, Values)| Thing {
            id: values.iter().map(|(_, value)| value.as_str()).collect::<Vec<_>>().join(" "),
            picture: values.iter().find_map(|(name, value)| own_picture(value).or_else(|| own_picture(name))),
            color: values.iter().find_map(|(_, value)| color_of_owner(value)),
            ..Thing::saying(words)
        };
        let variant = scene.mutant.as_deref().unwrap_or_default();
        let lines = state.disk.iter().chain(&state.memory).flat_map(|field| of_field(cards, place, field, variant));
        // A learner's own fields have no templates.
        let own = if form == ShelfForm::Disk { &state.disk } else { &state.memory };
        let own = own.iter().filter(|_| scene.scenario.program.is_some() && !node.id.is_client());
        let own = own.filter(|field| field.name != "log" || node.slots.is_empty()).map(|field| {
            let words = format!("{}: {}", field.name, field_text(field));
            let end = words.char_indices().nth(FIELD_CHARS_MAX);
            Thing::saying(end.map_or(words.clone(), |(end, _)| format!("{}…", &words[..end])))
        });
        let mut things: Vec<Thing> = Vec::new();
        // Some protocols keep a copy of their disk in memory.
        for thing in lines.map(fact).chain(own) {
            if things.iter().all(|other| other.words != thing.words) {
                things.push(thing);
            }
        }
        let is_wiped = form == ShelfForm::Memory && node.status == NodeStatus::Down;
        let form = if asks_for_bug { ShelfForm::Plain } else { form };
        (!things.is_empty() && !is_wiped).then(|| Shelf { form, ..Shelf::plain(things) })
    };
    shelf(ShelfForm::Disk, "disk").into_iter().chain(shelf(ShelfForm::Memory, "memory")).collect()
}

/// The color of the first person that a value names, such as c2 in the request `c2:1`.
fn color_of_owner(value: &str) -> Option<u32> {
    let mut nodes = value.split(|letter: char| !letter.is_ascii_alphanumeric()).flat_map(str::parse::<NodeId>);
    nodes.find(|node| node.is_client()).map(|client| client.number().into())
}

/// Adds what the picture says about a node, and returns its status there.
fn add_picture(content: &mut Content, picture: &Picture, scene: &Scene, node: NodeId) -> Option<Text> {
    let thing = |item: &Item| {
        let thing = Thing::of(item);
        Thing { detail: thing.detail.filter(|_| !is_hidden(scene, "details")), ..thing }
    };
    let with_losses = |items: &[Item], lost: &[Item]| {
        let lost = lost.iter().filter(|_| !is_hidden(scene, "lost"));
        items.iter().map(thing).chain(lost.map(Thing::lost)).collect()
    };
    let (status, things): (&Option<Text>, Vec<Thing>) = match picture {
        Picture::Logs { logs: shelves, .. } | Picture::Shelves(shelves) => {
            let inspect::Shelf { status, items, lost, .. } = shelves.iter().find(|shelf| shelf.node == node)?;
            if let Some(index) = content.shelves.iter().position(|shelf| shelf.form == ShelfForm::Disk) {
                content.summary = content.shelves.remove(index).things.into_iter().next().map(|thing| thing.words);
            }
            // The places of logs line up.
            let (form, places) = match picture {
                Picture::Logs { first, .. } => {
                    let lengths = shelves.iter().map(|shelf| shelf.items.len());
                    (ShelfForm::Log { first: *first }, lengths.fold(PLACES_MIN, usize::max))
                }
                _ => (ShelfForm::Plain, if node.is_client() { 0 } else { PLACES_MIN }),
            };
            if places + items.len() + lost.len() > 0 {
                content.shelves.insert(0, Shelf { title: None, form, things: with_losses(items, lost), places });
            }
            return status.clone();
        }
        Picture::Databases(databases) => {
            let database = databases.iter().find(|database| database.node == node)?;
            let tables = database.tables.iter().filter(|table| !table.items.is_empty() || !table.lost.is_empty());
            content.shelves.extend(tables.map(|table| Shelf {
                form: if table.is_durable { ShelfForm::Disk } else { ShelfForm::Memory },
                places: 0,
                title: table.is_durable.then(|| say(&table.title)),
                things: with_losses(&table.items, &table.lost),
            }));
            return database.status.clone();
        }
        Picture::Votes { speakers, listeners } => {
            let voter = speakers.iter().chain(listeners).find(|voter| voter.node == node)?;
            content.count = voter.count.as_ref().map(|count| (count.voters.len(), count.needed as usize));
            let facts = || content.shelves.iter().flat_map(|shelf| &shelf.things);
            let is_new = |item: &&Item| !facts().any(|fact| fact.id.split(' ').any(|value| value == item.value));
            let heard = (!speakers.contains(voter)).then_some("picture-heard");
            let said = |(item, verb): (&Option<Item>, Option<&str>)| {
                let thing = thing(item.as_ref().filter(is_new)?);
                Some(Thing { detail: thing.detail.or_else(|| verb.map(|verb| say(&Text::new(verb)))), ..thing })
            };
            let items = [(&voter.bubble, heard), (&voter.decision, Some("picture-decided"))];
            (&voter.status, items.into_iter().filter_map(said).collect())
        }
        Picture::Clocks(clocks) => {
            let row = clocks.rows.iter().find(|row| row.node == node)?;
            let is_frozen = node_of(scene, node).is_some_and(|own| own.status == NodeStatus::Paused);
            let now_ms = scene.clock.now_us / 1_000;
            // A frozen node doesn't notice that its time is up, so its span ends now.
            let is_current = |to: u32| u64::from(to) + u64::from(is_frozen) > now_ms;
            let things = row.spans.iter().filter(|(from, to, _)| from == to || is_current(*to));
            let things = things.map(|(from, to, item)| {
                // A span that reaches the end of the picture has no end.
                let expires = from < to && u64::from(*to) < now_ms + u64::from(clocks.after);
                // All bars have the same scale.
                let [from, to] = [f64::from(*to) - f64::from(clocks.after), f64::from(*to)].map(|ms| 1_000.0 * ms);
                let lease = expires.then(|| html! { <Drain period={Period { from, to }} counts=true /> });
                Thing { lease, ..thing(item) }
            });
            (&row.status, things.collect())
        }
        Picture::Flow(flow) => {
            let station = flow.stations.iter().find(|station| station.node == node)?;
            let waiting = station.jobs.len().checked_sub(1).filter(|waiting| *waiting > 0);
            (&station.status, Vec::from_iter(waiting.map(|n| Thing::saying(t!("picture-waiting", n = n)))))
        }
        Picture::Spans(_) => return None,
    };
    if !things.is_empty() {
        content.shelves.insert(0, Shelf::plain(things));
    }
    status.clone()
}
