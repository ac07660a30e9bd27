//! The data types on the board: each person's cart with its dots, the dots that they know were removed, and their sign
//! and stock if those are in use.

use quorum_game::table::{Exhibit, Mood, Person, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect::Item, text};

use crate::crdt::{
    Cart, Config, Counter, Crdt, Merge, Request, Shop, Vector, Write,
    picture::{self, dots},
    spec::undoes,
    types::Dot,
};

/// Room for two items, or for one with two dots.
const PLACES: usize = 2;

/// An update, with the updates that its peer had seen by then.
struct Update<'a> {
    id: Dot,
    request: &'a Request,
    seen: &'a Vector,
}

/// How a peer's data differs from what its updates mean.
#[derive(Clone, Copy)]
enum Damage<'a> {
    Returned(&'a str),
    Missing(&'a str),
    /// The sign doesn't have this value, which was written last.
    Overwritten(&'a str),
    Oversold,
}

/// A merge by union ignores dots, so the board leaves them out.
pub fn shows_dots(config: &Config) -> bool {
    config.merge != Merge::ByUnion
}

pub fn dot_name((peer, number): Dot) -> Text {
    text!("crdt-board-dot", peer, number)
}

pub fn draw(world: &World<Crdt>, past: &[TraceEvent<Crdt>]) -> Table {
    let updates: Vec<_> = past.iter().filter_map(update).collect();
    let damages: Vec<_> = world.nodes().map(|node| (node.id, damage(node.disk, &updates))).collect();
    let alarm = damages.iter().find_map(|(_, damage)| *damage).map(|damage| match damage {
        Damage::Returned(item) => text!("crdt-board-alarm-returned", item),
        Damage::Missing(item) => text!("crdt-board-alarm-missing", item),
        Damage::Overwritten(_) => text!("crdt-board-alarm-outdated"),
        Damage::Oversold => text!("crdt-board-alarm-oversold"),
    });
    let people = damages.iter().map(|(node, damage)| person(world, *node, *damage, alarm.is_some())).collect();
    Table::new(people, Vec::new(), alarm)
}

fn update(event: &TraceEvent<Crdt>) -> Option<Update<'_>> {
    let TraceEvent::Wrote { node, write: Write(shop, Some(request)), .. } = event else { return None };
    Some(Update { id: (*node, shop.seen.of(*node)), request, seen: &shop.seen })
}

fn damage<'a>(shop: &'a Shop, updates: &[Update<'a>]) -> Option<Damage<'a>> {
    let known = || updates.iter().filter(|update| shop.seen.covers(update.id));
    let is_undone = |earlier: &Update<'_>| {
        known().any(|later| {
            later.id != earlier.id && later.seen.covers(earlier.id) && undoes(later.request, earlier.request)
        })
    };
    let (mut wanted, mut last_sign) = (Vec::new(), None);
    // The updates are in the order in which they were really made, whatever their timestamps say.
    for update in known().filter(|update| !is_undone(update)) {
        match update.request {
            Request::Add { item } => wanted.push(&**item),
            Request::Set { value } => last_sign = Some(&**value),
            _ => {}
        }
    }
    let (stock, sign, items) = shop.values();
    let returned = items.iter().copied().find(|item| !wanted.contains(item)).map(Damage::Returned);
    returned
        .or_else(|| wanted.iter().copied().find(|item| !items.contains(item)).map(Damage::Missing))
        .or_else(|| last_sign.filter(|value| sign != Some(*value)).map(Damage::Overwritten))
        .or((stock < 0).then_some(Damage::Oversold))
}

fn person(world: &World<Crdt>, node: NodeId, damage: Option<Damage<'_>>, is_broken: bool) -> Person {
    let shop = world.node(node).disk;
    let (status, mood) = match damage {
        Some(Damage::Returned(_)) => (text!("crdt-board-pays"), Mood::Hurt),
        Some(Damage::Missing(item)) => (text!("crdt-board-lacks", item), Mood::Hurt),
        Some(Damage::Overwritten(_)) => (text!("crdt-board-old-sign"), Mood::Hurt),
        Some(Damage::Oversold) => (text!("crdt-board-owes", count = -shop.stock.value()), Mood::Hurt),
        None if world.nodes().any(|other| other.disk != shop) => (text!("crdt-board-differs"), Mood::Calm),
        None => (text!("crdt-board-in-sync"), if is_broken { Mood::Calm } else { Mood::Happy }),
    };
    let prize = match damage {
        Some(Damage::Returned(thing)) => Some(Token::of(&thing)),
        _ => None,
    };
    let has_sign = world.nodes().any(|node| node.disk.sign.is_some());
    let has_stock = world.nodes().any(|node| node.disk.stock != Counter::default());
    let has_cart = !(has_sign || has_stock) || world.nodes().any(|node| node.disk.cart != Cart::default());
    let shelves = [
        has_cart.then(|| cart(world.config(), &shop.cart, damage)),
        (has_cart && shows_dots(world.config())).then(|| removed(world, &shop.cart)),
        has_sign.then(|| sign(shop, damage)),
        has_stock.then(|| stock(shop)),
        has_stock.then(|| sales(world, shop)),
    ];
    let exhibits = shelves.into_iter().flatten().map(Exhibit::Shelf).collect();
    Person { prize, exhibits, ..Person::new(node, status, mood) }
}

fn shelf(title: Text, items: Vec<Item>, places: usize) -> Shelf {
    Shelf { title: Some(title), ..Shelf::new(ShelfForm::Plain, items, places) }
}

fn cart(config: &Config, cart: &Cart, damage: Option<Damage<'_>>) -> Shelf {
    let dotted = |(item, dot): (&str, Dot)| Item { detail: Some(dot_name(dot)), ..Item::of(dot.0, item) };
    let items = if shows_dots(config) { dots(cart).map(dotted).collect() } else { picture::cart(cart) };
    let has_returned = |item: &Item| matches!(damage, Some(Damage::Returned(wrong)) if wrong == item.value);
    let items = items.iter().map(|item| item.clone().wrong_if(has_returned(item))).collect();
    let lost = if let Some(Damage::Missing(item)) = damage { vec![Item::new(item)] } else { Vec::new() };
    Shelf { lost, ..shelf(text!("crdt-board-cart"), items, PLACES) }
}

/// The dots that a cart has seen, and no longer has. They do the job of tombstones.
fn removed(world: &World<Crdt>, cart: &Cart) -> Shelf {
    let seen = world.members().iter().flat_map(|peer| (1..=cart.adds.of(peer)).map(move |number| (peer, number)));
    let gone = seen.filter(|dot| dots(cart).all(|(_, kept)| kept != *dot));
    let lost = gone.map(|dot| Item { words: dot_name(dot), ..Item::of(dot.0, format!("{}.{}", dot.0, dot.1)) });
    Shelf { lost: lost.collect(), ..shelf(text!("crdt-board-removed"), Vec::new(), PLACES) }
}

fn sign(shop: &Shop, damage: Option<Damage<'_>>) -> Shelf {
    let written =
        picture::sign(shop).into_iter().map(|item| item.wrong_if(matches!(damage, Some(Damage::Overwritten(_)))));
    let lost = if let Some(Damage::Overwritten(value)) = damage { vec![Item::new(value)] } else { Vec::new() };
    Shelf { lost, ..shelf(text!("crdt-board-sign"), written.collect(), PLACES) }
}

fn stock(shop: &Shop) -> Shelf {
    let left = Item { words: text!("crdt-board-left", count = shop.stock.value()), ..picture::stock(shop) };
    shelf(text!("crdt-board-stock"), vec![left], 1)
}

/// The sales that a peer knows about, by seller.
fn sales(world: &World<Crdt>, shop: &Shop) -> Shelf {
    let counts = world.members().iter().map(|peer| (peer, shop.stock.subtracted.of(peer)));
    let sale =
        |(peer, count): (NodeId, u32)| Item { words: text!("crdt-board-sold", peer, count), ..Item::of(peer, "sale") };
    let items = counts.filter(|(_, count)| *count > 0).map(sale).collect();
    shelf(text!("crdt-board-sales"), items, world.members().clients.into())
}
