//! Where each job is: in the queue, at a consumer, or done.

use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Job, Message, State, WorkQueue};

pub const PICTURE: PictureInfo<WorkQueue> = PictureInfo { draw, cargo };

fn item(job: &Job) -> Item {
    Item { color: job.number, ..Item::of(job.producer, &job.name) }
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, WorkQueue>) -> Picture {
    let shelf = |node: NodeRef<'_, WorkQueue>| {
        let disk = node.disk;
        let queued = disk.pending().map(|(_, entry)| Item {
            detail: Some(text!("work-queue-picture-deliveries", count = entry.deliveries)),
            ..item(&entry.job)
        });
        let dead =
            disk.dead_letters.iter().map(|job| Item { detail: Some(text!("work-queue-picture-dead")), ..item(job) });
        let applied = disk.applied.iter().enumerate().map(|(index, job)| {
            let state = if disk.applied[..index].contains(job) { ItemState::Wrong } else { ItemState::Final };
            Item { detail: Some(text!("work-queue-picture-done")), state, ..item(job) }
        });
        let held = match node.state {
            Some(State::Consumer(consumer)) => consumer.jobs.iter().map(|delivery| item(&delivery.job)).collect(),
            _ => Vec::new(),
        };
        Shelf::new(node.id, queued.chain(dead).chain(applied).chain(held))
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Publish(job) | Message::Apply(job) => Cargo::Item(item(job)),
        Message::Deliver(delivery) => Cargo::Item(item(&delivery.job)),
        Message::Subscribe | Message::Assign { .. } => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
