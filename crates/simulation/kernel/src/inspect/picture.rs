//! Pictures of what a protocol is about: logs, votes, clocks, a flow of requests, things on shelves, databases, or a
//! trace. A protocol fills one of them with its state, and the page draws it.

use serde::{Deserialize, Serialize};

use super::spans::Spans;
use crate::{NodeId, Protocol, Text, World};

/// How a protocol fills its picture.
#[derive(Debug)]
pub struct PictureInfo<P: Protocol> {
    /// The picture at one moment. It has to be of the same kind during a whole run.
    pub draw: fn(&PictureSource<'_, P>) -> Picture,
    /// How a message appears in it.
    pub cargo: fn(&P::Message) -> Cargo,
}

/// Everything that a picture can show. Times are milliseconds since the start of the run, on a perfect clock.
pub struct PictureSource<'a, P: Protocol> {
    /// The nodes and their messages.
    pub world: &'a World<P>,
    /// The current time.
    pub now: u32,
    /// The notes of the last few thousand events, oldest first, each with its time and its node.
    pub notes: &'a [(u32, NodeId, &'a P::Note)],
    /// What a node's own clock shows.
    pub clock: &'a dyn Fn(NodeId) -> u32,
    /// The running timers, each with its node, the time at which it was set, and the time at which it's due.
    pub timers: &'a [(NodeId, &'a P::Timer, u32, u32)],
}

impl<'a, P: Protocol> PictureSource<'a, P> {
    /// A node's notes, oldest first.
    pub fn notes_of(&self, id: NodeId) -> impl DoubleEndedIterator<Item = &'a P::Note> + use<'a, P> {
        self.notes.iter().filter(move |(_, node, _)| *node == id).map(|(.., note)| *note)
    }
}

/// How a message appears in a picture.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cargo {
    /// It doesn't matter here, like a heartbeat. It only appears while it waits for the learner.
    Hidden,
    /// As its small shape.
    Plain,
    /// As the value that it carries.
    Item(Item),
}

/// What a protocol is about, at one moment. Nodes that it doesn't mention are drawn small, at the edge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Picture {
    /// Logs side by side. Items in one column have the same position.
    Logs {
        /// The position of each shelf's first item, counted from 1.
        first: u64,
        /// One log per node.
        logs: Vec<Shelf>,
    },
    /// The things that each node has.
    Shelves(Vec<Shelf>),
    /// Who said what, and who has how many votes.
    Votes {
        /// The nodes that propose. They're in the upper row.
        speakers: Vec<Voter>,
        /// The nodes that they try to convince.
        listeners: Vec<Voter>,
    },
    /// Clocks, leases and timestamps against the true time.
    Clocks(Clocks),
    /// Requests on their way through queues.
    Flow(Flow),
    /// Services that each have their own database.
    Databases(Vec<Database>),
    /// The trace of one request.
    Spans(Spans),
}

/// A value. It looks the same in a log, a message, a speech bubble or on a shelf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    /// What it is, such as `put x 1`. A lesson can give this a name and an icon.
    pub value: String,
    /// Its label, unless the lesson has a name for the value.
    pub words: Text,
    /// A smaller second line: “term 2”.
    pub detail: Option<Text>,
    /// The client that it's from. If the lesson has no icon for the value, it has this person's face.
    pub owner: Option<NodeId>,
    /// Items with the same number have the same color. 0 is gray.
    pub color: u32,
    /// Whether it can still change.
    pub state: ItemState,
}

/// Whether an [`Item`] can still change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ItemState {
    /// It can.
    Open,
    /// Its node considers it final.
    Final,
    /// It's outdated, or conflicts with another item.
    Wrong,
}

impl Item {
    /// The value of a log's entry that has become part of a snapshot. It isn't lost.
    pub const SNAPSHOT: &str = "snapshot";
    /// The value of a place without an item of its own, such as a gap in a log. Filling it loses nothing.
    pub const GAP: &str = "gap";

    /// An open, gray item whose label is its value.
    pub fn new(value: impl ToString) -> Self {
        let value = value.to_string();
        let words = Text::new("picture-value").with("value", value.as_str());
        Self { value, words, detail: None, owner: None, color: 0, state: ItemState::Open }
    }

    /// An item with its client's face and color.
    pub fn of(owner: NodeId, value: impl ToString) -> Self {
        Self { owner: Some(owner), color: owner.number().into(), ..Self::new(value) }
    }

    /// Makes the item final if the condition is true.
    #[must_use]
    pub fn final_if(self, is_final: bool) -> Self {
        if is_final { Self { state: ItemState::Final, ..self } } else { self }
    }

    /// Makes the item wrong if the condition is true.
    #[must_use]
    pub fn wrong_if(self, is_wrong: bool) -> Self {
        if is_wrong { Self { state: ItemState::Wrong, ..self } } else { self }
    }
}

/// How many items fit on a shelf, even on a phone.
pub const SHELF_MAX: usize = 5;

/// A node with its items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shelf {
    /// The node.
    pub node: NodeId,
    /// A few words below its name. If `None`, that's the caption of its [`Face`](super::Face).
    pub status: Option<Text>,
    /// Its items, from left to right.
    pub items: Vec<Item>,
    /// The items that it has lost. [`Picture::mark_losses`] finds them.
    pub lost: Vec<Item>,
    /// The items that it no longer has, but another node does.
    pub gone: Vec<Item>,
}

impl Shelf {
    /// A shelf without a status of its own. If the items don't fit, the last place says how many more there are.
    pub fn new(node: NodeId, items: impl IntoIterator<Item = Item>) -> Self {
        let mut items: Vec<Item> = items.into_iter().collect();
        if items.len() > SHELF_MAX {
            let words = Text::new("picture-more").with("n", items.len() + 1 - SHELF_MAX);
            items.truncate(SHELF_MAX - 1);
            items.push(Item { words, ..Item::new(Item::GAP) });
        }
        Self { node, status: None, items, lost: Vec::new(), gone: Vec::new() }
    }

    /// Marks the changes since `old`. `kept` has the values on all shelves, with their nodes.
    fn compare(&mut self, old: &Self, kept: &[(NodeId, String)]) {
        for before in old.items.iter().filter(|item| item.value != Item::GAP) {
            // An item can be among those that don't fit.
            let mut owners = kept.iter().filter(|(_, value)| *value == before.value || value == Item::GAP);
            if owners.clone().all(|(node, _)| *node != self.node) {
                // What a client remembers is no copy of a server's data.
                let is_kept = owners.any(|(node, _)| self.node.is_client() || !node.is_client());
                if is_kept { &mut self.gone } else { &mut self.lost }.push(before.clone());
            } else if let Some(item) = self.items.iter_mut().find(|item| item.value == before.value)
                && item.words != before.words
            {
                item.detail.get_or_insert_with(|| Text::new("picture-before").with("words", before.words.clone()));
            }
        }
    }
}

/// A node with its tables. One transaction can change several of them, but none at another node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Database {
    /// The node.
    pub node: NodeId,
    /// As in a [`Shelf`].
    pub status: Option<Text>,
    /// Its tables, from left to right.
    pub tables: Vec<Table>,
}

/// A part of a [`Database`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Table {
    /// Its name.
    pub title: Text,
    /// Whether it survives a crash.
    pub is_durable: bool,
    /// Its rows, oldest first.
    pub items: Vec<Item>,
    /// The rows that it has lost.
    pub lost: Vec<Item>,
}

/// A node in a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Voter {
    /// The node.
    pub node: NodeId,
    /// As in a [`Shelf`].
    pub status: Option<Text>,
    /// What a speaker says, or what a listener has heard.
    pub bubble: Option<Item>,
    /// The votes that it counts.
    pub count: Option<Count>,
    /// What it has decided.
    pub decision: Option<Item>,
}

impl Voter {
    /// A node that has heard, counted and decided nothing.
    pub fn new(node: NodeId) -> Self {
        Self { node, status: None, bubble: None, count: None, decision: None }
    }
}

/// The votes for the value in a [`Voter`]'s bubble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    /// The nodes whose votes have arrived.
    pub voters: Vec<NodeId>,
    /// How many votes are needed.
    pub needed: u32,
}

/// A part of the time axis that moves with the true time. All times are milliseconds on a perfect clock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clocks {
    /// How far it reaches into the past.
    pub before: u32,
    /// How far it reaches into the future.
    pub after: u32,
    /// One row per node.
    pub rows: Vec<ClockRow>,
    /// The latest timestamps, in the order in which they were really taken.
    pub stamps: Vec<Stamp>,
}

/// What a node believes about time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockRow {
    /// The node.
    pub node: NodeId,
    /// As in a [`Shelf`].
    pub status: Option<Text>,
    /// How far its clock is ahead of the true time, and how far off it admits that it could be.
    pub clock: Option<(i32, u32)>,
    /// Periods such as leases, each with its start and its end.
    pub spans: Vec<(u32, u32, Item)>,
}

/// Something that has a timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp {
    /// When it really happened.
    pub at: u32,
    /// When its timestamp says that it happened.
    pub claimed: i64,
    /// The timestamp as the captions quote it.
    pub number: u32,
    /// What happened.
    pub item: Item,
}

/// Users, their requests, and the queues of the servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Flow {
    /// The client that represents the users.
    pub users: NodeId,
    /// Whether each of the latest users was served, oldest first.
    pub served: Vec<bool>,
    /// The requests of the last second, oldest first: when each was sent, and whether it's a retry.
    pub sent: Vec<(u32, bool)>,
    /// The nodes that requests pass on their way, each with a status as in a [`Shelf`].
    pub routers: Vec<(NodeId, Option<Text>)>,
    /// The servers with a queue.
    pub stations: Vec<Station>,
    /// If servers start and stop: their recent numbers at equal intervals, oldest first.
    pub capacity: Vec<Capacity>,
}

/// The servers of a [`Flow`] at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Capacity {
    /// The work that arrives, in percent of what one server can do.
    pub load: u32,
    /// How many servers take requests.
    pub ready: u32,
    /// How many have been started, but don't take requests yet.
    pub booting: u32,
}

/// A server in a [`Flow`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Station {
    /// The node.
    pub node: NodeId,
    /// As in a [`Shelf`].
    pub status: Option<Text>,
    /// Its jobs. It works on the first one.
    pub jobs: Vec<Job>,
    /// How many jobs can wait.
    pub limit: u32,
}

/// A job in a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Job {
    /// A user's first attempt.
    First,
    /// A later attempt.
    Retry,
    /// An attempt whose user no longer waits for it.
    Wasted,
}

impl Picture {
    /// Finds the items that an `earlier` picture had, but that are no longer at their place in a log, or on their shelf.
    /// An item whose words have changed says what they were.
    pub fn mark_losses(&mut self, earlier: &Self) {
        match (self, earlier) {
            (Self::Logs { first, logs }, Self::Logs { first: old_first, logs: old }) => {
                for (log, old) in logs.iter_mut().zip(old) {
                    let is_lost = |(position, item): &(u64, &Item)| {
                        // An entry that has only moved out of view isn't lost.
                        let Some(index) = position.checked_sub(*first) else { return false };
                        let is_kept = |now: &Item| {
                            now.value == Item::SNAPSHOT || (&now.value, now.color) == (&item.value, item.color)
                        };
                        item.value != Item::GAP && !log.items.get(index as usize).is_some_and(is_kept)
                    };
                    log.lost = (*old_first..).zip(&old.items).filter(is_lost).map(|(_, item)| item.clone()).collect();
                }
            }
            (Self::Shelves(shelves), Self::Shelves(old)) => {
                let kept: Vec<(NodeId, String)> = shelves
                    .iter()
                    .flat_map(|shelf| shelf.items.iter().map(|it| (shelf.node, it.value.clone())))
                    .collect();
                for (shelf, old) in shelves.iter_mut().zip(old) {
                    shelf.compare(old, &kept);
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shelves(values: &str) -> Vec<Shelf> {
        vec![Shelf::new(NodeId::server(1), values.chars().map(Item::new))]
    }

    fn losses(mut now: Picture, earlier: &Picture) -> String {
        now.mark_losses(earlier);
        let (Picture::Logs { logs: shelves, .. } | Picture::Shelves(shelves)) = now else { unreachable!() };
        shelves[0].lost.iter().map(|item| item.value.as_str()).collect()
    }

    #[test]
    fn a_log_loses_entries_that_are_replaced_or_cut_off() {
        let logs = |first, values| Picture::Logs { first, logs: shelves(values) };
        assert_eq!(losses(logs(1, "ax"), &logs(1, "abc")), "bc");
        assert_eq!(losses(logs(3, "cd"), &logs(1, "abc")), "");
        assert_eq!(losses(logs(2, "bx"), &logs(1, "abc")), "c");
        let only = |value| Picture::Logs { first: 1, logs: vec![Shelf::new(NodeId::server(1), [Item::new(value)])] };
        assert_eq!(losses(only(Item::SNAPSHOT), &only("a")), "");
        assert_eq!(losses(only("a"), &only(Item::GAP)), "");
    }

    #[test]
    fn an_item_that_has_moved_to_another_shelf_is_not_lost() {
        let pair = |other, [own, others]: [&str; 2]| {
            Picture::Shelves([shelves(own), vec![Shelf::new(other, others.chars().map(Item::new))]].concat())
        };
        let (server, client) = (NodeId::server(2), NodeId::client(1));
        let earlier = pair(server, ["abc", ""]);
        assert_eq!(losses(pair(server, ["c", "a"]), &earlier), "b");
        assert_eq!(losses(pair(client, ["c", "a"]), &earlier), "ab", "a client is no place for a server's data");
        assert_eq!(losses(Picture::Shelves(shelves("uvwxyzabc")), &earlier), "", "they no longer fit");
    }
}
