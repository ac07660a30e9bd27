//! Runs the servers that learners write, in JavaScript or as an [`External`] program, and tests and attacks them.
//!
//! To the rest of the lab, this is one more protocol, [`JavaScript`]. Its servers call the learner's handlers, and its clients
//! are our own, and so are a shop's services. The properties only look at what these get, so any design can pass.
//! `docs/write-a-node.md` describes what learners see.
//!
//! The protocol isn't in the list of families, because it needs a C compiler and doubles the size of a program.

mod client;
mod client_name;
mod inspect;
mod job;
mod judge;
mod lesson;
mod message;
mod recap;
mod server;
mod shop;
mod spec;
mod word;

use std::{collections::BTreeMap, sync::Arc};

use quorum_kernel::{Contract, Effects, Family, Input, Kind, Members, NodeId, Protocol, Text, Visitor};
use quorum_lesson_runner::AnyProtocol;
use serde::Serialize;

pub use client::{Answer, Client, Request};
pub use client_name::ClientName;
pub use judge::{Assignment, Failure, Judge, Report, TestReport, TestStatus};
pub use lesson::{assign, assignment, check_changes, check_json, grade, grade_with};
pub use message::{Json, Message, Timer};
pub use recap::{Recap, RecapEvent};
pub use server::{CODE_BYTES_MAX, External, Mistake, Place, Runner, Server, attach};
pub use shop::service::Service;

/// The protocol whose servers run a learner's code. It's also its own [`Family`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum JavaScript {}

/// [`JavaScript`] without its types. Other packages use this, so that its side of the seam is only compiled here.
pub fn protocol() -> AnyProtocol {
    AnyProtocol::of::<JavaScript>()
}

/// A cluster's configuration.
#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    contract: Contract,
    code: Arc<str>,
}

impl Config {
    /// How many servers run the learner's code. They come first.
    fn own_servers(&self) -> u8 {
        if self.contract == Contract::Checkout { 1 } else { self.members.servers }
    }
}

/// The number of servers that a contract demands, if it does.
pub fn required_servers(contract: Contract) -> Option<u8> {
    (contract == Contract::Checkout).then_some(shop::service::SERVERS)
}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum State {
    /// A learner's server.
    Server(Server),
    /// One of the lab's clients.
    Client(Client),
    /// One of the servers that the lab provides in a shop.
    Service(Service),
}

/// The fields of `this.disk`.
pub type Disk = BTreeMap<Arc<str>, Json>;

/// A change to one field of `this.disk`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Write {
    field: Arc<str>,
    /// `None` deletes the field.
    value: Option<Json>,
}

impl Protocol for JavaScript {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Answer;
    type Note = Text;

    const CLIENTS_CRASH: bool = false;

    fn kind(message: &Message) -> Kind {
        message::kind_named(message.kind_name())
    }

    fn kind_name(kind: Kind) -> String {
        message::name_of(kind)
    }

    fn kind_named(name: &str) -> Option<Kind> {
        message::is_name(name).then(|| message::kind_named(name))
    }

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, Write { field, value }: &Write) {
        match value {
            Some(value) => disk.insert(field.clone(), value.clone()),
            None => disk.remove(field),
        };
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            State::Client(Client::new(config, id))
        } else if let Some(service) = Service::at(id).filter(|_| config.contract == Contract::Checkout) {
            State::Service(service.start(fx))
        } else {
            State::Server(Server::start(config, id, fx))
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Server(server) => server.step(config, id, input, fx),
            State::Client(client) => client.step(config, id, input, fx),
            State::Service(service) => service.step(input, fx),
        }
    }
}

impl Family for JavaScript {
    const ID: &'static str = quorum_kernel::Program::PROTOCOL;
    const IDS: &'static [&'static str] = &[Self::ID];

    fn visit<V: Visitor>(id: &str, visitor: V) -> Option<V::Output> {
        (id == Self::ID).then(|| visitor.visit::<Self>())
    }
}
