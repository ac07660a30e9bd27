//! The files and the lock on each replica, and each client's cached copies. The master also shows the writes that wait.

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    NodeId, NodeRef,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Chubby, Message, Operation, Rpc, Server, State, Status};

pub const PICTURE: PictureInfo<Chubby> = PictureInfo { draw, cargo };

fn lock(holder: NodeId) -> Item {
    Item { words: text!("chubby-picture-lock"), ..Item::of(holder, "lock") }
}

fn server_items(server: &Server) -> Vec<Item> {
    let database = server.replica.service();
    let pending = server.master().into_iter().flat_map(|master| &master.pending);
    let writes = pending.filter_map(|call| match &call.operation {
        Operation::Put { file, contents } => {
            Some(Item { detail: Some(text!("chubby-picture-waits")), ..stored(file, contents) })
        }
        _ => None,
    });
    let files = database.files.iter().map(|(file, contents)| stored(file, contents).final_if(true));
    files.chain(writes).chain(database.lock.holder.map(|session| lock(session.client))).collect()
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Chubby>) -> Picture {
    let masters = world.nodes().filter_map(|node| node.state?.server().filter(|server| server.master().is_some()));
    let newest = masters.map(|server| server.replica.service()).max_by_key(|database| database.epoch);
    let holders = world.nodes().filter(|node| node.state.and_then(State::client).is_some_and(|it| it.holds())).count();
    let shelf = |node: NodeRef<'_, Chubby>| match node.state {
        Some(State::Server(server)) => Shelf::new(node.id, server_items(server)),
        Some(State::Client(client)) => {
            let copies = client.cache.iter().filter_map(|(file, contents)| {
                let is_outdated = newest.is_some_and(|database| database.files.get(file) != contents.as_ref());
                Some(copy(file, contents.as_ref()?, is_outdated))
            });
            let state = if holders > 1 { ItemState::Wrong } else { ItemState::Final };
            let held = client.holds().then(|| Item { state, ..lock(node.id) });
            let status = (client.status() == Some(Status::Jeopardy)).then(|| text!("chubby-in-jeopardy"));
            Shelf { status, ..Shelf::new(node.id, copies.chain(held)) }
        }
        Some(State::Counter) | None => Shelf::new(node.id, []),
    };
    Picture::Shelves(world.nodes().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Rpc(Rpc::Call { operation: Operation::Put { file, contents }, .. }) => {
            Cargo::Item(stored(file, contents))
        }
        Message::Slots(_) => Cargo::Hidden,
        Message::Rpc(_) | Message::Counter(_) => Cargo::Plain,
    }
}
