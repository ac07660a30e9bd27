//! Kafka's picture: the brokers' logs of partition 0 side by side. Each epoch has a color.

use quorum_common::picture::logs;
use quorum_kernel::{
    NodeId, World,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use super::{Kafka, Message, State, broker::Replica, log::Record};

pub const PICTURE: PictureInfo<Kafka> = PictureInfo { draw, cargo };

pub fn item(Record { epoch, producer, value, .. }: &Record) -> Item {
    Item { detail: Some(text!("kafka-epoch", epoch)), color: epoch + 1, ..Item::of(*producer, value) }
}

pub fn first_replica(state: &State) -> Option<&Replica> {
    if let State::Broker(broker) = state { broker.replicas.get(&0) } else { None }
}

/// A broker's record at an offset. Those below the high watermark are final.
pub fn record(world: &World<Kafka>, id: NodeId, partition: u8, offset: usize) -> Item {
    let node = world.node(id);
    let replica = if let Some(State::Broker(broker)) = node.state { broker.replicas.get(&partition) } else { None };
    item(&node.disk.log(partition)[offset]).final_if(replica.is_some_and(|it| offset < it.high_watermark as usize))
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Kafka>) -> Picture {
    let ends: Vec<_> = world.config().brokers().map(|id| (id, world.node(id).disk.log(0).len() as u64)).collect();
    logs(&ends, &|id, position| record(world, id, 0, position as usize - 1))
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Produce { value, .. } => Cargo::Item(Item::new(value)),
        Message::Records { records, .. } => records.last().map_or(Cargo::Hidden, |record| Cargo::Item(item(record))),
        Message::Produced { .. } | Message::Diverged { .. } => Cargo::Plain,
        _ => Cargo::Hidden,
    }
}
