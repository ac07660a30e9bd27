//! The server that `quorum node check` expects.

mod quorum;

use quorum::{Handlers, Node, Op, Stored};
use serde::{Deserialize, Serialize};
use serde_json::json;

#[derive(Default, Serialize, Deserialize)]
struct Memory {
    seen: Vec<String>,
}

quorum::disk! {
    struct Disk {
        count: Stored<usize>,
        last: Stored<String>,
    }
}

#[derive(Serialize, Deserialize)]
enum Message {
    Ping { n: usize },
    Pong { n: usize },
}

type Server = Node<Memory, Disk, Message>;

impl Handlers<Message> for Server {
    fn start(&mut self) {
        self.set_random_timer("tick", 10..=20);
    }

    fn timer(&mut self, name: &str) {
        assert!(name != "fail", "on purpose");
        for peer in &self.peers {
            self.send(peer, &Message::Ping { n: self.servers.len() });
        }
        self.set_timer(name, 30);
    }

    fn message(&mut self, from: &str, m: Message) {
        self.memory.seen.push(from.into());
        match m {
            Message::Pong { n } => self.reply("c2", json!({ "id": n, "value": self.id })),
            Message::Ping { n } => {
                self.disk.count.set(self.disk.count.get() + n);
                self.send(from, &Message::Pong { n: *self.disk.count.get() });
                self.disk.last.set(from.into());
                self.cancel_timer("tick");
            }
        }
    }

    fn request(&mut self, client: &str, op: Op) {
        self.log(&op.value);
        self.reply(client, json!({ "value": op.value }));
    }
}

fn main() -> std::io::Result<()> {
    Server::run()
}
