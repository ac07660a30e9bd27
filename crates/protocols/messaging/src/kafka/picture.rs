//! Kafka's picture: the brokers' logs of partition 0 side by side. Each epoch has a color.

use quorum_common::picture::logs;
use quorum_kernel::{
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use super::{Kafka, Message, State, broker::Replica, log::Record};

pub const PICTURE: PictureInfo<Kafka> = PictureInfo { draw, cargo };

fn item(Record { epoch, producer, value, .. }: &Record) -> Item {
    Item { detail: Some(text!("kafka-epoch", epoch)), color: epoch + 1, ..Item::of(*producer, value) }
}

pub fn first_replica(state: &State) -> Option<&Replica> {
    if let State::Broker(broker) = state { broker.replicas.get(&0) } else { None }
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Kafka>) -> Picture {
    let ends: Vec<_> = world.config().brokers().map(|id| (id, world.node(id).disk.log(0).len() as u64)).collect();
    logs(&ends, &|id, position| {
        let node = world.node(id);
        let high_watermark = node.state.and_then(first_replica).map_or(0, |replica| replica.high_watermark);
        item(&node.disk.log(0)[position as usize - 1]).final_if(position <= high_watermark.into())
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Produce { value, .. } => Cargo::Item(Item::new(value)),
        Message::Records { records, .. } => records.last().map_or(Cargo::Hidden, |record| Cargo::Item(item(record))),
        Message::Produced { .. } | Message::Diverged { .. } => Cargo::Plain,
        _ => Cargo::Hidden,
    }
}
