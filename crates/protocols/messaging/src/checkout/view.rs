//! How the lab configures and shows the checkout, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::view::face;
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Face, Icon, PictureInfo, TimerPurpose, Tone},
    text,
};
use serde::Deserialize;

use super::{
    BROKER, Checkout, Config, Disk, Message, ORDERS, Operation, PAYMENTS, PROVIDER, SERVICES, STOCK, State, Status,
    Timer, endurance, picture,
    progress::{has_work, memory},
    variants,
};

const TICKETS: Setting = Setting { id: "tickets", min: 1, max: 100, default: 20 };
const DEADLINE: Setting = Setting { id: "deadline", min: 100, max: 10_000, default: 1_000 };
const TIMEOUT: Setting = Setting { id: "timeout", min: 50, max: 2_000, default: 200 };
const KEY_LIFE: Setting = Setting { id: "key-life", min: 0, max: 2_000, default: 0 };

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// The order service has an order like this.
    Order {
        /// The client that has placed it.
        customer: Option<NodeId>,
        /// How far it has come.
        status: Option<Status>,
    },
    /// The services have at least this many messages left to publish.
    Unpublished(usize),
    /// A published message is on its way to the broker.
    Publishing {},
    /// The broker has at least this many messages that aren't acknowledged.
    Queued(usize),
    /// Exactly this many tickets are neither reserved nor shipped.
    Free(usize),
    /// At least this many tickets have been shipped.
    Shipped(usize),
    /// The payment service has saved at least this many payments.
    Payments(usize),
    /// The provider has made at least this many charges.
    Charges(usize),
    /// The provider has made at least this many refunds.
    Refunds(usize),
    /// The provider remembers exactly this many keys.
    Keys(usize),
    /// No message, call or deadline is left that could change an order.
    AtRest {},
}

impl ProtocolCondition<Checkout> for Predicate {
    fn holds(&self, world: &World<Checkout>, _: &Monitor<Checkout>) -> bool {
        let disk = |id| world.node(id).disk;
        let unpublished = |id| disk(id).outbox.len() + memory(world, id).map_or(0, |service| service.unsent.len());
        match *self {
            Predicate::Order { customer, status } => disk(ORDERS).orders.iter().any(|(id, order)| {
                customer.is_none_or(|it| it == id.customer) && status.is_none_or(|it| it == order.status)
            }),
            Predicate::Unpublished(count) => SERVICES.into_iter().map(unpublished).sum::<usize>() >= count,
            Predicate::Publishing {} => world.in_flight().any(|flight| matches!(flight.message, Message::Publish(_))),
            Predicate::Queued(count) => disk(BROKER).queued().count() >= count,
            Predicate::Free(count) => disk(STOCK).free_tickets(world.config().tickets).count() == count,
            Predicate::Shipped(count) => disk(STOCK).shipped().count() >= count,
            Predicate::Payments(count) => disk(PAYMENTS).payments.len() >= count,
            Predicate::Charges(count) => disk(PROVIDER).charges_and_refunds(|_| true).0 >= count,
            Predicate::Refunds(count) => disk(PROVIDER).charges_and_refunds(|_| true).1 >= count,
            Predicate::Keys(count) => disk(PROVIDER).keys.len() == count,
            Predicate::AtRest {} => !has_work(world, |_| true),
        }
    }
}

impl LabProtocol for Checkout {
    const ID: &'static str = "checkout";
    const SERVERS: RangeInclusive<u8> = 5..=5;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 2 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = variants::MUTANTS;
    const SETTINGS: &'static [Setting] = &[TICKETS, DEADLINE, TIMEOUT, KEY_LIFE];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("deadline", 200), ("tickets", 100)], &[("deadline", 200), ("tickets", 2)], &[("key-life", 300)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(endurance::ENDURANCE);
    const SEARCH: SearchPlan = variants::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(variants::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        Ok(Config {
            members: choice.members(),
            tickets: of(TICKETS)?,
            deadline: of(DEADLINE)?,
            timeout: of(TIMEOUT)?,
            key_life: Some(of(KEY_LIFE)?).filter(|life| *life > 0),
            bug: None,
        })
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Customer(customer) = state { Some(customer.0.answers) } else { None }
    }
}

impl Inspect for Checkout {
    const TEXTS: &'static str = "checkout";
    const RULES: &'static [Rule] = &[
        Rule::new("order", &[]),
        Rule::new("place", &["publish-then-write"]),
        Rule::new("commit", &["write-then-publish", "outbox-after-commit", "inbox-after-commit"]),
        Rule::new("relay", &["publishes-newest-first"]),
        Rule::new("queue", &[]),
        Rule::new("receive", &["no-inbox", "inbox-in-memory", "acks-first"]),
        Rule::new("advance", &["confirms-after-cancel"]),
        Rule::new("compensate", &[]),
        Rule::new("stock", &["no-reservation"]),
        Rule::new("charge", &["key-after-charge", "new-key-per-retry"]),
        Rule::new("refund", &["refunds-at-once", "stops-charging", "refund-in-memory"]),
        Rule::new("execute", &[]),
        Rule::new("prune", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn arrangement(_: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![PROVIDER], SERVICES.into(), vec![BROKER]])
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        endurance::talk(a, b)
    }

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        let service = |caption| Face {
            badge: (!disk.outbox.is_empty()).then(|| text!("checkout-face-outbox", count = disk.outbox.len())),
            ..face(Icon::Store, Tone::Calm, caption)
        };
        match (state, id) {
            (State::Customer(customer), _) => {
                let is_waiting = customer.0.current().is_some();
                face(Icon::Client, Tone::Client, text!(if is_waiting { "checkout-waits" } else { "checkout-idle" }))
            }
            (_, BROKER) => face(Icon::Leader, Tone::Lead, text!("checkout-face-queued", count = disk.queued().count())),
            (_, ORDERS) => service(text!("checkout-face-orders", count = disk.orders.len())),
            (_, STOCK) => service(text!("checkout-free", count = disk.free_tickets(config.tickets).count())),
            (_, PAYMENTS) => service(text!("checkout-face-payments", count = disk.payments.len())),
            _ => {
                let count = disk.charges_and_refunds(|_| true).0;
                face(Icon::Resource, Tone::Report, text!("checkout-face-charges", count))
            }
        }
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        let (Message::Publish(envelope) | Message::Deliver { envelope, .. }) = message else { return None };
        envelope.body.to_string().split(' ').next().map(str::to_owned)
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn describe_timer(timer: &Timer) -> TimerPurpose {
        match timer {
            Timer::Deadline(..) => TimerPurpose::Named("deadline".to_owned()),
            Timer::Call(_) => TimerPurpose::AwaitsNode(PROVIDER),
            Timer::Prune(_) => TimerPurpose::ExpiresKey,
            _ => TimerPurpose::of_label(&timer.to_string()),
        }
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("statement", "The provider's charges and refunds, as `charge` and `refund`."),
        ("paid KEY", "On the provider: how many of a client's charges aren't refunded. The key is the client."),
        ("shipped", "On the stock service: the clients that have got a ticket."),
        ("outbox", "The messages in a service's outbox."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        let disk = node.disk;
        match name {
            "statement" => {
                let word = |operation| if operation == Operation::Refund { "refund" } else { "charge" };
                disk.statement.iter().map(|call| word(call.operation).to_owned()).collect()
            }
            "paid" => Vec::from_iter(key.parse().ok().map(|customer: NodeId| {
                let (charges, refunds) = disk.charges_and_refunds(|order| order.customer == customer);
                (charges - refunds).to_string()
            })),
            "shipped" => disk.shipped().map(|(order, _)| order.customer.to_string()).collect(),
            _ => disk.outbox.iter().map(|envelope| envelope.body.to_string()).collect(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["buy", "buy-with-bad-card"]
    }
}
