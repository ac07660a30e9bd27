//! Remote calls on the board: a customer with a wallet, and a shop with its sales and the orders that it remembers.

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Column, Exhibit, Mood, Person, Remark, Shelf, ShelfForm, Table, Token, Wording},
};
use quorum_kernel::{
    NodeId, Status, Text, TraceEvent, World,
    inspect::{Item, ItemState},
    text,
};

use super::{Buy, Message, Retry, Rpc, SERVER, Write};

/// The things that a lesson can give a picture.
const ORDER: &str = "order";
const TICKET: &str = "ticket";
const WALLET: &str = "wallet";

/// What a customer has at first, and what a ticket costs.
const MONEY: i64 = 60;
const PRICE: i64 = 30;

impl Playable for Rpc {
    const LETTERS: &'static [&'static str] = &["order", "ticket"];
    const NEEDED_RULES: NeededRules = &[
        ("retry", &["forgets-calls", "never-retries"]),
        ("save", &["forgets-in-crash"]),
        ("repeat", &["ignores-repeats"]),
        ("number", &["reuses-ids"]),
    ];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Call { .. } => "order",
            Message::Reply(_) => "ticket",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        false
    }

    /// With nothing on its way, a retry is all that can happen.
    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Retry> {
        let is_silent = world.in_flight().all(|mail| mail.from != node && mail.to != node);
        world.timers(node).next().copied().filter(|_| is_silent)
    }

    fn timeout(_: &World<Self>, _: NodeId) -> &'static [Retry] {
        &[Retry]
    }

    fn is_impatient(_: &World<Self>, _: NodeId) -> bool {
        false
    }

    fn timeout_words(_: &World<Self>, _: NodeId) -> Text {
        text!("rpc-board-retry")
    }

    fn request_words(_: &Buy, _: Option<NodeId>) -> Text {
        text!("rpc-board-buy")
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let (words, formal, thing) = match *message {
            Message::Call { id } if !world.config().forgets_calls => {
                (text!("rpc-board-order", id), format!("Call({id})"), ORDER)
            }
            Message::Call { .. } => (text!("rpc-letter-call-otherwise"), "Call".to_owned(), ORDER),
            Message::Reply(reply) => (text!("rpc-board-ticket"), format!("Reply({})", reply.ticket), TICKET),
        };
        Wording { words, formal: text!("picture-value", value = formal), era: None, things: vec![thing.to_owned()] }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        let people: Vec<_> = world.members().client_ids().map(|node| customer(world, past, node)).collect();
        let is_hurt = |node: NodeId| people.iter().any(|person| person.node == node && person.mood == Mood::Hurt);
        let mut exhibits = vec![sales(past, is_hurt)];
        exhibits.extend((!world.config().forgets_calls).then(|| remembered(world, past)));
        let alarm = world.members().client_ids().any(is_hurt).then(|| text!("rpc-board-alarm"));
        Table { people, rows: Vec::new(), columns: vec![Column { exhibits, ..Column::of(SERVER) }], ring: None, alarm }
    }

    fn remarks(Event { after, happened, .. }: &Event<'_, Self>) -> Vec<Remark> {
        let has_numbers = !after.config().forgets_calls;
        let has_sold = sold(happened).next().is_some();
        let remark = |event: &TraceEvent<Self>| {
            Some(match *event {
                TraceEvent::Delivered { message: Message::Call { id }, .. } => match (has_sold, has_numbers) {
                    (true, false) => Remark::says(SERVER, "answer", text!("rpc-board-says-sold", price = PRICE)),
                    (true, true) => Remark::says(SERVER, "answer", text!("rpc-board-says-new", id, price = PRICE)),
                    (false, _) if after.config().ignores_repeats => return None,
                    (false, _) => Remark::refuses(SERVER, "retry", text!("rpc-board-says-known", id)),
                },
                TraceEvent::Fired { node, .. } => Remark::says(node, "retry", text!("rpc-board-says-again")),
                TraceEvent::Wrote { node: SERVER, write: Write::ForgetReplies, .. } => {
                    Remark::says(SERVER, "save", text!("rpc-board-says-forgotten"))
                }
                _ => return None,
            })
        };
        happened.iter().filter_map(remark).collect()
    }
}

/// Each sale's customer, and the number of their order.
fn sold(past: &[TraceEvent<Rpc>]) -> impl Iterator<Item = (NodeId, u32)> {
    past.iter().filter_map(|event| match event {
        TraceEvent::Wrote { write: Write::Sell(client, id), .. } => Some((*client, *id)),
        _ => None,
    })
}

fn customer(world: &World<Rpc>, past: &[TraceEvent<Rpc>], node: NodeId) -> Person {
    let charges = sold(past).filter(|(client, _)| *client == node).count() as u32;
    let (has, awaits) = world.node(node).state.map_or((0, 0), |state| (state.bought, state.to_buy));
    let (status, mood) = if charges > (has + awaits).max(1) {
        (text!("rpc-board-overcharged", count = charges), Mood::Hurt)
    } else if awaits > 0 {
        (text!("rpc-board-waits"), Mood::Waiting)
    } else if has > 0 {
        (text!("rpc-board-has-ticket"), Mood::Happy)
    } else {
        (text!("rpc-board-wants"), Mood::Calm)
    };
    let money = text!("rpc-board-money", amount = (MONEY - PRICE * i64::from(charges)).max(0));
    Person {
        heard: Vec::from_iter((has > 0).then(|| (SERVER, Token::of(&TICKET)))),
        prize: Some(Token { thing: Some(WALLET.to_owned()), ..Token::saying(money) }),
        ..Person::new(node, status, mood)
    }
}

fn sales(past: &[TraceEvent<Rpc>], is_hurt: impl Fn(NodeId) -> bool) -> Exhibit {
    let sale = |(index, (client, _)): (usize, (NodeId, u32))| {
        let is_repeat = sold(past).take(index).any(|(earlier, _)| earlier == client);
        let state = if is_repeat && is_hurt(client) { ItemState::Wrong } else { ItemState::Open };
        Item { words: text!("rpc-board-sale", client, price = PRICE), state, ..Item::of(client, "sale") }
    };
    let (title, items) = (Some(text!("rpc-board-sales")), sold(past).enumerate().map(sale).collect());
    Exhibit::Shelf(Shelf { title, form: ShelfForm::Plain, items, lost: Vec::new(), places: 2 })
}

fn remembered(world: &World<Rpc>, past: &[TraceEvent<Rpc>]) -> Exhibit {
    let (shop, is_on_disk) = (world.node(SERVER), !world.config().forgets_in_crash);
    let order =
        |(client, id): (NodeId, u32)| Item { words: text!("rpc-board-order", id), ..Item::of(client, "number") };
    // The variant only deletes its replies when it restarts.
    let kept = shop.disk.replies.iter().filter(|_| is_on_disk || shop.status != Status::Down);
    let items: Vec<_> = kept.map(|(client, reply)| order((*client, reply.id))).collect();
    let lost = sold(past).last().filter(|_| items.is_empty()).map(order).into_iter().collect();
    let form = if is_on_disk { ShelfForm::Disk } else { ShelfForm::Memory };
    Exhibit::Shelf(Shelf { title: None, form, items, lost, places: world.members().clients.into() })
}
