//! Under load, the picture is the flow of queries to the database. Otherwise, it's the rows in the cache and the database.

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    World,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf, Station},
    text,
};

use super::{CACHE, Cache, DATABASE, Message, Row, State, spec};
use crate::users::picture::{flow, job};

pub const PICTURE: PictureInfo<Cache> = PictureInfo { draw, cargo };

/// The cache's rows, each with whether the database has a newer one.
pub fn copies(world: &World<Cache>) -> impl Iterator<Item = (&Row, bool)> {
    let is_outdated =
        |row: &Row| world.node(DATABASE).disk.rows.get(&row.key).is_some_and(|it| it.version > row.version);
    spec::entries(world).into_iter().flat_map(|entries| entries.rows.values()).map(move |row| (row, is_outdated(row)))
}

/// The database's rows, each with the value that it's about to save.
pub fn rows(world: &World<Cache>) -> impl Iterator<Item = (&Row, Option<&str>)> {
    let node = world.node(DATABASE);
    let running = if let Some(State::Database(own)) = node.state { Some(own) } else { None };
    node.disk.rows.values().map(move |row| (row, running.and_then(|own| Some(&**own.next_value(&row.key)?))))
}

fn draw(source: &PictureSource<'_, Cache>) -> Picture {
    let (world, config) = (source.world, source.world.config());
    if config.users.dials.load > 0 {
        let jobs = match world.node(DATABASE).state {
            Some(State::Database(own)) => own.queue.iter().map(|query| job(world, query.call)).collect(),
            _ => Vec::new(),
        };
        let router =
            (CACHE, Some(text!("cache-picture-rows", count = spec::entries(world).map_or(0, |it| it.rows.len()))));
        return flow(source, vec![router], vec![Station { node: DATABASE, status: None, jobs, limit: config.queue }]);
    }
    let copies = copies(world).map(|(row, is_outdated)| copy(&row.key, &row.value, is_outdated));
    let rows = rows(world).map(|(row, next)| Item {
        detail: next.map(|value| text!("cache-picture-next", value)),
        ..stored(&row.key, &row.value)
    });
    Picture::Shelves(vec![Shelf::new(CACHE, copies), Shelf::new(DATABASE, rows)])
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Hit { row, .. } | Message::Set { row, .. } | Message::Row { row, .. } => {
            Cargo::Item(stored(&row.key, &row.value))
        }
        _ => Cargo::Plain,
    }
}
