//! What cards and letters show: extra fields, from which the text makes their words, and the keys on each card.

use quorum_game::table::Token;
use quorum_kernel::{
    NodeId, World,
    inspect::{self, Field, KeyOwner},
    text,
};

use crate::hash_ring::{Config, HashRing, Item, Message, Nodes, State, View};

/// A card has no room for a view with more storage nodes.
const CARD_NODES_MAX: u32 = 2;

/// A node's memory. In a small cluster, a client also has the parts of its view.
pub fn memory(config: &Config, state: &State) -> Vec<Field> {
    let mut fields = inspect::fields(state);
    if let State::Client(client) = state
        && config.storage().len() <= CARD_NODES_MAX
    {
        let View { epoch, members, next, .. } = client.view;
        let next = next.unwrap_or(members);
        let (change, nodes) = match (next.minus(members), members.minus(next)) {
            (Nodes::NONE, Nodes::NONE) => ("none", members),
            (Nodes::NONE, leaving) => ("leave", leaving),
            (joining, _) => ("join", joining),
        };
        let nodes = Field::one("nodes", nodes.to_string().replace(' ', ", "));
        fields.push(Field::fields("uses", vec![Field::one("number", epoch), Field::one("change", change), nodes]));
    }
    fields
}

/// A message's fields. One that spreads a view also says whether that starts a handover. One that carries a single value
/// also has that value's label.
pub fn message(message: &Message) -> Vec<Field> {
    let mut fields = inspect::fields(message);
    match message {
        Message::Announce { view } | Message::Stale { view } => fields.push(handover(*view)),
        Message::Copy { items, .. } => {
            if let [(key, item)] = items.as_slice() {
                fields.extend([Field::one("key", key), Field::one("label", label(item))]);
            }
        }
        _ => fields.extend(message.item().map(|item| Field::one("label", label(item)))),
    }
    fields
}

/// A value with its version's number, such as `pizza v1`.
pub fn label(item: &Item) -> String {
    format!("{} v{}", item.value, item.version.number)
}

pub fn token(Item { version, value }: &Item) -> Token {
    Token { words: Some(text!("hash-ring-board-version", number = version.number)), ..Token::of(value) }
}

fn handover(view: View) -> Field {
    Field::one("handover", if view.is_changing() { "yes" } else { "no" })
}

/// The keys on each card. If a key's owner hasn't got it, it's shown on a node that has, or not at all.
pub fn only_stored_keys(world: &World<HashRing>, owners: &mut [KeyOwner]) {
    let has = |node: NodeId, key: &str| world.node(node).disk.items.contains_key(key);
    let mut missing = Vec::new();
    for KeyOwner { node, keys } in &mut *owners {
        missing.extend(keys.extract_if(.., |key| !has(*node, key)));
    }
    for key in missing {
        if let Some(holder) = owners.iter_mut().find(|owner| has(owner.node, &key)) {
            holder.keys.push(key);
        }
    }
}
