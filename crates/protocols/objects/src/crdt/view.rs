//! How the lab configures and shows the data types, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::view::{face, member, slots};
use quorum_kernel::{
    Arg, BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef,
    ProtocolCondition, Rule, SearchPlan, Setting, Text, World,
    inspect::{Cell, Face, Icon, PictureInfo, Slot, StateRow, StateTable, Tone},
    text,
};
use serde::Deserialize;

use super::{Config, Counter, Crdt, Merge, Peer, Shop, spec};

const SYNCS: Setting = Setting::switch("syncs", true);

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A peer's cart has this item.
    Has { peer: NodeId, item: String },
    /// A peer's stock has this value.
    Stock {
        peer: NodeId,
        /// The value.
        is: i64,
    },
    /// A peer's sign has this value.
    Sign { peer: NodeId, value: String },
    /// All peers have the same data.
    Converged {},
}

impl ProtocolCondition<Crdt> for Predicate {
    fn holds(&self, world: &World<Crdt>, _: &Monitor<Crdt>) -> bool {
        let values = |peer: &NodeId| member(world, *peer).map(|node| node.disk.values());
        match self {
            Self::Has { peer, item } => values(peer).is_some_and(|(.., items)| items.contains(&item.as_str())),
            Self::Stock { peer, is } => values(peer).is_some_and(|(stock, ..)| stock == *is),
            Self::Sign { peer, value } => values(peer).is_some_and(|(_, sign, _)| sign == Some(value)),
            Self::Converged {} => spec::has_converged(world),
        }
    }
}

impl LabProtocol for Crdt {
    const ID: &'static str = "crdt";
    const SERVERS: RangeInclusive<u8> = 0..=0;
    const CLIENTS: RangeInclusive<u8> = 2..=5;
    const DEFAULT_SIZE: Members = Members { servers: 0, clients: 3 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[SYNCS];
    const SWEPT_REQUESTS: &'static [&'static str] = &["sync c2"];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let (members, syncs) = (Members { servers: 0, clients: choice.clients }, SYNCS.of(&choice.options)? == 1);
        Ok(Config {
            members,
            syncs,
            merge: Merge::default(),
            trusts_clocks: false,
            reuses_dots: false,
            forgets_removes: false,
        })
    }

    fn answers(peer: &Peer) -> Option<u32> {
        Some(peer.answers)
    }
}

impl Inspect for Crdt {
    const TEXTS: &'static str = "crdt";
    const RULES: &'static [Rule] = &[
        Rule::new("count", &[]),
        Rule::new("set", &["trusts-clocks"]),
        Rule::new("add", &["reuses-dots"]),
        Rule::new("remove", &["forgets-removes"]),
        Rule::new("send", &[]),
        Rule::new("merge", &[]),
        Rule::new("merge-cart", &["merges-by-union", "keeps-common-items", "skips-equal-vectors"]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn face(_: &Config, _: NodeId, _: &Peer, shop: &Shop) -> Face {
        let (stock, sign, items) = shop.values();
        let badge = (shop.stock != Counter::default()).then(|| text!("crdt-stock", stock));
        let caption = match &shop.sign {
            Some(register) => {
                text!("crdt-sign", value = sign.unwrap_or_default(), timestamp = register.timestamp).shortened()
            }
            None => text!("crdt-items", count = items.len()),
        };
        Face { badge, ..face(Icon::Store, if stock < 0 { Tone::Refuse } else { Tone::Report }, caption) }
    }

    /// The items in the cart.
    fn slots(_: Option<&Peer>, shop: &Shop) -> Vec<Slot> {
        slots(&shop.values().2, shop.cart.items.len())
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node: NodeRef<'_, Self>| {
            let (cart, dot) = (&node.disk.cart, |(peer, number): (NodeId, u32)| format!("{peer}.{number}"));
            let items = cart.items.iter().map(|(item, dots)| {
                text!("crdt-item", item = &**item, dots = dots.iter().copied().map(dot).collect::<Arg>()).shortened()
            });
            let seen = world.members().iter().filter(|peer| cart.adds.of(*peer) > 0);
            let seen = seen.map(|peer| text!("crdt-up-to", dot = dot((peer, cart.adds.of(peer)))));
            StateRow { node: node.id, cells: vec![Cell::plain(items), Cell::plain(seen)] }
        };
        vec![StateTable::new(Self::TEXTS, "carts", &["items", "seen"], world.nodes().map(row))]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("cart", "The items in a peer's cart."),
        ("stock", "A peer's stock."),
        ("sign", "The value of a peer's sign."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        let (stock, sign, items) = node.disk.values();
        match name {
            "stock" => vec![stock.to_string()],
            "sign" => sign.into_iter().map(str::to_owned).collect(),
            _ => items.into_iter().map(str::to_owned).collect(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["add book", "remove book", "add pen", "restock", "sell", "set open", "set closed"]
    }
}
