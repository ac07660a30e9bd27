//! Each node's tables. A row has its customer's face and color, so that you can follow an order through all of them.

use quorum_kernel::{
    NodeId, Text, World,
    inspect::{Cargo, Database, Item, ItemState, Picture, PictureInfo, PictureSource, Table},
    text,
};

use super::{
    BROKER, Body, Bug, Call, Checkout, Envelope, Message, ORDERS, Operation, Order, OrderId, PAYMENTS, PROVIDER,
    Payment, PaymentState, STOCK, Status, Ticket, TicketState,
    progress::{is_at_rest, is_half_done, memory, overpaid},
};

pub const PICTURE: PictureInfo<Checkout> = PictureInfo { draw, cargo };

/// How many rows a table shows.
const ROWS_MAX: usize = 3;
/// An inbox only grows, so it shows fewer.
const INBOX_ROWS_MAX: usize = 1;

type Shop = World<Checkout>;
type Notes<'a> = [(u32, NodeId, &'a Text)];

fn draw(&PictureSource { world, notes, .. }: &PictureSource<'_, Checkout>) -> Picture {
    let free = world.node(STOCK).disk.free_tickets(world.config().tickets).count();
    Picture::Databases(vec![
        service(world, ORDERS, orders(world)),
        Database { node: BROKER, status: None, tables: vec![queue(world)] },
        Database { status: Some(text!("checkout-free", count = free)), ..service(world, STOCK, tickets(world)) },
        service(world, PAYMENTS, payments(world)),
        Database { node: PROVIDER, status: None, tables: vec![statement(world, notes), keys(world)] },
    ])
}

/// Keeps the newest rows and the wrong ones. The first place then says how many more there are.
fn table(title: Text, rows: impl IntoIterator<Item = Item>, room: usize) -> Table {
    let mut items = Vec::from_iter(rows);
    let hidden = items.len().saturating_sub(room);
    for _ in 0..hidden {
        items.remove(items.iter().position(|item| item.state != ItemState::Wrong).unwrap_or(0));
    }
    if hidden > 0 {
        items.insert(0, Item { words: text!("picture-more", n = hidden), ..Item::new(Item::GAP) });
    }
    Table { title, is_durable: true, items, lost: Vec::new() }
}

/// To a lesson, a row is its kind and its order: `charge c1.1`.
fn row(kind: &str, order: OrderId, words: Text) -> Item {
    Item { words, ..Item::of(order.customer, format!("{kind} {order}")) }
}

pub fn message(Envelope { order, body }: Envelope) -> Item {
    row("message", order, body.words())
}

fn key(order: OrderId, key: u32) -> Item {
    row("key", order, text!("checkout-key", key))
}

fn call(Call { key, order, operation }: Call) -> Item {
    let (kind, words) = match operation {
        Operation::Charge(_) => ("charge", text!("checkout-body-charge")),
        Operation::Refund => ("refund", text!("checkout-body-refund")),
    };
    Item { detail: Some(text!("checkout-key", key)), ..row(kind, order, words) }
}

/// A service's own table, its outbox and its inbox. A variant lacks one of them, or uses its memory.
pub fn service(world: &Shop, node: NodeId, own: Table) -> Database {
    let (disk, bug) = (world.node(node).disk, world.config().bug_of(node));
    let outbox = table(text!("checkout-table-outbox"), disk.outbox.iter().copied().map(message), ROWS_MAX);
    let inbox = table(text!("checkout-table-inbox"), disk.inbox.iter().copied().map(message), INBOX_ROWS_MAX);
    let memory = Table { is_durable: false, ..table(text!("checkout-table-memory"), in_memory(world, node), ROWS_MAX) };
    let tables = match bug {
        Some(Bug::WriteThenPublish) => vec![own, Table { lost: lost_commands(world), ..memory }, inbox],
        Some(Bug::OutboxAfterCommit) => vec![own, Table { lost: lost_commands(world), ..outbox }, inbox],
        Some(Bug::NoInbox) => vec![own, outbox],
        Some(Bug::InboxInMemory) => vec![own, outbox, memory],
        Some(Bug::PublishThenWrite) => vec![own, memory, outbox, inbox],
        Some(Bug::KeyAfterCharge) => vec![own, Table { lost: lost_keys(world), ..memory }, outbox, inbox],
        Some(Bug::RefundInMemory) => vec![own, Table { lost: lost_refunds(world), ..memory }, outbox, inbox],
        _ => vec![own, outbox, inbox],
    };
    Database { node, status: None, tables }
}

fn in_memory(world: &Shop, node: NodeId) -> Vec<Item> {
    let Some(service) = memory(world, node) else { return Vec::new() };
    let refunds = service.unsaved_refunds.iter().map(|order| Envelope { order: *order, body: Body::Refund });
    let messages = service.unsent.iter().chain(&service.handled).copied().chain(refunds).map(message);
    messages.chain(service.unsaved_payment.map(|(payment, _)| key(payment.order, payment.key))).collect()
}

/// The commands that belong to the orders' last steps, but that no node has.
fn lost_commands(world: &Shop) -> Vec<Item> {
    let orders = world.node(ORDERS).disk;
    let commands = orders.orders.iter().flat_map(|(&order, &Order { status, card, ticket })| {
        let bodies = match status {
            Status::Reserving => vec![Body::Reserve],
            Status::Charging => vec![Body::Charge(card)],
            Status::Confirmed => Vec::from_iter(ticket.map(Body::Ship)),
            Status::SoldOut => Vec::new(),
            Status::Declined => vec![Body::Release],
            Status::TimedOut => vec![Body::Refund, Body::Release],
        };
        bodies.into_iter().map(move |body| Envelope { order, body })
    });
    let is_kept = |command: &Envelope| {
        orders.outbox.contains(command)
            || memory(world, ORDERS).is_some_and(|service| service.unsent.contains(command))
            || world.node(BROKER).disk.queued().any(|other| other == *command)
            || world.node(command.body.receiver()).disk.inbox.contains(command)
    };
    commands.filter(|command| !is_kept(command)).map(message).collect()
}

/// The keys of the charges that the payment service has no record of.
fn lost_keys(world: &Shop) -> Vec<Item> {
    let unsaved = memory(world, PAYMENTS).and_then(|service| service.unsaved_payment).map(|(payment, _)| payment.key);
    let is_known = |key| unsaved == Some(key) || world.node(PAYMENTS).disk.payments.contains_key(&key);
    let charges = world.node(PROVIDER).disk.statement.iter().filter(|call| call.operation != Operation::Refund);
    charges.filter(|call| !is_known(call.key)).map(|call| key(call.order, call.key)).collect()
}

/// The refunds that the payment service has acknowledged, but will never make.
fn lost_refunds(world: &Shop) -> Vec<Item> {
    let disk = world.node(PAYMENTS).disk;
    let kept = disk.payments.values().filter(|it| matches!(it.state, PaymentState::Charging(_) | PaymentState::Paid));
    let is_planned = |order| memory(world, PAYMENTS).is_some_and(|service| service.unsaved_refunds.contains(&order));
    let refunds = kept.map(|payment| Envelope { order: payment.order, body: Body::Refund });
    refunds.filter(|refund| disk.inbox.contains(refund) && !is_planned(refund.order)).map(message).collect()
}

pub fn is_stuck(world: &Shop, order: OrderId) -> bool {
    is_half_done(world, order) && is_at_rest(world, order)
}

pub fn queue(world: &Shop) -> Table {
    table(text!("checkout-table-queued"), world.node(BROKER).disk.queued().map(message), ROWS_MAX)
}

pub fn orders(world: &Shop) -> Table {
    let rows = world.node(ORDERS).disk.orders.iter().map(|(&id, order)| {
        let detail = text!(match order.status {
            Status::Reserving => "checkout-row-saved",
            Status::Charging => "checkout-row-charging",
            Status::Confirmed => "checkout-row-confirmed",
            Status::SoldOut => "checkout-row-sold-out",
            Status::Declined => "checkout-row-declined",
            Status::TimedOut => "checkout-row-canceled",
        });
        let is_stuck = is_stuck(world, id);
        let detail = Some(if is_stuck { text!("checkout-row-stuck") } else { detail });
        let item = Item { detail, ..row("order", id, text!("checkout-row-order")) };
        item.final_if(order.status == Status::Confirmed).wrong_if(is_stuck)
    });
    table(text!("checkout-table-orders"), rows, ROWS_MAX)
}

pub fn tickets(world: &Shop) -> Table {
    let disk = world.node(STOCK).disk;
    let rows = disk.tickets.iter().map(|(&order, &Ticket { number, state })| {
        let (detail, is_wrong) = match state {
            TicketState::Reserved => ("checkout-row-reserved", is_stuck(world, order)),
            TicketState::Shipped => ("checkout-row-shipped", disk.shipped().filter(|it| it.1 == number).count() > 1),
            TicketState::Released => ("checkout-row-released", false),
        };
        let item = Item { detail: Some(text!(detail)), ..row("ticket", order, text!("checkout-row-ticket", number)) };
        item.final_if(state == TicketState::Shipped).wrong_if(is_wrong)
    });
    table(text!("checkout-table-tickets"), rows, ROWS_MAX)
}

pub fn payments(world: &Shop) -> Table {
    let rows = world.node(PAYMENTS).disk.payments.values().map(|payment @ &Payment { order, state, .. }| {
        let detail = text!(match state {
            PaymentState::Charging(_) => "checkout-row-charging",
            PaymentState::Canceling(_) => "checkout-row-refund-due",
            PaymentState::Paid => "checkout-row-paid",
            PaymentState::Refunding(_) => "checkout-row-refunding",
            PaymentState::Refunded => "checkout-row-refunded",
            PaymentState::Unpaid => "checkout-row-unpaid",
        });
        Item { detail: Some(detail), ..key(order, payment.open_call().map_or(payment.key, |call| call.key)) }
    });
    table(text!("checkout-table-payments"), rows, ROWS_MAX)
}

/// A charge is wrong if it's the order's second one, or if its money is gone for good.
pub fn statement(world: &Shop, notes: &Notes<'_>) -> Table {
    let calls = &world.node(PROVIDER).disk.statement;
    let rows = calls.iter().enumerate().map(|(index, own)| {
        let is_repeat = calls[..index].iter().any(|it| (it.order, it.operation) == (own.order, own.operation));
        let is_lost = || overpaid(world, own.order) > 0 && is_at_rest(world, own.order);
        call(*own).wrong_if(own.operation != Operation::Refund && (is_repeat || is_lost()))
    });
    let mut rows = Vec::from_iter(rows);
    if let Some((later_rows, refund)) = failed_refund(world, notes) {
        rows.insert(rows.len().saturating_sub(later_rows), refund);
    }
    table(text!("checkout-table-statement"), rows, ROWS_MAX)
}

/// The last refund that has found no charge, and how many rows have come after it. Only a note is left of such a refund.
fn failed_refund(world: &Shop, notes: &Notes<'_>) -> Option<(usize, Item)> {
    let index = notes.iter().rposition(|(.., note)| note.id == "checkout-finds-no-charge")?;
    let is_about = |customer: &NodeId| *notes[index].2 == text!("checkout-finds-no-charge", customer);
    let customer = world.members().client_ids().find(is_about)?;
    let later =
        notes[index..].iter().filter(|(.., note)| ["checkout-charges", "checkout-refunds"].contains(&&*note.id));
    let (words, detail) = (Body::Refund.words(), Some(text!("checkout-row-failed")));
    Some((later.count(), Item { words, detail, color: 0, ..Item::of(customer, "failed refund") }))
}

pub fn keys(world: &Shop) -> Table {
    let disk = world.node(PROVIDER).disk;
    let rows = disk.keys.values().map(|(call, _)| key(call.order, call.key));
    let pruned = disk.statement.iter().enumerate().filter(|(index, call)| {
        !disk.keys.contains_key(&call.key) || disk.statement[index + 1..].iter().any(|later| later.key == call.key)
    });
    let lost = pruned.map(|(_, call)| key(call.order, call.key)).collect();
    Table { lost, ..table(text!("checkout-table-keys"), rows, ROWS_MAX - 1) }
}

fn cargo(sent: &Message) -> Cargo {
    match *sent {
        Message::Order { order, .. } => Cargo::Item(row("order", order, text!("checkout-row-order"))),
        Message::Publish(envelope) | Message::Deliver { envelope, .. } => Cargo::Item(message(envelope)),
        Message::Charge { key, order, card } => {
            Cargo::Item(call(Call { key, order, operation: Operation::Charge(card) }))
        }
        Message::Refund { key, order } => Cargo::Item(call(Call { key, order, operation: Operation::Refund })),
        Message::Subscribe => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
