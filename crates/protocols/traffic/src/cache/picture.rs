//! Under load, the picture is the flow of queries to the database. Otherwise, it's the rows in the cache and the database.

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf, Station},
    text,
};

use super::{CACHE, Cache, DATABASE, Message, Row, State};
use crate::users::picture::{flow, job};

pub const PICTURE: PictureInfo<Cache> = PictureInfo { draw, cargo };

fn draw(source: &PictureSource<'_, Cache>) -> Picture {
    let (world, config) = (source.world, source.world.config());
    let database = world.node(DATABASE);
    let cached = if let Some(State::Cache(entries)) = world.node(CACHE).state { Some(&entries.rows) } else { None };
    if config.users.dials.load > 0 {
        let jobs = match database.state {
            Some(State::Database(own)) => own.queue.iter().map(|query| job(world, query.call)).collect(),
            _ => Vec::new(),
        };
        let router = (CACHE, Some(text!("cache-picture-rows", count = cached.map_or(0, |rows| rows.len()))));
        return flow(source, vec![router], vec![Station { node: DATABASE, status: None, jobs, limit: config.queue }]);
    }
    let is_outdated = |row: &Row| database.disk.rows.get(&row.key).is_some_and(|newest| newest.version > row.version);
    let copies =
        cached.into_iter().flat_map(|rows| rows.values()).map(|row| copy(&row.key, &row.value, is_outdated(row)));
    let rows = database.disk.rows.values().map(|row| {
        let next = if let Some(State::Database(own)) = database.state { own.next_value(&row.key) } else { None };
        Item { detail: next.map(|value| text!("cache-picture-next", value = &**value)), ..stored(&row.key, &row.value) }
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
