//! A client of a replicated service (Raft §8). It sends one command at a time, and repeats it until it gets an answer.
//!
//! A server that can't execute the command can name the leader, and the client then asks that one. If no answer comes
//! in time, the client tries the next server, with the same serial number.

use std::{collections::VecDeque, sync::Arc};

use quorum_kernel::{
    After, Effects, Input, LabelText, NodeId, Protocol, Status, World,
    inspect::{Face, Icon, Tone},
    text,
};
use serde::Serialize;

use crate::session::{Call, Serial};

/// What a [`Client`] needs to know about a protocol.
pub trait Replicated: Protocol {
    /// The timer after which a client repeats its command.
    const RETRY: Self::Timer;

    /// How long a client waits for an answer before it asks the next server.
    fn retry_after(config: &Self::Config) -> After;

    /// Returns the message that asks a server to execute a call.
    fn request(call: Arc<Call<Self::Request>>) -> Self::Message;

    /// Returns the server's reply in this message, or `None` if it contains something else.
    fn reply(message: Self::Message) -> Option<Reply<Self::Reply>>;

    /// The number of servers that accept requests from clients. These are always the first ones, starting with n1.
    fn entry_servers(config: &Self::Config) -> u8 {
        Self::members(config).servers
    }
}

/// A server's reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Reply<A> {
    /// The serial number of the command that this answers.
    pub serial: Serial,
    /// Whether the server executed the command.
    #[serde(flatten)]
    pub result: CommandResult<A>,
}

/// The result of a client's command.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum CommandResult<A> {
    /// It was executed.
    Done {
        /// The state machine's answer.
        answer: A,
    },
    /// "If the client's first choice is not the leader, that server will reject the client's request and supply
    /// information about the most recent leader it has heard from" (Raft §8).
    NotLeader {
        /// The leader, if the server knows one.
        #[serde(rename = "ask_instead")]
        leader: Option<NodeId>,
    },
}

impl<A> Reply<A> {
    /// The reply of a server that has executed the command.
    pub fn done(serial: Serial, answer: A) -> Self {
        Self { serial, result: CommandResult::Done { answer } }
    }

    /// The reply of a server that isn't the leader, with the leader if it knows one.
    pub fn not_leader(serial: Serial, leader: Option<NodeId>) -> Self {
        Self { serial, result: CommandResult::NotLeader { leader } }
    }
}

/// A node's disk, if the servers only store what their consensus protocol does. `L` is that protocol's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk<L> {
    #[serde(flatten)]
    pub log: L,
    /// On a client: how often it has started, so that its serial numbers never repeat.
    #[serde(skip_serializing_if = "crate::session::is_zero")]
    pub boots: u32,
}

/// A change to a [`Disk`]. `W` is the consensus protocol's.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write<W> {
    Log(W),
    /// A client starts.
    Boot,
}

impl<L> Disk<L> {
    /// Applies a write. `write_log` is the consensus protocol's [`Protocol::write`].
    pub fn write<W>(&mut self, write: &Write<W>, write_log: fn(&mut L, &W)) {
        match write {
            Write::Log(write) => write_log(&mut self.log, write),
            Write::Boot => self.boots += 1,
        }
    }
}

/// The memory of a node in a replicated service. A crash erases it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State<S, C: LabelText> {
    /// A server's memory.
    Server(S),
    /// A client's memory.
    Client(Client<C>),
}

impl<S, C: LabelText> State<S, C> {
    /// Starts a client that has a [`Disk`]. It asks n1 first.
    pub fn boot_client<P, L, W>(id: NodeId, fx: &mut Effects<'_, P>) -> Self
    where
        P: Protocol<Disk = Disk<L>, Write = Write<W>>,
    {
        count_start(Write::Boot, fx);
        Self::Client(Client::new(id, fx.disk().boots, NodeId::server(1)))
    }

    /// A server's memory, or `None` for a client.
    pub fn server(&self) -> Option<&S> {
        if let State::Server(server) = self { Some(server) } else { None }
    }

    /// How many of its requests a client has got answers to since it last started, or `None` for a server.
    pub fn answers(&self) -> Option<u32> {
        if let State::Client(client) = self {
            Some(client.serial.number - u32::from(client.call.is_some()))
        } else {
            None
        }
    }
}

/// Saves that a client has started, so that its serial numbers never repeat.
pub fn count_start<P: Protocol>(write: P::Write, fx: &mut Effects<'_, P>) {
    fx.rule("client");
    fx.force(write);
}

/// All running servers, each with its disk and its memory.
pub fn running<P, S, C>(world: &World<P>) -> impl Iterator<Item = (NodeId, &P::Disk, &S)>
where
    P: Protocol<State = State<S, C>>,
    S: 'static,
    C: LabelText,
{
    let up = world.servers().filter(|node| node.status == Status::Up);
    up.filter_map(|node| Some((node.id, node.disk, node.state?.server()?)))
}

/// Describes a client for the stage. `waits_for` is its current request and the server it asked last, or `None` if the
/// client is idle.
pub fn face(waits_for: Option<(String, NodeId)>) -> Face {
    let caption = match waits_for {
        None => text!("client-idle"),
        Some((request, server)) => text!("client-waits", request, server),
    };
    Face { icon: Icon::Client, tone: Tone::Client, caption, badge: None }
}

/// A client's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client<C: LabelText> {
    #[serde(skip)]
    id: NodeId,
    /// The serial number of the latest command sent.
    serial: Serial,
    /// The server to ask.
    server: NodeId,
    /// How many servers have redirected the current call since it started or last timed out.
    #[serde(skip)]
    hops: u8,
    /// The call that it's waiting for.
    call: Option<Arc<Call<C>>>,
    /// The commands to send after that.
    queue: VecDeque<C>,
}

impl<C: LabelText> Client<C> {
    /// Creates an idle client, which asks `server` first. `boot` counts how often the client has started, see
    /// `Serial`.
    pub fn new(id: NodeId, boot: u32, server: NodeId) -> Self {
        Self { id, serial: Serial { boot, number: 0 }, server, hops: 0, call: None, queue: VecDeque::new() }
    }

    /// The call that it's waiting for.
    pub fn call(&self) -> Option<&Call<C>> {
        self.call.as_deref()
    }

    /// Describes the client for the stage.
    pub fn face(&self) -> Face {
        face(self.call().map(|call| (call.command.to_string(), self.server)))
    }
}

impl<C: LabelText> Client<C> {
    /// Handles one input.
    pub fn step<P: Replicated<Request = C>>(&mut self, config: &P::Config, input: Input<P>, fx: &mut Effects<'_, P>) {
        Handler { config, id: self.id, state: self, fx }.step(input);
    }

    /// Gives the current call a serial number from a later start, as a buggy variant does.
    pub fn renumber(&mut self, boot: u32)
    where
        C: Clone,
    {
        self.serial.boot = boot;
        self.call.iter_mut().for_each(|call| Arc::make_mut(call).serial = self.serial);
    }

    /// Sends a command that would have to wait, with the serial number that it'll get, as a buggy variant does.
    pub fn send_ahead<P: Replicated<Request = C>>(&self, command: &C, fx: &mut Effects<'_, P>)
    where
        C: Clone,
    {
        if self.call.is_some() {
            let serial = Serial { number: self.serial.number + 1 + self.queue.len() as u32, ..self.serial };
            fx.rule("client");
            fx.send(self.server, P::request(Arc::new(Call { client: self.id, serial, command: command.clone() })));
        }
    }
}

crate::handler!();

impl<P: Replicated> Handler<'_, '_, P, Client<P::Request>> {
    fn step(&mut self, input: Input<P>) {
        self.fx.rule("client");
        match input {
            Input::Request(command) if self.state.call.is_some() => self.state.queue.push_back(command),
            Input::Request(command) => self.begin(command),
            Input::Message { message, .. } => {
                let Reply { serial, result } = P::reply(message).expect("a client is sent replies only");
                // Late answers to earlier commands don't matter.
                if self.state.call().is_some_and(|call| call.serial == serial) {
                    match result {
                        CommandResult::Done { answer } => self.finish(answer),
                        CommandResult::NotLeader { leader } => self.redirect(leader),
                    }
                }
            }
            Input::Timer(timer) => {
                assert!(timer == P::RETRY, "a client arms its retry timer only");
                self.ask_next_server();
            }
            Input::Disconnected(_) => unreachable!("a client's channels are not FIFO"),
        }
    }

    fn begin(&mut self, command: P::Request) {
        self.state.serial.number += 1;
        self.state.hops = 0;
        self.state.call = Some(Arc::new(Call { client: self.id, serial: self.state.serial, command }));
        self.send();
    }

    fn send(&mut self) {
        let Some(call) = &self.state.call else { return };
        self.fx.send(self.state.server, P::request(call.clone()));
        self.fx.set_timer(P::RETRY, P::retry_after(self.config));
    }

    /// Passes on the answer and sends the next command.
    fn finish(&mut self, answer: P::Reply) {
        self.state.call = None;
        self.fx.reply(answer);
        match self.state.queue.pop_front() {
            Some(command) => self.begin(command),
            None => self.fx.cancel_timer(P::RETRY),
        }
    }

    /// Asks the leader that a server has named. If the server didn't know one, the client just waits for its timeout,
    /// because asking around would only add load while there's no leader.
    fn redirect(&mut self, leader: Option<NodeId>) {
        // Servers with outdated information could redirect the client in circles. So after as many redirects as there
        // are servers, it waits.
        let Some(leader) = leader.filter(|_| self.state.hops < P::entry_servers(self.config)) else { return };
        self.state.hops += 1;
        self.state.server = leader;
        self.send();
    }

    /// Asks the next server, because no answer came in time.
    fn ask_next_server(&mut self) {
        self.state.server = NodeId::server(self.state.server.number() % P::entry_servers(self.config) + 1);
        self.state.hops = 0;
        self.send();
    }
}
