//! The lock as a picture: Redis's key with its lease, the people who believe that they hold it, and the likes that it
//! protects.

use quorum_common::property::notes;
use quorum_game::table::{Column, Exhibit, Lease, Mood, Person, Table, Token};
use quorum_kernel::{NodeId, Status, Text, TraceEvent, World, text};

use crate::redis::{
    self, Deployment, Holding, Key, Lock, Note, Phase, Reply, Role, Stage, Timer,
    spec::explain::holders,
    view::picture::{self, client, redis},
};

/// The things that a lesson can give a picture and a name.
pub const KEY: &str = "key";
pub const LIKE: &str = "like";

pub type Past<K> = [TraceEvent<Lock<K>>];

/// What has gone wrong, and for whom.
pub struct Damage {
    pub alarm: Text,
    pub victims: Vec<NodeId>,
}

/// A fencing token as the number on a letter or a key. Without fencing, there's none.
pub fn era(fence: u32) -> Option<u32> {
    (fence > 0).then_some(fence)
}

/// The ID in a key, once Redis compares those: “Ada2” for her second attempt.
pub fn id<K: Deployment>(world: &World<Lock<K>>, redis::Token { client, boot, number }: redis::Token) -> Option<Text> {
    let attempt = if boot > 1 { format!("{boot}.{number}") } else { number.to_string() };
    (!world.config().bugs.deletes_anyones).then(|| text!("locks-board-id", person = client, attempt))
}

/// The time that a client thinks its lock has left. There's nothing to show while keys never expire.
pub fn own_lease<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> Option<Lease> {
    let config = world.config();
    let left = world.ticks_left(node, &Timer::Valid).filter(|_| !config.bugs.no_expiry)?;
    Some(Lease { left, of: config.ttl })
}

/// `counted` is the thing that the resource counts.
pub fn draw<K: Deployment>(world: &World<Lock<K>>, past: &Past<K>, counted: &str, damage: Option<Damage>) -> Table {
    let config = world.config();
    let mut people: Vec<_> = config.members.client_ids().map(|node| person(world, node)).collect();
    for person in &mut people {
        if damage.as_ref().is_some_and(|damage| damage.victims.contains(&person.node)) {
            person.mood = Mood::Hurt;
        }
    }
    let columns = config.stores().map(|node| lock_server(world, node)).chain([counter(world, past, counted)]);
    Table::new(people, columns.collect(), damage.map(|damage| damage.alarm))
}

/// The accepted writes, each with its client.
pub fn writes<K: Deployment>(past: &Past<K>) -> impl Iterator<Item = (NodeId, u32)> {
    notes(past).filter_map(|(_, note)| picture::write(note))
}

/// The first client whose write was overwritten, and the value that did that.
pub fn lost_write<K: Deployment>(past: &Past<K>) -> Option<(NodeId, u32)> {
    writes(past).enumerate().find_map(|(at, (_, value))| Some((picture::victim(writes(past).take(at), value)?, value)))
}

pub fn damage<K: Deployment>(world: &World<Lock<K>>, past: &Past<K>) -> Option<Damage> {
    if let Some((victim, _)) = lost_write(past) {
        return Some(Damage { alarm: text!("locks-board-alarm-lost", person = victim), victims: vec![victim] });
    }
    // Without tokens, or once Redis has lost its keys, two holders are only a step on the way to a lost like.
    let config = world.config();
    let has_failed_over = notes(past).any(|(_, note)| matches!(note, Note::Promoted { .. }));
    deleted_key(past).or_else(|| two_holders(world).filter(|_| config.fencing && config.persist && !has_failed_over))
}

fn deleted_key<K: Deployment>(past: &Past<K>) -> Option<Damage> {
    notes(past).find_map(|(_, note)| match note {
        Note::Unlocked { held, by } if held != by => {
            Some(Damage { alarm: text!("locks-board-alarm-deleted", person = held.client), victims: vec![held.client] })
        }
        _ => None,
    })
}

/// Two holders whose own clocks agree with them.
pub fn two_holders<K: Deployment>(world: &World<Lock<K>>) -> Option<Damage> {
    let has_time = |node: &NodeId| world.ticks_left(*node, &Timer::Valid).is_some_and(|left| left > 0);
    let victims: Vec<_> = holders(world).filter(has_time).collect();
    (victims.len() > 1).then(|| Damage { alarm: text!("locks-board-alarm-holders"), victims })
}

fn lock_server<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> Column {
    let config = world.config();
    let store = picture::store(world, node);
    // A key on a replica or on disk has no timer yet. It will get its whole time to live.
    let lease = store.get(Key::Lock).and_then(|entry| entry.px).map(|of| {
        let left = world.ticks_left(node, &Timer::Expire(Key::Lock)).unwrap_or(of);
        Lease { left, of }
    });
    let mut exhibits = vec![Exhibit::Key { holder: store.owner().map(|token| token.client), lease }];
    if config.has_fencing_tokens() && !config.bugs.clients_count {
        exhibits.push(Exhibit::Era { caption: text!("locks-board-last-token"), number: store.last_token() });
    }
    let role = redis(world, node).map(|redis| redis.role);
    let status = match role {
        Some(Role::Replica) => Some(text!("locks-board-is-replica")),
        Some(Role::Resting) => Some(text!("locks-board-is-resting")),
        Some(Role::Master) | None => {
            store.owner().and_then(|token| id(world, token)).map(|id| text!("locks-board-has-id", id))
        }
    };
    Column { is_leader: config.has_replica() && role == Some(Role::Master), status, exhibits, ..Column::of(node) }
}

fn counter<K: Deployment>(world: &World<Lock<K>>, past: &Past<K>, counted: &str) -> Column {
    let node = world.config().resource();
    let resource = world.node(node).disk.resource;
    let due = writes(past).map(|_| 1).sum();
    let mut exhibits = vec![Exhibit::Score { thing: counted.to_owned(), count: resource.value, due }];
    if world.config().has_fencing_tokens() {
        exhibits.push(Exhibit::Era { caption: text!("locks-board-highest-token"), number: resource.highest });
    }
    Column { exhibits, ..Column::of(node) }
}

fn person<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> Person {
    let without_key = |status, mood| Person::new(node, status, mood);
    let Some(client) = client(world, node) else { return without_key(text!("locks-board-is-off"), Mood::Calm) };
    match (&client.phase, client.last) {
        (Phase::Holding(holding), _) => holder(world, node, holding),
        (Phase::Trying(_), _) => without_key(text!("locks-board-is-asking"), Mood::Waiting),
        (Phase::Waiting, _) => without_key(text!("locks-board-is-waiting"), Mood::Waiting),
        (Phase::Idle, None) => without_key(text!("locks-board-is-idle"), Mood::Calm),
        (Phase::Idle, Some(Reply::Written(value))) => {
            Person { prize: Some(Token::of(&LIKE)), ..without_key(text!("locks-board-is-done", value), Mood::Happy) }
        }
        (Phase::Idle, Some(Reply::Refused)) => without_key(text!("locks-board-is-rejected"), Mood::Calm),
        (Phase::Idle, Some(Reply::TooLate)) => without_key(text!("locks-board-is-too-late"), Mood::Calm),
        (Phase::Idle, Some(Reply::Unknown)) => without_key(text!("locks-board-is-unsure"), Mood::Calm),
    }
}

fn holder<K: Deployment>(world: &World<Lock<K>>, node: NodeId, Holding { pass, stage, .. }: &Holding) -> Person {
    let status = match stage {
        Stage::Reading => text!("locks-board-is-reading"),
        Stage::Working(value) => text!("locks-board-is-working", value),
        Stage::Checked(value) => text!("locks-board-is-checked", value),
        Stage::Writing(value) => text!("locks-board-is-writing", value),
    };
    // A frozen client doesn't see its time run out.
    let lease = own_lease(world, node).filter(|_| world.node(node).status == Status::Up);
    let key = Token { era: era(pass.fence), lease, ..Token::of(&KEY) };
    Person { prize: Some(key), ..Person::new(node, status, Mood::Happy) }
}
