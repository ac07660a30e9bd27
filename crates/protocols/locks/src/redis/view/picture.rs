//! A lock's picture: when each server has whose key, when each client thinks that it has the lock, and the writes.

use quorum_kernel::{
    NodeId, NodeRef, World,
    inspect::{Cargo, ClockRow, Clocks, Item, Picture, PictureInfo, PictureSource},
    text,
};

use crate::redis::{
    Client, Deployment, Key, Lock, Message, Note, Pass, Redis, Role, State, Store, Timer, Token, spec::explain::holders,
};

pub const fn picture<K: Deployment>() -> PictureInfo<Lock<K>> {
    PictureInfo { draw, cargo }
}

type Span = (u32, u32, Item);

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Set(set) => Cargo::Item(Item::of(set.token.client, "lock-key")),
        Message::Write { pass, .. } => Cargo::Item(Item::of(pass.token.client, "counter-write")),
        Message::Replicate(_) => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}

pub fn client<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> Option<&Client> {
    if let Some(State::Client(client)) = world.node(node).state { Some(client) } else { None }
}

pub fn redis<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> Option<&Redis> {
    if let Some(State::Redis(redis)) = world.node(node).state { Some(redis) } else { None }
}

/// A Redis server's keys. Those of a server that's down are on its disk, if it saves them.
pub fn store<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> &Store {
    redis(world, node).map_or(&world.node(node).disk.redis.store, |redis| &redis.store)
}

/// The write that a note reports, with its client and the counter's new value.
pub fn write(note: &Note) -> Option<(NodeId, u32)> {
    if let Note::Accepted { pass, value } = note { Some((pass.token.client, *value)) } else { None }
}

/// The client whose update is lost because a write of this value follows the earlier ones.
pub fn victim(earlier: impl Iterator<Item = (NodeId, u32)>, value: u32) -> Option<NodeId> {
    earlier.last().filter(|(_, old)| value <= *old).map(|(client, _)| client)
}

fn key(token: Token) -> Item {
    Item { words: text!("locks-picture-key", client = token.client), ..Item::of(token.client, "lock-key") }
}

fn belief(Pass { token, fence }: Pass) -> Item {
    let detail = (fence > 0).then(|| text!("locks-fence", fence));
    Item { words: text!("locks-picture-holds"), detail, ..Item::of(token.client, "lock-held") }
}

/// The spans that have ended, and when the one that hasn't began.
fn past<K: Deployment>(source: &PictureSource<'_, Lock<K>>, id: NodeId) -> (Vec<Span>, Option<u32>) {
    let (mut spans, mut open) = (Vec::new(), None);
    for &(at, _, note) in source.notes.iter().filter(|(_, node, _)| *node == id) {
        let write = |pass: Pass, words| (at, at, Item { words, ..Item::of(pass.token.client, "counter-write") });
        match *note {
            Note::Acquired(pass) => open = Some((at, belief(pass))),
            Note::Locked(pass) => {
                spans.extend(open.replace((at, key(pass.token))).map(|(from, item)| (from, at, item)))
            }
            Note::Ended { .. } | Note::Unlocked { .. } | Note::Expired { .. } => {
                spans.extend(open.take().map(|(from, item)| (from, at, item)));
            }
            Note::Accepted { pass, value } => {
                let words = text!("locks-picture-adds", before = value.saturating_sub(1), value);
                let earlier =
                    source.notes_of(id).take_while(|other| !std::ptr::eq(*other, note)).filter_map(self::write);
                let (.., item) = write(pass, words);
                spans.push((at, at, item.wrong_if(victim(earlier, value).is_some())));
            }
            Note::Rejected(pass) => spans.push(write(pass, text!("locks-picture-rejected"))),
            _ => {}
        }
    }
    (spans, open.map(|(from, _)| from))
}

fn draw<K: Deployment>(source: &PictureSource<'_, Lock<K>>) -> Picture {
    let (world, now) = (source.world, source.now);
    let (before, after) = (world.config().ttl * 3 / 2, world.config().ttl + 20);
    let row = |node: NodeRef<'_, Lock<K>>| {
        let (mut spans, since) = past(source, node.id);
        let timer = |wanted: Timer| source.timers.iter().find(|(id, timer, ..)| (*id, **timer) == (node.id, wanted));
        if let Some(holding) = client(world, node.id).and_then(Client::holding) {
            // A paused client doesn't notice that its time is up.
            let limit = timer(Timer::Valid).filter(|_| !world.config().bugs.no_expiry);
            let until = limit.map_or(now + after, |(.., due)| now.max(*due));
            spans.push((since.unwrap_or(now), until, belief(holding.pass).wrong_if(holders(world).count() > 1)));
        } else if let Some(owner) = redis(world, node.id).and_then(|redis| redis.store.owner()) {
            let (set, due) = timer(Timer::Expire(Key::Lock)).map_or((0, now + after), |(.., set, due)| (*set, *due));
            spans.push((since.unwrap_or(set), due, key(owner)));
        }
        let status = match node.state {
            Some(State::Resource) => Some(text!("locks-picture-counter", value = node.disk.resource.value)),
            Some(State::Redis(redis)) if redis.role == Role::Resting => Some(text!("locks-silent")),
            Some(State::Redis(redis)) if redis.role == Role::Replica => Some(text!("locks-replica")),
            Some(State::Redis(redis)) if let fence @ 1.. = redis.store.last_token() => {
                Some(text!("locks-picture-last-token", fence))
            }
            _ => None,
        };
        ClockRow { node: node.id, status, clock: None, spans }
    };
    let (clients, servers): (Vec<_>, Vec<_>) = world.nodes().map(row).partition(|row| row.node.is_client());
    Picture::Clocks(Clocks { before, after, rows: [clients, servers].concat(), stamps: Vec::new() })
}
