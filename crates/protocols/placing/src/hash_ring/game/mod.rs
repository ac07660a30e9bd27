//! The ring on the board: what the letters say, and what the nodes say about them. Every letter travels alone, unless a
//! level makes it wait. So in a level about placement, a whole membership change is one move.

mod dynamo;
mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Kinds, NodeId, Protocol, Text, TraceEvent, World, text};

use super::{
    Call, Change, HashRing, Hint, Item, KeyCopy, Message, Nodes, Note, Phase, Request, State, Timer, VIEW_COORDINATOR,
    View, Write, spec::explain, view::sample,
};

impl Playable for HashRing {
    const LETTERS: &'static [&'static str] = &[
        "ask", "answer", "save", "saved", "news", "request", "reply", "handover", "switch", "ready", "pull", "copy",
        "hint", "handoff", "taken",
    ];
    const NEEDED_RULES: NeededRules = &[
        ("ring", &["spaces-evenly"]),
        ("points", &["same-point"]),
        ("handover", &["switches-at-once", "switches-after-pause", "switches-early"]),
        ("both", &["writes-to-old", "copies-again"]),
        ("version", &["copy-overwrites"]),
        ("views", &["serves-stale", "pushes-views", "keeps-old-keys", "checks-owner"]),
        ("replicas", &["same-node", "skips-silent", "counts-silent"]),
        ("repair", &["skips-read-repair"]),
        ("save", &["guesses-version", "reuses-versions"]),
        ("answers", &["counts-old-answers", "counts-duplicates", "never-retries"]),
        ("disk", &["acks-before-saving", "forgets-views"]),
        ("copies", &["drops-boundary", "trusts-one-copy", "never-asks-for-copies"]),
        ("manager", &["counts-old-ready", "overlaps-changes", "announces-once"]),
        ("hint", &["drops-hint", "forgets-hints", "drops-newer-hint"]),
    ];
    const OWN_VALUES: &'static [&'static str] = &["done", "nothing", "settled"];
    const IGNORES_WAITING_LETTERS: bool = true;

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Query { .. } => "ask",
            Message::Value { .. } => "answer",
            Message::Store { .. } => "save",
            Message::Stored { .. } => "saved",
            Message::Stale { .. } => "news",
            Message::Change { .. } => "request",
            Message::Changed { .. } => "reply",
            Message::Announce { view } if view.is_changing() => "handover",
            Message::Announce { .. } => "switch",
            Message::Ready { .. } => "ready",
            Message::Pull { .. } => "pull",
            Message::Copy { .. } => "copy",
            Message::StoreFor { .. } => "hint",
            Message::Handoff { .. } => "handoff",
            Message::Taken { .. } => "taken",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn makes_sense(world: &World<Self>, request: &Request) -> bool {
        let members = explain::newest(world).settled().members;
        match request {
            Request::Put { .. } | Request::Get { .. } => true,
            Request::Change(Change::Join(node)) => world.config().storage().minus(members).has(*node),
            Request::Change(Change::Leave(node) | Change::ForceLeave(node)) => {
                members.has(*node) && members.len() > world.config().replicas
            }
        }
    }

    fn request_on(request: &Request) -> Option<(NodeId, Text)> {
        match *request {
            Request::Put { .. } | Request::Get { .. } => None,
            Request::Change(Change::Join(node)) => Some((node, text!("hash-ring-board-did-add", node))),
            Request::Change(Change::Leave(node) | Change::ForceLeave(node)) => {
                Some((node, text!("hash-ring-board-did-remove", node)))
            }
        }
    }

    fn timeout(_: &World<Self>, node: NodeId) -> &'static [Timer] {
        if node.is_client() { &[Timer::Retry] } else { &[Timer::Resend, Timer::Handoff] }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        world.timers(node).next().is_some()
    }

    fn timeout_words(_: &World<Self>, node: NodeId) -> Text {
        match node {
            VIEW_COORDINATOR => text!("hash-ring-board-time-out"),
            _ if node.is_client() => text!("hash-ring-board-try-again"),
            _ => text!("hash-ring-board-hand-off"),
        }
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match request {
            Request::Put { value, .. } => text!("hash-ring-board-save", value),
            Request::Get { key } => text!("hash-ring-board-open", key),
            Request::Change(Change::Join(_)) => text!("hash-ring-board-add"),
            Request::Change(Change::Leave(_)) => text!("hash-ring-board-remove"),
            Request::Change(Change::ForceLeave(_)) => text!("hash-ring-board-force-out"),
        }
    }

    fn wording(_: &World<Self>, from: NodeId, message: &Message) -> Wording {
        let (words, epoch) = match message {
            Message::Query { view, key, .. } => (text!("hash-ring-board-ask", key), Some(view.epoch)),
            Message::Value { epoch, item: Some(item), .. } => (about("hash-ring-board-answer", item), Some(*epoch)),
            Message::Value { epoch, item: None, .. } => (text!("hash-ring-board-nothing"), Some(*epoch)),
            Message::Store { view, item, .. }
            | Message::StoreFor { view, item, .. }
            | Message::Handoff { view, item, .. } => (about("hash-ring-board-store", item), Some(view.epoch)),
            Message::Stored { epoch, .. } => (text!("hash-ring-board-stored"), Some(*epoch)),
            Message::Taken { epoch, version, .. } => {
                (text!("hash-ring-board-taken", number = version.number), Some(*epoch))
            }
            Message::Stale { view } if from != VIEW_COORDINATOR => (text!("hash-ring-board-stale"), Some(view.epoch)),
            Message::Stale { view } | Message::Announce { view } => (announcement(*view), Some(view.epoch)),
            Message::Change { change, .. } => (Self::request_words(&Request::Change(*change), None), None),
            Message::Changed { .. } => (text!("hash-ring-board-changed"), None),
            Message::Ready { epoch } => (text!("hash-ring-board-ready"), Some(*epoch)),
            Message::Pull { view } => (text!("hash-ring-board-pull"), Some(view.epoch)),
            Message::Copy { view, items } => match &items[..] {
                [(_, item)] => (about("hash-ring-board-copy", item), Some(view.epoch)),
                _ => (text!("hash-ring-board-copies", count = items.len()), Some(view.epoch)),
            },
        };
        let things = match message {
            Message::Copy { items, .. } => items.iter().map(|(_, item)| item.value.to_string()).collect(),
            _ => Vec::from_iter(message.item().map(|item| item.value.to_string())),
        };
        let formal = text!("picture-value", value = <Self as Protocol>::KINDS[message.kind()]);
        Wording { words, formal, era: epoch, things }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Delivered { to, message: Message::Copy { view, items }, .. } => {
                take_over(event, *to, *view, items)
            }
            TraceEvent::Delivered { to, message: Message::Value { .. }, .. } => half_a_quorum(event.after, *to),
            TraceEvent::Delivered { to, message: Message::Taken { key, version, .. }, .. } => {
                let hint = event.after.node(*to).disk.hints.0.get(key).filter(|hint| hint.item.version > *version)?;
                Some(Remark::refuses(*to, "hint", about("hash-ring-board-keeps", &hint.item)))
            }
            TraceEvent::Wrote { node, write: Write::Hint { hint, .. }, .. } => Some(match hint {
                Some(Hint { item, owners, .. }) => {
                    let words = text!("hash-ring-board-holds-for", value = item.value, owners = explain::list(*owners));
                    Remark::says(*node, "hint", words)
                }
                None => Remark::says(*node, "hint", text!("hash-ring-board-deletes-hint")),
            }),
            TraceEvent::Sent { from, message, .. } => answer(event, *from, message),
            TraceEvent::Noted { node, note } => comment(event, *node, note),
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

/// A text about a value and its version.
fn about(id: &'static str, item: &Item) -> Text {
    text!(id, value = item.value, number = item.version.number)
}

fn announcement(view: View) -> Text {
    if view.is_changing() { text!("hash-ring-board-handover") } else { text!("hash-ring-board-switch") }
}

/// What a node says as it sends a letter.
fn answer(Event { before, after, .. }: &Event<'_, HashRing>, node: NodeId, message: &Message) -> Option<Remark> {
    let config = after.config();
    // No rule of the sheet decides what a key's only owner answers.
    let rule = if config.replicas > 1 { "replicas" } else { "" };
    Some(match message {
        Message::Value { item: None, .. } => Remark::says(node, rule, text!("hash-ring-board-has-nothing")),
        Message::Value { item: Some(item), .. } if after.node(node).disk == before.node(node).disk => {
            Remark::says(node, rule, about("hash-ring-board-has", item))
        }
        Message::Stored { .. } | Message::Taken { .. } => {
            let held = &before.node(node).disk.items;
            let (_, item) = after.node(node).disk.items.iter().find(|(key, item)| held.get(*key) != Some(item))?;
            let is_changing = explain::newest(after).is_changing();
            Remark::says(node, if is_changing { "both" } else { rule }, about("hash-ring-board-stores", item))
        }
        Message::Handoff { item, .. } => Remark::says(node, "hint", about("hash-ring-board-sends-copy", item)),
        Message::Copy { items, .. } => {
            Remark::says(node, "handover", about("hash-ring-board-sends-copy", &items.first()?.1))
        }
        _ => return None,
    })
}

/// Why a person keeps waiting, although a majority of the old owners has answered.
fn half_a_quorum(world: &World<HashRing>, person: NodeId) -> Option<Remark> {
    let config = world.config();
    let State::Client(client) = world.node(person).state? else { return None };
    let Call { request, phase: Phase::Querying { heard, .. } } = client.call.as_ref()? else { return None };
    let old_view = View { next: None, ..client.view };
    let has_old_owners = config.replicas > 1 && old_view.is_quorum(&config.places, request.key()?, *heard);
    has_old_owners.then(|| Remark::refuses(person, "both", text!("hash-ring-board-needs-new-owners")))
}

/// What a new owner does with the first key of a copy.
fn take_over(event: &Event<'_, HashRing>, node: NodeId, view: View, items: &[KeyCopy]) -> Option<Remark> {
    let (key, copy) = items.first()?;
    let disk = event.after.node(node).disk;
    if view.epoch < disk.view(event.after.config()).epoch {
        return Some(Remark::refuses(node, "views", text!("hash-ring-board-ignores-copy")));
    }
    let kept = disk.items.get(key)?;
    Some(match event.before.node(node).disk.items.get(key) {
        _ if kept != copy => Remark::refuses(node, "version", about("hash-ring-board-keeps", kept)),
        Some(held) if held.version > copy.version => {
            Remark::says(node, "version", about("hash-ring-board-overwrites", copy))
        }
        _ => Remark::says(node, "handover", about("hash-ring-board-takes-copy", copy)),
    })
}

fn comment(Event { before, after, .. }: &Event<'_, HashRing>, node: NodeId, note: &Note) -> Option<Remark> {
    let config = after.config();
    Some(match note {
        Note::Settles { view } if explain::keys(after).is_empty() => {
            return placement(after, explain::newest(before).members, view.members);
        }
        Note::Settles { view } => Remark::says(node, "handover", text!("hash-ring-board-settles", epoch = view.epoch)),
        Note::Adopted { drops: 1.., .. } => Remark::says(node, "handover", text!("hash-ring-board-deletes")),
        Note::Rejected { .. } if config.bugs.checks_owner => {
            Remark::refuses(node, "views", text!("hash-ring-board-disowns"))
        }
        Note::Rejected { epoch, .. } => {
            let own = after.node(node).disk.view(config).epoch;
            Remark::refuses(node, "views", text!("hash-ring-board-rejects", epoch, own))
        }
        Note::Skips { servers } => {
            let rule = if config.sloppy { "silent" } else { "replicas" };
            Remark::says(node, rule, text!("hash-ring-board-skips", servers = explain::list(*servers)))
        }
        Note::Substitutes { substitute, .. } => {
            Remark::says(node, "silent", text!("hash-ring-board-substitutes", substitute))
        }
        _ => return None,
    })
}

/// What the server that has joined or left says about its sample keys.
fn placement(world: &World<HashRing>, before: Nodes, after: Nodes) -> Option<Remark> {
    let places = &world.config().places;
    let node = after.minus(before).or(before.minus(after)).iter().next()?;
    let partners: Vec<NodeId> = sample::moves(places, before, after)
        .filter(|(old, new)| node == *old || node == *new)
        .map(|(old, new)| if old == node { new } else { old })
        .collect();
    let count = partners.len();
    let servers = explain::list(partners.into_iter().collect());
    let id = if after.has(node) { "hash-ring-board-takes-keys" } else { "hash-ring-board-gives-keys" };
    let rule = if places.virtual_nodes() > 1 { "points" } else { "ring" };
    (count > 0).then(|| Remark::says(node, rule, text!(id, count, servers)))
}
