//! The keys on each server, and what each client holds or has seen. A place in the lock's queue is a numbered ticket.

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    NodeId, NodeRef,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, SHELF_MAX, Shelf},
    text,
};

use super::state_table::saved_store;
use crate::etcd::{
    Etcd,
    database::{Answer, Command},
    message::{Api, Message},
    state::{Client, LOCK, State},
    store::{Event, KeyValue, Store},
    txn::{Op, Revision},
};

pub const PICTURE: PictureInfo<Etcd> = PictureInfo { draw, cargo };

/// The revision that created a key is its number in the queue.
fn ticket(owner: NodeId, created: Revision) -> Item {
    Item { words: text!("etcd-picture-ticket", number = created), ..Item::of(owner, format!("ticket {created}")) }
}

fn seen(Event { revision, key, after }: &Event) -> Item {
    let item = stored(key, after.as_ref().map_or("–", |after| &after.value));
    Item { detail: Some(text!("etcd-revision", revision)), ..item }
}

/// `newest` is the store with the highest revision, which decides whether the client's key still exists.
fn client_items(id: NodeId, client: &Client, holders: usize, newest: Option<&Store>) -> Vec<Item> {
    let claim = client.claim.iter().map(|claim| {
        let key = newest.and_then(|store| store.keys.get(&claim.key));
        let has_key = key.is_some_and(|key| key.create_revision == claim.created);
        let (detail, state) = match (client.holds, has_key) {
            (true, true) if holders == 1 => ("etcd-picture-first", ItemState::Final),
            (true, _) => ("etcd-picture-first", ItemState::Wrong),
            (false, false) => ("etcd-picture-ticket-outdated", ItemState::Open),
            (false, true) if client.lease != Some(claim.lease) => ("etcd-picture-given-up", ItemState::Open),
            (false, true) => ("etcd-picture-waits", ItemState::Open),
        };
        Item { detail: Some(text!(detail)), state, ..ticket(id, claim.created) }
    });
    claim.chain(client.seen.iter().skip(client.seen.len().saturating_sub(SHELF_MAX - 1)).map(seen)).collect()
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Etcd>) -> Picture {
    let holders = world.nodes().filter(|node| node.state.and_then(State::client).is_some_and(|it| it.holds)).count();
    let stores: Vec<_> = world.servers().map(|node| saved_store(node.disk)).collect();
    let newest = stores.iter().max_by_key(|store| store.revision);
    let key = |own: &KeyValue| {
        let mut others = stores.iter().filter_map(|store| store.keys.get(&own.key));
        copy(&own.key, &own.value, others.any(|other| other.mod_revision > own.mod_revision))
    };
    let shelf = |node: NodeRef<'_, Etcd>| {
        if let Some(client) = node.state.and_then(State::client) {
            return Shelf::new(node.id, client_items(node.id, client, holders, newest));
        }
        let store = saved_store(node.disk);
        let queue = store.by_age(LOCK).into_iter();
        let tickets = queue.filter_map(|place| Some(ticket(place.value.parse().ok()?, place.create_revision)));
        Shelf::new(node.id, tickets.chain(store.keys.values().filter(|it| !it.key.starts_with(LOCK)).map(|it| key(it))))
    };
    Picture::Shelves(world.nodes().map(shelf).collect())
}

/// What a client asks for, in words.
fn asked(command: &Command) -> Option<Item> {
    let words = match command {
        Command::Grant { .. } => text!("etcd-picture-grant"),
        Command::Revoke { .. } => text!("etcd-picture-revoke"),
        Command::Txn(txn) => match txn.then.first()? {
            Op::Put { key, .. } if key.starts_with(LOCK) => text!("etcd-picture-join"),
            Op::Put { key, value, .. } if txn.compare.is_some() => {
                text!("etcd-picture-put-if", key = **key, value = **value)
            }
            Op::Put { key, value, .. } => text!("etcd-picture-put", key = **key, value = **value),
            Op::Get { key, .. } => text!("etcd-picture-get", key = **key),
            Op::Delete { key } => text!("etcd-picture-delete", key = **key),
            Op::Oldest { .. } | Op::Newest { .. } => text!("etcd-picture-ahead"),
        },
        Command::Compact { .. } | Command::ReadIndex { .. } => return None,
    };
    Some(Item { words, ..Item::new(command) })
}

/// What an answer says. `None` if it only says that the call succeeded.
fn answered(answer: &Answer) -> Option<Item> {
    let words = match &answer.result {
        Err(error) => text!("etcd-picture-error", error = error.to_string()),
        Ok(outcome) if outcome.took_else => text!("etcd-picture-else"),
        Ok(outcome) if outcome.changed => return None,
        Ok(outcome) => match outcome.found.first()? {
            Some(found) if found.key.starts_with(LOCK) => text!("etcd-picture-ticket", number = found.create_revision),
            Some(found) => return Some(stored(&found.key, &found.value)),
            None => text!("etcd-picture-no-key"),
        },
    };
    Some(Item { words, ..Item::new(answer) })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Api(Api::Events { events, .. }) => events.last().map_or(Cargo::Plain, |last| Cargo::Item(seen(last))),
        Message::Api(Api::Request { command, .. }) => asked(command).map_or(Cargo::Plain, Cargo::Item),
        Message::Api(Api::Response { answer, .. }) => answered(answer).map_or(Cargo::Plain, Cargo::Item),
        Message::Api(Api::KeepAlive { .. } | Api::LeaseStatus { .. }) | Message::Raft(_) => Cargo::Hidden,
        Message::Api(_) | Message::Counter(_) => Cargo::Plain,
    }
}
