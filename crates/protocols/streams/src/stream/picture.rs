//! Each order on its way: in its source's input, counted, and as a receipt. The coordinator has the last checkpoint.

use quorum_kernel::{
    Arg, NodeRef, Text,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, SHELF_MAX, Shelf},
    text,
};

use super::{COORDINATOR, COUNTER, Disk, Message, Record, SINK, Stream};

pub const PICTURE: PictureInfo<Stream> = PictureInfo { draw, cargo };

fn item(record: Record, detail: Option<Text>) -> Item {
    Item { words: text!("stream-picture-order", number = record.1), detail, ..Item::of(record.0, record) }
}

/// The orders that the counter has processed, oldest first. That includes the ones that a restore has undone.
fn counted(source: &PictureSource<'_, Stream>) -> Vec<Item> {
    let world = source.world;
    let known =
        world.members().client_ids().flat_map(|id| (1..=world.node(id).disk.input).map(move |at| Record(id, at)));
    let known: Vec<(Arg, Record)> = known.map(|order| (order.to_string().into(), order)).collect();
    let notes = source.notes.iter().map(|(.., note)| &note.text).filter(|text| text.id == "stream-counts");
    let named = notes.flat_map(|text| &text.args).filter_map(|(_, arg)| known.iter().find(|(name, _)| name == arg));
    let orders: Vec<Record> = named.map(|(_, order)| *order).collect();
    let items = orders.iter().enumerate().map(|(index, order)| {
        let is_repeated = orders[..index].contains(order);
        item(*order, Some(if is_repeated { text!("stream-picture-again") } else { text!("stream-picture-counted") }))
    });
    items.collect()
}

fn receipts(disk: &Disk) -> Vec<Item> {
    let committed = disk.output.iter().enumerate().map(|(index, order)| {
        let state = if disk.output[..index].contains(order) { ItemState::Wrong } else { ItemState::Final };
        Item { state, ..item(*order, Some(text!("stream-picture-receipt"))) }
    });
    let hidden = disk.transactions.values().flatten().map(|order| item(*order, Some(text!("stream-picture-hidden"))));
    committed.chain(hidden).collect()
}

fn draw(source: &PictureSource<'_, Stream>) -> Picture {
    let shelf = |node: NodeRef<'_, Stream>| {
        let mut items: Vec<Item> = match node.id {
            COUNTER => counted(source),
            SINK => receipts(node.disk),
            COORDINATOR => Vec::from_iter(node.disk.checkpoint.iter().map(|checkpoint| Item {
                words: text!("stream-badge", number = checkpoint.number),
                detail: checkpoint.count.map(|count| text!("stream-count", count)),
                ..Item::new("checkpoint").final_if(true)
            })),
            id => (1..=node.disk.input).map(|number| item(Record(id, number), None)).collect(),
        };
        items.drain(..items.len().saturating_sub(SHELF_MAX));
        Shelf::new(node.id, items)
    };
    let ids = source.world.members().client_ids().chain([COUNTER, SINK, COORDINATOR]);
    Picture::Shelves(ids.map(|id| shelf(source.world.node(id))).collect())
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Record { record, .. } => Cargo::Item(item(*record, None)),
        Message::Barrier { .. } | Message::Restore { .. } | Message::Complete { .. } => Cargo::Plain,
        _ => Cargo::Hidden,
    }
}
