//! Shared queries about the state of a world, and the texts that explain why a property is true or false.

use quorum_kernel::{Arg, NodeId, Status, Text, World, text};

use crate::redis::{Client, Deployment, Ghost, Lock, Redis, State, Token};

/// Every client that isn't down, with its memory.
pub fn clients<K: Deployment>(world: &World<Lock<K>>) -> impl Iterator<Item = (NodeId, &Client)> {
    world.nodes().filter_map(|node| match node.state {
        Some(State::Client(client)) => Some((node.id, client)),
        _ => None,
    })
}

/// Every Redis server that isn't down, with its memory.
pub fn stores<K: Deployment>(world: &World<Lock<K>>) -> impl Iterator<Item = (NodeId, &Redis)> {
    world.servers().filter_map(|node| match node.state {
        Some(State::Redis(redis)) => Some((node.id, redis)),
        _ => None,
    })
}

/// The clients that think they hold the lock.
pub fn holders<K: Deployment>(world: &World<Lock<K>>) -> impl Iterator<Item = NodeId> {
    clients(world).filter(|(_, client)| client.holding().is_some()).map(|(id, _)| id)
}

/// Abandoned keys: each server that still has one, and the token of the client that no longer needs it.
pub fn orphans<K: Deployment>(world: &World<Lock<K>>) -> impl Iterator<Item = (NodeId, Token)> {
    let owned = stores(world).filter_map(|(id, redis)| Some((id, redis.store.owner()?)));
    owned.filter(|(_, token)| !clients(world).any(|(_, client)| client.token() == Some(*token)))
}

pub fn exclusion<K: Deployment>(ghost: &Ghost, world: &World<Lock<K>>) -> Text {
    match ghost.writer {
        None => text!("locks-nothing-written"),
        Some(writer) => {
            let value = world.node(world.config().resource()).disk.resource.value;
            text!("locks-written", value, writes = ghost.writes, node = writer.client)
        }
    }
}

pub fn one_holder<K: Deployment>(_: &Ghost, world: &World<Lock<K>>) -> Text {
    let holders: Vec<_> = holders(world).collect();
    match holders.as_slice() {
        [] => text!("locks-held-by-nobody"),
        [one] => text!("locks-held-by", node = one),
        several => text!("locks-held-by-several", nodes = several.iter().copied().collect::<Arg>()),
    }
}

pub fn lock_frees<K: Deployment>(_: &Ghost, world: &World<Lock<K>>) -> Text {
    match orphans(world).next() {
        None => text!("locks-no-orphan"),
        Some((node, token)) => {
            let has_crashed = world.node(token.client).status == Status::Down;
            let id = if has_crashed { "locks-orphan-of-crashed" } else { "locks-orphan" };
            text!(id, node, owner = token.client)
        }
    }
}

pub fn incremented<K: Deployment>(ghost: &Ghost, _: &World<Lock<K>>) -> Text {
    match ghost.writes {
        0 => text!("locks-nothing-written"),
        writes => text!("locks-writes", writes),
    }
}
