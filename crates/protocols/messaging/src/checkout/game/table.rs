//! The databases' tables as shelves, and the customers with their money and their tickets.

use quorum_game::table::{Column, Exhibit, Mood, Person, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect, text};

use crate::checkout::{
    BROKER, Body, Checkout, Config, Envelope, Message, ORDERS, OrderId, PAYMENTS, PROVIDER, STOCK, State, picture,
};

/// The thing that a lesson can give a picture and a name.
const TICKET: &str = "ticket";
/// A customer's money at the start, and a ticket's price.
const SAVINGS: i64 = 90;
const PRICE: i64 = 30;
/// Room for a row and its duplicate.
pub const PLACES: usize = 2;

type Shop = World<Checkout>;

/// The servers on the board. Giving keys a lifetime says that a level is about the payment.
pub fn servers(config: &Config) -> [NodeId; 3] {
    if config.key_life.is_some() { [BROKER, PAYMENTS, PROVIDER] } else { [ORDERS, BROKER, STOCK] }
}

pub fn draw(world: &Shop, past: &[TraceEvent<Checkout>]) -> Table {
    let column = |node| Column {
        exhibits: shelves(world, past, node).into_iter().map(Exhibit::Shelf).collect(),
        ..Column::of(node)
    };
    Table {
        people: world.members().client_ids().map(|node| customer(world, node)).collect(),
        rows: Vec::new(),
        columns: servers(world.config()).into_iter().map(column).collect(),
        ring: None,
        alarm: world.members().client_ids().find_map(|node| damage(world, node)).map(|(alarm, _)| alarm),
    }
}

pub fn last_order(world: &Shop, customer: NodeId) -> OrderId {
    OrderId { customer, number: world.node(customer).disk.last_number }
}

/// The alarm about a customer's last order, and what they get instead of a fair deal.
fn damage(world: &Shop, customer: NodeId) -> Option<(Text, Text)> {
    let order = last_order(world, customer);
    if world.node(PROVIDER).disk.charges_and_refunds(|other| other == order).0 > 1 {
        return Some((text!("checkout-board-alarm-twice"), text!("checkout-board-paid-twice")));
    }
    picture::is_stuck(world, order).then(|| (text!("checkout-board-alarm-stuck"), text!("checkout-board-no-ticket")))
}

pub fn customer(world: &Shop, node: NodeId) -> Person {
    let order = last_order(world, node);
    let has_ticket = world.node(STOCK).disk.shipped().any(|(other, _)| other == order);
    let is_waiting = matches!(world.node(node).state, Some(State::Customer(it)) if it.0.current().is_some());
    let ticket = has_ticket.then(|| Token::of(&TICKET));
    let (status, mood, prize) = match damage(world, node) {
        Some((_, words)) => {
            let prize = Token { words: Some(words), ..ticket.unwrap_or_default() };
            ("checkout-board-upset", Mood::Hurt, Some(prize))
        }
        None if has_ticket => ("checkout-board-has-ticket", Mood::Happy, ticket),
        None if is_waiting => ("checkout-board-waits", Mood::Waiting, None),
        None => ("checkout-board-wants", Mood::Calm, None),
    };
    let (charges, refunds) = world.node(PROVIDER).disk.charges_and_refunds(|other| other.customer == node);
    let balance = (refunds..charges).fold(SAVINGS, |balance, _| balance - PRICE);
    let wallet = Exhibit::Coins { balance, promised: Vec::new(), is_locked: false };
    Person { prize, exhibits: vec![wallet], ..Person::new(node, text!(status), mood) }
}

pub fn shelf(inspect::Table { title, is_durable, items, lost }: inspect::Table, places: usize) -> Shelf {
    if is_durable {
        Shelf { title: Some(title), form: ShelfForm::Disk, items, lost, places }
    } else {
        Shelf { title: None, form: ShelfForm::Memory, items, lost, places }
    }
}

fn shelves(world: &Shop, past: &[TraceEvent<Checkout>], node: NodeId) -> Vec<Shelf> {
    let customers = usize::from(world.members().clients);
    // The order service shows how it sends, and the other two show how they receive.
    let (own, places, left_out) = match node {
        BROKER => return vec![shelf(picture::queue(world), PLACES)],
        PROVIDER => return vec![shelf(picture::statement(world, &[]), PLACES), shelf(picture::keys(world), PLACES)],
        ORDERS => (picture::orders(world), customers, "checkout-table-inbox"),
        STOCK => (picture::tickets(world), customers, "checkout-table-outbox"),
        _ => (picture::payments(world), PLACES, "checkout-table-outbox"),
    };
    let mut shelves = Vec::new();
    for mut table in picture::service(world, node, own).tables.into_iter().filter(|it| it.title.id != left_out) {
        if table.title.id == "checkout-table-inbox" {
            table.items = world.node(node).disk.inbox.iter().copied().map(picture::message).collect();
        }
        if node == ORDERS && !table.is_durable {
            table.lost.extend(discarded(past).map(picture::message));
        }
        shelves.push(shelf(table, if shelves.is_empty() { places } else { PLACES }));
    }
    shelves
}

/// The reservations that the order service has thrown away, because it didn't know their orders.
fn discarded(past: &[TraceEvent<Checkout>]) -> impl Iterator<Item = Envelope> {
    let mut last = None;
    past.iter().filter_map(move |event| match event {
        TraceEvent::Delivered { message: Message::Deliver { envelope, .. }, .. } => {
            last = Some(*envelope).filter(|envelope| matches!(envelope.body, Body::Reserved(_)));
            None
        }
        TraceEvent::Noted { note, .. } if note.id == "checkout-has-no-order" => last,
        _ => None,
    })
}
