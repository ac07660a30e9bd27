//! A key-value server that executes each request at most once.

mod quorum;

use std::collections::BTreeMap;

use quorum::{Handlers, Kind, Node, Op, Stored};
use serde::{Deserialize, Serialize};
use serde_json::json;

#[derive(Clone, Default, Serialize, Deserialize)]
struct Store {
    values: BTreeMap<String, String>,
    last_id: BTreeMap<String, u64>,
}

#[derive(Default, Serialize, Deserialize)]
struct Memory {}

quorum::disk! {
    struct Disk {
        /// One field, so that a crash can't separate a change from its ID.
        store: Stored<Store>,
    }
}

type Server = Node<Memory, Disk>;

impl Handlers for Server {
    fn request(&mut self, client: &str, op: Op) {
        let is_new = self.disk.store.get().last_id.get(client).is_none_or(|&last| op.id > last);
        if is_new && op.kind != Kind::Get {
            let mut store = self.disk.store.get().clone();
            let value = store.values.entry(op.key.clone()).or_default();
            if op.kind == Kind::Put {
                value.clear();
            }
            value.push_str(&op.value);
            store.last_id.insert(client.into(), op.id);
            self.disk.store.set(store);
        }
        // Reading again does no harm, so there's no need to store replies.
        self.reply(client, json!({ "value": self.disk.store.get().values.get(&op.key) }));
    }
}

fn main() -> std::io::Result<()> {
    Server::run()
}
