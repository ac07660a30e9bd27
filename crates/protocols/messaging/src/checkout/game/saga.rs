//! The board for a shop with a single ticket. It shows how an order is canceled, and what other customers see of that.

use quorum_game::table::{Column, Exhibit, Mood, Person, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::table::{self, PLACES, last_order, shelf};
use crate::checkout::{
    Checkout, Config, ORDERS, PAYMENTS, PROVIDER, STOCK, Status, picture,
    progress::{is_at_rest, overpaid, status},
};

type Shop = World<Checkout>;

pub fn is_saga(config: &Config) -> bool {
    config.tickets == 1
}

/// The stock only matters if customers compete for it.
pub fn servers(config: &Config) -> Vec<NodeId> {
    let stock = (config.members.clients > 1).then_some(STOCK);
    stock.into_iter().chain([ORDERS, PAYMENTS, PROVIDER]).collect()
}

pub fn draw(world: &Shop, past: &[TraceEvent<Checkout>]) -> Table {
    Table {
        people: world.members().client_ids().map(|node| customer(world, node)).collect(),
        rows: Vec::new(),
        columns: servers(world.config()).into_iter().map(|node| column(world, past, node)).collect(),
        ring: None,
        alarm: world.members().client_ids().find_map(|node| damage(world, node)).map(|(alarm, _)| alarm),
    }
}

fn free_tickets(world: &Shop) -> usize {
    world.node(STOCK).disk.free_tickets(world.config().tickets).count()
}

/// The alarm about a customer's last order, and what they get instead of a fair deal.
fn damage(world: &Shop, customer: NodeId) -> Option<(Text, Text)> {
    let order = last_order(world, customer);
    if overpaid(world, order) > 0 && is_at_rest(world, order) {
        Some((text!("checkout-board-alarm-no-refund"), text!("checkout-board-paid-for-nothing")))
    } else if world.node(STOCK).disk.shipped().count() > 1 {
        Some((text!("checkout-board-alarm-sold-twice"), text!("checkout-board-same-seat")))
    } else if status(world, order) == Some(Status::SoldOut) && free_tickets(world) > 0 {
        Some((text!("checkout-board-alarm-empty-seat"), text!("checkout-board-no-ticket")))
    } else {
        None
    }
}

fn customer(world: &Shop, node: NodeId) -> Person {
    let (person, order) = (table::customer(world, node), last_order(world, node));
    if let Some((_, words)) = damage(world, node) {
        let prize = Some(Token { words: Some(words), ..person.prize.unwrap_or_default() });
        return Person { status: text!("checkout-board-upset"), mood: Mood::Hurt, prize, ..person };
    }
    let (id, mood) = match (status(world, order), world.node(PROVIDER).disk.charges_and_refunds(|it| it == order)) {
        (Some(Status::SoldOut), _) => ("checkout-board-told-sold-out", Mood::Calm),
        (Some(Status::TimedOut), (0, _)) => ("checkout-board-canceled", Mood::Calm),
        (Some(Status::TimedOut), (_, 0)) => ("checkout-board-waits-for-refund", Mood::Waiting),
        (Some(Status::TimedOut), _) => ("checkout-board-refunded", Mood::Calm),
        _ => return person,
    };
    Person { status: Text::new(id), mood, ..person }
}

fn column(world: &Shop, past: &[TraceEvent<Checkout>], node: NodeId) -> Column {
    let customers = usize::from(world.members().clients);
    let shelves = match node {
        ORDERS => vec![shelf(picture::orders(world), customers)],
        STOCK => vec![shelf(picture::tickets(world), customers)],
        PAYMENTS => {
            let memory = picture::service(world, node, picture::payments(world)).tables.into_iter();
            let memory = memory.filter(|table| !table.is_durable).map(|table| shelf(table, 1));
            [shelf(picture::payments(world), customers)].into_iter().chain(memory).collect()
        }
        _ => {
            let notes = Vec::from_iter(past.iter().filter_map(|event| {
                if let TraceEvent::Noted { node, note } = event { Some((0, *node, note)) } else { None }
            }));
            vec![shelf(picture::statement(world, &notes), PLACES * customers)]
        }
    };
    Column {
        status: (node == STOCK).then(|| text!("checkout-free", count = free_tickets(world))),
        exhibits: shelves.into_iter().map(Exhibit::Shelf).collect(),
        ..Column::of(node)
    }
}
