//! A key-value server. To see what it does, call `self.log(…)` instead of `println!`.

mod quorum;

use std::collections::BTreeMap;

use quorum::{Handlers, Kind, Node, Op};
use serde::{Deserialize, Serialize};
use serde_json::json;

/// A crash resets the memory to its default.
#[derive(Default, Serialize, Deserialize)]
struct Memory {
    values: BTreeMap<String, String>,
}

quorum::disk! {
    /// The disk survives a crash. Declare a field as `count: quorum::Stored<u64>`, read it with
    /// `self.disk.count.get()`, and write it with `self.disk.count.set(1)`. A field can also hold a map, or a struct
    /// that derives the same traits as `Memory`.
    struct Disk {}
}

type Server = Node<Memory, Disk>;

impl Handlers for Server {
    /// Called when the server starts, and again after every crash.
    fn start(&mut self) {}

    /// `op` is one of these:
    /// - `Op { id: 1, kind: Kind::Get, key: "x", .. }`
    /// - `Op { id: 2, kind: Kind::Put, key: "x", value: "a", .. }`
    /// - `Op { id: 3, kind: Kind::Append, key: "x", value: "b", .. }`
    fn request(&mut self, client: &str, op: Op) {
        if op.kind == Kind::Put {
            self.memory.values.insert(op.key.clone(), op.value);
        }
        // TODO: append
        self.reply(client, json!({ "value": self.memory.values.get(&op.key) }));
    }
}

fn main() -> std::io::Result<()> {
    Server::run()
}
