//! The data types on the board: what their letters say, and how phones explain a merge. Levels turn `syncs` off, so
//! that the learner chooses who sends a copy to whom.

mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::{Cart, Counter, Crdt, Merge, Message, Request, Shop, Timer, Write, picture::dots, types::Dot};
use table::dot_name;

impl Playable for Crdt {
    const LETTERS: &'static [&'static str] = &["copy"];
    const NEEDED_RULES: NeededRules = &[
        ("add", &["reuses-dots"]),
        ("remove", &["forgets-removes"]),
        ("merge", &["merges-by-union", "keeps-common-items", "skips-equal-vectors"]),
        ("set", &["trusts-clocks"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const PERSON_TIMES_OUT: &'static str = "crdt-board-did-tidy";

    fn letter(_: &Message) -> &'static str {
        "copy"
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn timeout(_: &World<Self>, _: NodeId) -> &'static [Timer] {
        &[Timer::Forget]
    }

    /// Only the learner decides when a phone forgets.
    fn is_impatient(_: &World<Self>, _: NodeId) -> bool {
        false
    }

    fn timeout_words(_: &World<Self>, _: NodeId) -> Text {
        text!("crdt-board-tidy")
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match request {
            Request::Add { item } => text!("crdt-board-add", item = **item),
            Request::Remove { item } => text!("crdt-board-remove", item = **item),
            Request::Restock => text!("crdt-board-restock"),
            Request::Sell => text!("crdt-board-sell"),
            Request::Set { value } => text!("crdt-board-set", value = **value),
            Request::Sync { peer } => text!("crdt-board-send", peer),
        }
    }

    fn wording(_: &World<Self>, _: NodeId, Message::State(shop): &Message) -> Wording {
        let (stock, _, items) = shop.values();
        let words = match &shop.sign {
            Some(sign) => text!("crdt-sign", value = *sign.value, timestamp = sign.timestamp),
            None if shop.stock != Counter::default() => text!("crdt-stock", stock),
            None => text!("crdt-items", count = items.len()),
        };
        let things = items.into_iter().map(str::to_owned).collect();
        Wording { words, formal: text!("crdt-look-state"), era: None, things }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let has_restarted = event.happened.iter().any(|happened| matches!(happened, TraceEvent::Booted(_)));
        let mut remarks = Vec::new();
        for happened in event.happened {
            match happened {
                TraceEvent::Delivered { from, to, message: Message::State(theirs), .. } => {
                    remarks.extend(merging(event, *from, *to, theirs));
                }
                TraceEvent::Wrote { node, write: Write(_, Some(request)), .. } => {
                    remarks.extend(updating(event, *node, request));
                }
                TraceEvent::Noted { node, note } => remarks.extend(match &*note.id {
                    "crdt-sold-out" => Some(Remark::refuses(*node, "count", text!("crdt-board-says-sold-out"))),
                    "crdt-forgets" if has_restarted => {
                        Some(Remark::says(*node, "add", text!("crdt-board-says-recount")))
                    }
                    "crdt-forgets" => Some(Remark::says(*node, "remove", text!("crdt-board-says-forgot"))),
                    _ => None,
                }),
                _ => {}
            }
        }
        remarks
    }
}

/// What a phone says about its own update.
fn updating(Event { before, after, .. }: &Event<'_, Crdt>, node: NodeId, request: &Request) -> Option<Remark> {
    let (old, new) = (before.node(node).disk, after.node(node).disk);
    let (rule, words) = match request {
        Request::Remove { item } if !old.cart.items.contains_key(item) => {
            ("remove", text!("crdt-board-says-nothing-to-remove", item = **item))
        }
        Request::Add { .. } if table::shows_dots(after.config()) => {
            ("add", text!("crdt-board-says-added", dot = dot_name((node, new.cart.adds.of(node)))))
        }
        Request::Remove { .. } if table::shows_dots(after.config()) => ("remove", text!("crdt-board-says-removed")),
        Request::Set { .. } => ("set", text!("crdt-board-says-stamped", timestamp = new.sign.as_ref()?.timestamp)),
        Request::Sell => ("count", text!("crdt-board-says-sold", count = old.stock.value())),
        _ => return None,
    };
    Some(Remark::says(node, rule, words))
}

/// What a phone says about a copy that has arrived.
fn merging(Event { before, after, .. }: &Event<'_, Crdt>, from: NodeId, node: NodeId, theirs: &Shop) -> Vec<Remark> {
    let (old, new) = (before.node(node).disk, after.node(node).disk);
    let mut remarks =
        Vec::from_iter(merging_carts(after.config().merge, from, node, [&old.cart, &theirs.cart, &new.cart]));
    if new.stock != old.stock {
        remarks.push(Remark::says(node, "count", text!("crdt-board-says-stock", count = new.stock.value())));
    }
    if let Some(sign) = new.sign.as_ref().filter(|_| old.sign != theirs.sign) {
        let words = text!("crdt-board-says-sign", value = *sign.value, timestamp = sign.timestamp);
        remarks.push(Remark::says(node, "set", words));
    }
    if remarks.is_empty() {
        remarks.push(Remark::says(node, "merge", text!("crdt-board-says-no-change")));
    }
    remarks
}

/// A remark about a dot that only one of the two carts has. A card has room for one, so a removed dot that stays comes
/// first, and then a dot that goes.
fn merging_carts(merge: Merge, from: NodeId, node: NodeId, [ours, theirs, merged]: [&Cart; 3]) -> Option<Remark> {
    let has = |cart: &Cart, (item, dot): (&str, Dot)| cart.items.get(item).is_some_and(|dots| dots.contains(&dot));
    if merge == Merge::SkipsEqualVectors && merged == ours && ours.items != theirs.items {
        return Some(Remark::refuses(node, "merge", text!("crdt-board-says-ignored")));
    }
    let mut remarks = Vec::new();
    for (cart, opposite, is_offered) in [(ours, theirs, false), (theirs, ours, true)] {
        for (item, id) in dots(cart).filter(|entry| !has(opposite, *entry)) {
            let (dot, is_kept) = (dot_name(id), has(merged, (item, id)));
            let words = match (is_kept, is_offered) {
                _ if merge == Merge::ByUnion => text!("crdt-board-says-either", item),
                (true, _) if opposite.adds.covers(id) => text!("crdt-board-says-common", item, dot),
                (true, true) => text!("crdt-board-says-new", dot),
                (true, false) => text!("crdt-board-says-unseen", peer = from, dot),
                (false, true) => text!("crdt-board-says-old", dot),
                (false, false) => text!("crdt-board-says-gone", peer = from, dot),
            };
            remarks.push(if is_kept {
                (if opposite.adds.covers(id) { 0 } else { 2 }, Remark::says(node, "merge", words))
            } else {
                (1, Remark::refuses(node, "merge", words))
            });
        }
    }
    remarks.into_iter().min_by_key(|(rank, _)| *rank).map(|(_, remark)| remark)
}
