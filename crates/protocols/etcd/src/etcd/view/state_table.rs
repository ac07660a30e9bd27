//! The table of databases, with one row per server.

use quorum_kernel::{
    NodeRef, World,
    inspect::{Cell, StateRow, StateTable},
    text,
};

use crate::etcd::{
    Etcd,
    state::{Disk, LOCK},
    store::Store,
};

/// How many keys a cell has room for.
const KEYS_SHOWN: usize = 6;

/// The store on a disk. A server saves it whenever it has applied entries, so it's also the one in memory.
pub fn saved_store(disk: &Disk) -> Store {
    disk.log.snapshot.as_ref().map(|snapshot| snapshot.machine.service.store.clone()).unwrap_or_default()
}

pub fn databases(world: &World<Etcd>) -> StateTable {
    let rows = world.servers().filter(|node| world.config().runs_etcd(node.id)).map(|node| row(&node));
    StateTable::new("etcd", "data", &["index", "revision", "keys", "queue"], rows)
}

fn row(node: &NodeRef<'_, Etcd>) -> StateRow {
    let (store, index) = (saved_store(node.disk), node.disk.log.snapshot_index());
    let keys = store.keys.values().filter(|it| !it.key.starts_with(LOCK)).take(KEYS_SHOWN);
    let queue = store.by_age(LOCK).into_iter().take(KEYS_SHOWN);
    let cells = vec![
        Cell::plain([text!("etcd-board-number", n = index)]),
        Cell::plain([text!("etcd-board-number", n = store.revision)]),
        Cell::plain(
            keys.map(|it| text!("etcd-board-key", key = *it.key, value = *it.value, revision = it.mod_revision)),
        ),
        Cell::plain(queue.map(|it| text!("etcd-board-waiter", client = *it.value, revision = it.create_revision))),
    ];
    StateRow { node: node.id, cells }
}
