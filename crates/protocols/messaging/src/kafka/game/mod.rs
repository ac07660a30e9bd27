//! Kafka on the board. With two partitions, the records are a restaurant's orders, and the last client is the chef who
//! reads them. With one, they're a ticket shop's.
//!
//! What Kafka's letters say, which timers expire without a move, and what the brokers say.

mod kitchen;
mod shop;
mod table;

use std::sync::Arc;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Kinds, NodeId, Status, Text, TraceEvent, World, text};

use super::{CONTROLLER, Kafka, Message, Request, Timer, broker::values};
use kitchen::{canceled_by, late_order};
use shop::is_shop;

impl Playable for Kafka {
    const LETTERS: &'static [&'static str] =
        &["produce", "confirmation", "refusal", "read", "records", "fetch", "copy", "mark", "news"];
    const NEEDED_RULES: NeededRules = &[
        ("retry", &["not-idempotent", "forgets-committed", "confirms-retries-early"]),
        ("next", &["sends-ahead"]),
        ("minimum", &["commits-below-minimum"]),
        ("list", &["shrinks-isr-alone", "rejoins-early", "last-replica-standing"]),
        ("elect", &["unclean-election", "elects-longest-log"]),
        (
            "epoch",
            &[
                "truncates-to-watermark",
                "truncates-to-leader",
                "trusts-foreign-epoch",
                "keeps-newer-records",
                "unfenced-fetches",
            ],
        ),
    ];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Produce { .. } => "produce",
            Message::Produced { .. } => "confirmation",
            Message::Error { .. } => "refusal",
            Message::Consume { .. } => "read",
            Message::Consumed { .. } => "records",
            Message::Fetch(_) => "fetch",
            Message::Records { records, .. } if !records.is_empty() => "copy",
            Message::Records { .. } => "mark",
            _ => "news",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    /// A meal can only be canceled once it's ordered.
    fn makes_sense(world: &World<Self>, request: &Request) -> bool {
        let Request::Produce { value } = request else { return true };
        let clients = world.members().client_ids().filter_map(|node| table::client(world, node));
        canceled_by(value).is_none_or(|meal| clients.flat_map(table::sent_by).any(|sent| **sent == *meal))
    }

    /// The controller replaces a broker that's down, frozen or wiped, and a reader looks for the new leader.
    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        let config = world.config();
        let is_down = |broker: NodeId| world.node(broker).status == Status::Down;
        let is_due = |timer: &Timer| match timer {
            Timer::Session(broker) => {
                let it = world.node(*broker);
                it.status != Status::Up || it.disk.counter < world.node(CONTROLLER).disk.boot_of(*broker)
            }
            Timer::Heartbeat => is_shop(world) && shop::needs_heartbeat(world, node),
            Timer::Retry => reads_from(world, node).is_some_and(is_down) && !config.brokers().all(is_down),
            _ => false,
        };
        world.timers(node).copied().find(is_due)
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        let is_early = is_shop(world) && node.is_client() && shop::can_expect_answer(world, node);
        if is_early { &[] } else { &[Timer::Retry, Timer::Heartbeat] }
    }

    /// A heartbeat is only worth showing if it fetches a copy that was lost.
    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        let length = |broker: NodeId, partition| world.node(broker).disk.log(partition).len();
        let lacks = |partition| world.config().brokers().any(|it| length(it, partition) > length(node, partition));
        node.is_client() || node != CONTROLLER && (0..world.config().partitions).any(lacks)
    }

    fn timeout_words(_: &World<Self>, node: NodeId) -> Text {
        text!(if node.is_client() { "kafka-board-retry" } else { "kafka-board-fetch-again" })
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match request {
            Request::Produce { value } => text!("kafka-board-send", value = &**value),
            Request::Consume { partition } => text!("kafka-board-read", partition = u32::from(*partition)),
        }
    }

    fn wording(_: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let words = match message {
            Message::Produce { value, .. } => text!("kafka-board-store", value = &**value),
            Message::Produced { .. } => text!("kafka-board-stored"),
            Message::Error { .. } => text!("kafka-board-refused"),
            Message::Consume { partition, .. } => text!("kafka-board-read", partition = u32::from(*partition)),
            Message::Consumed { .. } => text!("kafka-board-orders"),
            Message::Fetch(_) => text!("kafka-board-fetch"),
            Message::Records { records, .. } if !records.is_empty() => {
                text!("kafka-board-copy", value = values(records))
            }
            Message::Records { .. } => text!("kafka-board-mark"),
            _ => text!("kafka-board-news"),
        };
        Wording {
            words,
            formal: text!("picture-value", value = Message::KINDS[message.kind()]),
            era: None,
            things: Vec::new(),
        }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        if is_shop(world) { shop::draw(world, past) } else { table::draw(world, past) }
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        if is_shop(event.after) {
            return shop::remarks(event);
        }
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Delivered { from, to, message: Message::Produce { sequence, value } } => {
                arrival(event, *to, (*from, *sequence), value)
            }
            TraceEvent::Delivered { from, to, message: Message::Records { fetch, records, .. } }
                if !records.is_empty() && table::leads(event.after, *to, fetch.partition) =>
            {
                Some(Remark::refuses(*to, "confirm", text!("kafka-board-says-old-leader", leader = *from)))
            }
            TraceEvent::Delivered { to, message: Message::Metadata { .. }, .. } => takeover(event, *to),
            TraceEvent::Sent { from, message: Message::Consumed { values, .. }, .. } => answer(event, *from, values),
            TraceEvent::Sent { from, to, message: Message::Produced { .. } } => {
                Some(Remark::says(*from, "confirm", text!("kafka-board-says-confirmed", person = *to)))
            }
            TraceEvent::Sent { from, message: Message::Error { leader: Some(leader), .. }, .. } if leader != from => {
                Some(Remark::refuses(*from, "key", text!("kafka-board-says-ask", leader = *leader)))
            }
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

/// The broker from which a client is trying to read.
fn reads_from(world: &World<Kafka>, node: NodeId) -> Option<NodeId> {
    let (config, client) = (world.config(), table::client(world, node)?);
    let Request::Consume { partition } = client.requests.current()? else { return None };
    let partition = partition % config.partitions;
    client.leaders.get(&partition).copied().or(config.first(partition).leader)
}

/// What a leader does with a record. `id` is its producer and its sequence number.
fn arrival(event: &Event<'_, Kafka>, node: NodeId, id: (NodeId, u32), value: &str) -> Option<Remark> {
    let partition = event.after.config().partition_of(value);
    let log = event.before.node(node).disk.log(partition);
    let is_known = log.iter().any(|record| (record.producer, record.sequence) == id);
    let offset = log.len();
    match (event.after.node(node).disk.log(partition).len() > offset, is_known) {
        (true, false) => Some(Remark::says(node, "append", text!("kafka-board-says-offset", value, offset))),
        (true, true) => Some(Remark::says(node, "retry", text!("kafka-board-says-looks-new", value, offset))),
        (false, true) if table::leads(event.after, node, partition) => {
            Some(Remark::refuses(node, "retry", text!("kafka-board-says-known", value)))
        }
        (false, _) => None,
    }
}

fn takeover(Event { before, after, .. }: &Event<'_, Kafka>, node: NodeId) -> Option<Remark> {
    let is_new = |partition: &u8| table::leads(after, node, *partition) && !table::leads(before, node, *partition);
    let partition = u32::from((0..after.config().partitions).find(is_new)?);
    Some(Remark::says(node, "confirm", text!("kafka-board-says-takes-over", partition)))
}

/// Why the chef gets these values, and no others.
fn answer(event: &Event<'_, Kafka>, node: NodeId, shown: &[Arc<str>]) -> Option<Remark> {
    let Some(TraceEvent::Delivered { message: Message::Consume { partition, .. }, .. }) = event.happened.first() else {
        return None;
    };
    Some(if late_order(shown).is_some() {
        Remark::says(node, "append", text!("kafka-board-says-arrival"))
    } else if let Some(hidden) = event.after.node(node).disk.log(*partition).get(shown.len()) {
        Remark::refuses(node, "read", text!("kafka-board-says-no-copy", value = &*hidden.value))
    } else if shown.is_empty() {
        Remark::says(node, "read", text!("kafka-board-says-empty", partition = u32::from(*partition)))
    } else {
        Remark::says(node, "read", text!("kafka-board-says-only", partition = u32::from(*partition)))
    })
}
