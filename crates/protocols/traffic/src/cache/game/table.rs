//! The cache as a picture: a price in the database, its copy in the cache, and what each person's app holds.

use quorum_common::picture::stored;
use quorum_game::table::{self, Column, Exhibit, Mood, Person, Shelf, ShelfForm, Table};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect::Item, text};

use crate::{
    cache::{CACHE, Cache, DATABASE, Message, Row, Token, Visit, Write, picture, spec, web::Phase},
    users,
};

/// The things that a lesson can give a picture and a name, besides its keys.
const LEASE: &str = "permit";
const INCOME: &str = "income";

type Events = [TraceEvent<Cache>];

/// A lease as the number on a letter or a ticket. A cache without leases shows none.
pub fn lease(world: &World<Cache>, token: Token) -> Option<u32> {
    (!world.config().bugs.no_leases).then(|| token.serial())
}

pub fn draw(world: &World<Cache>, past: &Events) -> Table {
    let stuck = stuck_row(world);
    let clients = || world.members().client_ids();
    let misled = clients().find(|client| had_stale_hit(past, *client));
    let alarm = match (stuck, misled) {
        (Some(row), _) => Some(text!("cache-board-alarm-stuck", value = &*row.value)),
        (None, Some(person)) => Some(text!("cache-board-alarm-stale", person)),
        (None, None) => None,
    };
    let people = clients().map(|node| person(world, past, node)).collect();
    Table::new(people, vec![cache(world, past, alarm.is_some()), database(world)], alarm)
}

/// An outdated copy that no Delete is going to remove.
fn stuck_row(world: &World<Cache>) -> Option<&Row> {
    spec::stale_row(world).filter(|row| {
        let deletes_it = |message: &Message| matches!(message, Message::Delete { key, .. } if *key == row.key);
        !world.node(DATABASE).disk.deletions.contains_key(&row.key)
            && !world.in_flight().any(|letter| deletes_it(letter.message))
    })
}

/// Whether a client's latest request got a copy that the database had already replaced.
fn had_stale_hit(past: &Events, client: NodeId) -> bool {
    let (mut commits, mut is_stale) = (Vec::new(), false);
    for event in past {
        match event {
            TraceEvent::Wrote { write: Write::Commit { row, .. }, .. } => commits.push(row),
            TraceEvent::Invoked { client: own, .. } if *own == client => is_stale = false,
            TraceEvent::Sent { to, message: Message::Hit { row, .. }, .. } if *to == client => {
                is_stale = commits.iter().any(|newer| newer.key == row.key && newer.version > row.version);
            }
            _ => {}
        }
    }
    is_stale
}

fn item(row: &Row) -> Item {
    Item { words: text!("picture-value", value = &*row.value), ..stored(&row.key, &row.value) }
}

fn shelf(title: Text, form: ShelfForm, items: Vec<Item>, lost: Vec<Item>) -> Exhibit {
    Exhibit::Shelf(Shelf { title: Some(title), form, items, lost, places: 1 })
}

fn cache(world: &World<Cache>, past: &Events, has_done_harm: bool) -> Column {
    let entries = spec::entries(world);
    let copy = |(row, is_outdated): (&Row, bool)| match (is_outdated, has_done_harm) {
        (true, false) => Item { color: 0, ..item(row) },
        _ => item(row).wrong_if(is_outdated),
    };
    let copies: Vec<_> = picture::copies(world).map(copy).collect();
    // An empty cache shows the last copy that it has deleted or rejected.
    let last_set = past.iter().rev().find_map(|event| match event {
        TraceEvent::Delivered { message: Message::Set { row, .. }, .. } if copies.is_empty() => Some(item(row)),
        _ => None,
    });
    let mut exhibits = vec![shelf(text!("cache-board-copy"), ShelfForm::Memory, copies, Vec::from_iter(last_set))];
    if !world.config().bugs.no_leases {
        let number = entries.and_then(|entries| entries.leases.values().next()).map_or(0, |token| token.serial());
        exhibits.push(Exhibit::Era { caption: text!("cache-board-valid-lease"), number });
    }
    let status = picture::copies(world).any(|(_, is_outdated)| is_outdated).then(|| text!("cache-board-is-outdated"));
    Column { status, exhibits, ..Column::of(CACHE) }
}

fn database(world: &World<Cache>) -> Column {
    let status = match picture::rows(world).find_map(|(_, next)| next) {
        Some(value) => Some(text!("cache-board-will-save", value)),
        None => (!world.node(DATABASE).disk.deletions.is_empty()).then(|| text!("cache-board-is-deleting")),
    };
    let rows = picture::rows(world).map(|(row, _)| item(row)).collect();
    let exhibits = vec![shelf(text!("cache-board-price"), ShelfForm::Disk, rows, Vec::new())];
    Column { status, exhibits, ..Column::of(DATABASE) }
}

fn price(thing: &str, value: &str) -> table::Token {
    table::Token { words: Some(text!("picture-value", value)), ..table::Token::of(&thing) }
}

fn person(world: &World<Cache>, past: &Events, node: NodeId) -> Person {
    let users = users::at(world, node);
    let open = users.and_then(|users| users.open.values().next()).map(|open| &open.visit);
    let stuck = stuck_row(world);
    let (status, mood, prize) = match (open, users.and_then(|users| users.last.as_ref())) {
        (Some(Visit { phase, .. }), _) => {
            let (status, prize) = waiting(world, phase);
            (status, Mood::Waiting, prize)
        }
        (None, Some(Visit { key, phase: Phase::Writing(value) })) => match stuck.filter(|row| row.key == *key) {
            Some(row) => (text!("cache-board-is-losing"), Mood::Hurt, Some(price(INCOME, &row.value))),
            None => (text!("cache-board-is-charging"), Mood::Calm, Some(price(INCOME, value))),
        },
        (None, Some(Visit { phase: Phase::Got(row), .. })) => {
            // The app's lease is in use until its Set arrives.
            let era = world.in_flight().find_map(|letter| match letter.message {
                Message::Set { token, .. } if letter.from == node => lease(world, *token),
                _ => None,
            });
            let prize = Some(table::Token { era, ..price(&row.key, &row.value) });
            if stuck == Some(row) || had_stale_hit(past, node) {
                (text!("cache-board-is-misled"), Mood::Hurt, prize)
            } else if *row == world.node(DATABASE).disk.row(&row.key) {
                (text!("cache-board-has-price"), Mood::Happy, prize)
            } else {
                (text!("cache-board-had-price"), Mood::Calm, prize)
            }
        }
        (None, _) => (text!("cache-board-is-hungry"), Mood::Calm, None),
    };
    Person { prize, ..Person::new(node, status, mood) }
}

/// What a person is waiting for, and what their app holds meanwhile.
fn waiting(world: &World<Cache>, phase: &Phase) -> (Text, Option<table::Token>) {
    match phase {
        Phase::Asking | Phase::Got(_) => (text!("cache-board-is-asking"), None),
        Phase::Waiting => (text!("cache-board-is-waiting"), None),
        Phase::Reading(token) => {
            let ticket = lease(world, *token).map(|era| table::Token { era: Some(era), ..table::Token::of(&LEASE) });
            (text!("cache-board-is-reading"), ticket)
        }
        Phase::Bypassing => (text!("cache-board-is-reading"), None),
        Phase::Writing(value) => (text!("cache-board-is-writing", value = &**value), None),
    }
}
