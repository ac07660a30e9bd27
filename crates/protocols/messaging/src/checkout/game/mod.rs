//! The checkout on the board. Five servers don't fit on a phone, so it shows the three that take an order, or the three
//! that take its payment, or those that cancel it.
//!
//! What the checkout's letters say, where a service can be interrupted, and what the servers say.

mod saga;
mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Arg, Effect, Kinds, NodeId, Status, Text, TraceEvent, World, text};

use super::{
    Answer, BROKER, Body, Change, Checkout, Envelope, Message, ORDERS, Operation, PAYMENTS, PROVIDER, Request, Timer,
    Write,
};
use saga::is_saga;

impl Playable for Checkout {
    const LETTERS: &'static [&'static str] =
        &["order", "publish", "confirm", "reserve", "charge", "ack", "call", "answer", "other"];
    const NEEDED_RULES: NeededRules = &[
        ("outbox", &["write-then-publish", "publish-then-write", "outbox-after-commit"]),
        ("relay", &["acks-first"]),
        ("inbox", &["no-inbox", "inbox-in-memory", "inbox-after-commit"]),
        ("key", &["key-after-charge", "new-key-per-retry"]),
        ("refund", &["refunds-at-once", "stops-charging", "refund-in-memory"]),
        ("late", &["confirms-after-cancel", "publishes-newest-first"]),
        ("reserve", &["no-reservation"]),
    ];

    /// A level can hold the letters that start an order or a payment, and let the rest of the saga run by itself.
    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Order { .. } => "order",
            Message::Publish(Envelope { body: Body::Reserve, .. }) => "publish",
            Message::Confirm(Envelope { body: Body::Reserve, .. }) => "confirm",
            Message::Deliver { envelope: Envelope { body: Body::Reserve, .. }, .. } => "reserve",
            Message::Deliver { envelope: Envelope { body: Body::Charge(_), .. }, .. } => "charge",
            // An acknowledgment only has an offset, and those two messages are the first ones in their queues.
            Message::Ack { offset: 0 } => "ack",
            Message::Charge { .. } | Message::Refund { .. } => "call",
            Message::Answer { .. } => "answer",
            _ => "other",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        world.timers(node).copied().find(|timer| *timer == Timer::Reconnect && world.node(BROKER).status == Status::Up)
    }

    fn step_words(effect: &Effect<Self>) -> Option<(String, Text)> {
        let (word, step) = match effect {
            Effect::Write { write: Write::Commit(changes), .. } => {
                let rows: Arg = changes.iter().map(|change| text!(row(change).1)).collect();
                (row(changes.first()?).0, text!("checkout-board-step-save", rows))
            }
            Effect::Send {
                to,
                message: message @ (Message::Publish(_) | Message::Ack { .. } | Message::Charge { .. }),
            } => (Self::letter(message), text!("checkout-board-step-send", to = *to, words = words(message))),
            _ => return None,
        };
        Some((word.to_owned(), step))
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        const DEADLINES: &[Timer] = &[Timer::Deadline(NodeId::client(1), 1), Timer::Deadline(NodeId::client(2), 1)];
        match node {
            ORDERS if is_saga(world.config()) => DEADLINES,
            // A payment service that's running repeats its calls long before their keys expire.
            PROVIDER if world.node(PAYMENTS).status == Status::Down => &[Timer::Prune(1), Timer::Prune(2)],
            _ => &[Timer::Retry, Timer::Call(1), Timer::Call(2)],
        }
    }

    fn is_impatient(_: &World<Self>, node: NodeId) -> bool {
        node != PROVIDER && node != ORDERS
    }

    fn timeout_words(_: &World<Self>, node: NodeId) -> Text {
        text!(match node {
            PROVIDER => "checkout-board-wait",
            PAYMENTS => "checkout-board-call-again",
            ORDERS => "checkout-board-give-up",
            _ => "checkout-board-retry",
        })
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        text!(if *request == Request::Buy { "checkout-board-buy" } else { "checkout-board-bad-card" })
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let formal = text!("picture-value", value = Message::KINDS[message.kind()]);
        let call = |key: &u32| world.node(PROVIDER).disk.keys.get(key).map(|(call, _)| *call);
        let (words, order) = match message {
            Message::Answer { key, .. } if call(key).is_some_and(|call| call.operation == Operation::Refund) => {
                (text!("checkout-board-refund-done"), call(key).map(|call| call.order))
            }
            Message::Answer { key, .. } => (words(message), call(key).map(|call| call.order)),
            Message::Charge { order, .. } | Message::Refund { order, .. } => (words(message), Some(*order)),
            _ => (words(message), None),
        };
        // With several customers, a face says whose payment it is.
        let face = order.filter(|_| world.members().clients > 1).map(|order| order.customer.to_string());
        Wording { words, formal, era: None, things: face.into_iter().collect() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        if is_saga(world.config()) { saga::draw(world, past) } else { table::draw(world, past) }
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let is_reconnecting = matches!(event.happened.first(), Some(TraceEvent::Fired { timer: Timer::Reconnect, .. }));
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Noted { node, note } => comment(*node, note),
            TraceEvent::Booted(ORDERS) => Some(restart(event.after)),
            TraceEvent::Sent { from, message: Message::Publish(envelope), .. } if is_reconnecting => {
                Some(Remark::says(*from, "relay", text!("checkout-board-says-again", message = envelope.body.words())))
            }
            TraceEvent::Lost { message: Message::Publish(envelope), .. } => {
                let words = text!("checkout-board-says-never-got", message = envelope.body.words());
                Some(Remark::refuses(BROKER, "relay", words))
            }
            TraceEvent::Wrote { node, write: Write::Execute(call, Answer::Succeeded), .. }
                if call.operation != Operation::Refund =>
            {
                let words = text!("checkout-board-says-charges", key = call.key, customer = call.order.customer);
                Some(Remark::says(*node, "bank", words))
            }
            _ => None,
        };
        let config = event.after.config();
        let shown = if is_saga(config) { saga::servers(config) } else { table::servers(config).to_vec() };
        let can_speak = |it: &Remark| shown.contains(&it.node) && event.after.node(it.node).status == Status::Up;
        event.happened.iter().filter_map(remark).filter(can_speak).collect()
    }
}

/// A row's word in the label of a move, and the ID of its name.
fn row(change: &Change) -> (&'static str, &'static str) {
    match change {
        Change::Order(..) => ("save-order", "checkout-board-row-order"),
        Change::Ticket(..) => ("save-ticket", "checkout-board-row-ticket"),
        Change::Payment(_) => ("save-payment", "checkout-board-row-payment"),
        Change::Outbox(_) => ("save-message", "checkout-board-row-message"),
        Change::Inbox(_) => ("save-id", "checkout-board-row-id"),
    }
}

fn words(message: &Message) -> Text {
    match message {
        Message::Order { .. } => text!("checkout-board-order"),
        Message::Outcome { .. } => text!("checkout-board-outcome"),
        Message::Publish(envelope) | Message::Deliver { envelope, .. } => envelope.body.words(),
        Message::Confirm(_) => text!("checkout-board-queued"),
        Message::Rejected => text!("checkout-board-full"),
        Message::Subscribe => text!("checkout-board-subscribe"),
        Message::Ack { .. } => text!("checkout-board-handled"),
        Message::Charge { key, .. } => text!("checkout-board-charge", key = *key),
        Message::Refund { .. } => Body::Refund.words(),
        Message::Answer { key, answer: Answer::Succeeded } => text!("checkout-board-done", key = *key),
        Message::Answer { answer: Answer::NoSuchCharge, .. } => text!("checkout-board-no-charge"),
        Message::Answer { .. } => Body::Declined.words(),
    }
}

/// A server's note in the first person. Both have the same arguments.
fn comment(node: NodeId, note: &Text) -> Option<Remark> {
    let (rule, id, is_refusal) = match note.id.as_str() {
        "checkout-saves-order" => ("outbox", "checkout-board-says-saved", false),
        "checkout-publishes-first" => ("outbox", "checkout-board-says-not-saved", false),
        "checkout-knows-order" => ("outbox", "checkout-board-says-knows-order", true),
        "checkout-has-no-order" => ("outbox", "checkout-board-says-no-order", true),
        "checkout-reserves" => ("relay", "checkout-board-says-reserved", false),
        "checkout-ships" => ("relay", "checkout-board-says-shipped", false),
        "checkout-redelivers" => ("relay", "checkout-board-says-redelivers", false),
        "checkout-skips-copy" => ("inbox", "checkout-board-says-skips", true),
        "checkout-saves-key" => ("key", "checkout-board-says-saves-key", false),
        "checkout-keeps-key" => ("key", "checkout-board-says-keeps-key", false),
        "checkout-repeats-call" => ("key", "checkout-board-says-repeats", false),
        "checkout-replays" => ("bank", "checkout-board-says-knows-key", true),
        "checkout-prunes" => ("bank", "checkout-board-says-prunes", false),
        "checkout-cancels-late" => ("deadline", "checkout-board-says-gives-up", false),
        "checkout-refunds-early" => ("refund", "checkout-board-says-refunds-early", false),
        "checkout-stops-charging" => ("refund", "checkout-board-says-stops", false),
        "checkout-postpones-refund" => ("refund", "checkout-board-says-postpones", false),
        "checkout-starts-refund" => ("refund", "checkout-board-says-starts-refund", false),
        "checkout-finds-no-charge" => ("bank", "checkout-board-says-no-charge", true),
        "checkout-refunds" => ("bank", "checkout-board-says-refunds", false),
        "checkout-ignores-reply" => ("deadline", "checkout-board-says-too-late", true),
        "checkout-only-looks" => ("reserve", "checkout-board-says-only-looks", false),
        "checkout-has-none" => ("reserve", "checkout-board-says-none-free", true),
        "checkout-releases" => ("reserve", "checkout-board-says-releases", false),
        _ => return None,
    };
    let words = Text { id: id.to_owned(), args: note.args.clone() };
    Some(Remark { is_refusal, ..Remark::says(node, rule, words) })
}

/// What the order service finds to send after a restart.
fn restart(world: &World<Checkout>) -> Remark {
    let words = match world.node(ORDERS).disk.outbox.first() {
        Some(envelope) => text!("checkout-board-says-in-outbox", message = envelope.body.words()),
        None => text!("checkout-board-says-nothing"),
    };
    Remark::says(ORDERS, "outbox", words)
}
