//! At-most-once remote procedure calls, to a server that sells numbered tickets. `lessons/chapters/rpc/en.md` explains
//! the protocol, and `docs/add-a-protocol.md` explains this code.
//!
//! Section numbers refer to Andrew Birrell and Bruce Nelson, "Implementing Remote Procedure Calls", 1984. Their server
//! forgets its calls in a crash (§3.1). Ours remembers them on disk, as NFS servers can (RFC 8881, §2.10.6).

mod game;
mod inspect;
mod spec;

use std::collections::BTreeMap;

use quorum_common::session::is_zero;
use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text, text};
use serde::Serialize;

/// The server that clients call.
const SERVER: NodeId = NodeId::server(1);

/// At-most-once remote procedure calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rpc {}

/// A cluster's configuration.
#[derive(Clone, Debug, Default)]
pub struct Config {
    members: Members,
    /// How long a client waits for a reply. Without a timeout, it never repeats its call.
    timeout_ms: Option<u32>,
    /// Buggy variants turn this and the following ones on.
    forgets_calls: bool,
    ignores_repeats: bool,
    forgets_in_crash: bool,
    reuses_ids: bool,
}

/// A message between a client and the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    /// A client asks for a ticket.
    #[look(PillRequest, Client)]
    Call {
        /// The client's number for this call, which stays the same when the client repeats it.
        id: u32,
    } = 0,
    /// The server has sold the client a ticket.
    #[look(PillReply, Client)]
    Reply(Reply) = 1,
}

/// The server's reply to the call with this ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Reply {
    id: u32,
    ticket: u32,
}

/// What people can ask a client to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub struct Buy;

/// The timer for repeating a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub struct Retry;

/// A client's memory, which is lost in a crash. The server doesn't need any.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct State {
    /// How many tickets the client still has to buy. It makes one call at a time.
    #[serde(skip_serializing_if = "is_zero")]
    to_buy: u32,
    #[serde(skip_serializing_if = "is_zero")]
    bought: u32,
}

/// A node's disk, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// On a client: the ID of its last call, so that it never uses an ID for two calls.
    #[serde(skip_serializing_if = "is_zero")]
    last_id: u32,
    /// On the server: how many tickets it has sold.
    sold: u32,
    /// On the server: its last reply to each client. In the paper, this is the table with "the sequence number of the
    /// last call invoked by each calling activity" (§3.2).
    replies: BTreeMap<NodeId, Reply>,
}

/// A change to a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    /// A client starts its next call.
    NextId,
    /// The server sells a ticket to this client, for the call with this ID. The ticket and the reply are written
    /// together, so a crash can't separate them.
    Sell(NodeId, u32),
    /// A buggy server loses its replies when it restarts, or a buggy client its last ID, as if they had been in memory.
    ForgetReplies,
}

impl Protocol for Rpc {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Retry;
    type Request = Buy;
    type Reply = Reply;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        match *write {
            Write::NextId => disk.last_id += 1,
            Write::ForgetReplies => (disk.last_id, disk.replies) = (0, BTreeMap::new()),
            Write::Sell(client, id) => {
                disk.sold += 1;
                disk.replies.insert(client, Reply { id, ticket: disk.sold });
            }
        }
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if (config.forgets_in_crash && !fx.disk().replies.is_empty()) || (config.reuses_ids && fx.disk().last_id > 0) {
            fx.rule(if id == SERVER { "answer" } else { "call" });
            fx.force(Write::ForgetReplies);
        }
        State::default()
    }

    fn step(config: &Config, _: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(Buy) => {
                fx.rule("call");
                state.to_buy += 1;
                if state.to_buy == 1 {
                    fx.force(Write::NextId);
                    call(config, fx);
                }
            }
            Input::Message { from: client, message: Message::Call { id } } => {
                fx.rule("answer");
                let is_new = fx.disk().replies.get(&client).is_none_or(|last| id > last.id);
                if is_new || config.forgets_calls {
                    fx.force(Write::Sell(client, id));
                    fx.note(text!("rpc-sells", client, ticket = fx.disk().sold));
                } else if config.ignores_repeats {
                    return;
                } else {
                    fx.note(text!("rpc-repeats-reply", client));
                }
                fx.send(client, Message::Reply(fx.disk().replies[&client]));
            }
            // Other replies are late: the client has already got its ticket, or it has crashed since the call.
            Input::Message { message: Message::Reply(reply), .. } => {
                if state.to_buy > 0 && reply.id == fx.disk().last_id {
                    fx.rule("call");
                    (state.to_buy, state.bought) = (state.to_buy - 1, state.bought + 1);
                    fx.note(text!("rpc-gets-ticket", ticket = reply.ticket));
                    fx.reply(reply);
                    fx.cancel_timer(Retry);
                    if state.to_buy > 0 {
                        fx.force(Write::NextId);
                        call(config, fx);
                    }
                }
            }
            Input::Timer(Retry) => {
                fx.rule("retry");
                fx.note(text!("rpc-repeats-call"));
                call(config, fx);
            }
            Input::Disconnected(_) => unreachable!("only FIFO channels disconnect"),
        }
    }
}

/// Sends a client's current call, for the first time or again, and waits for the reply.
fn call(config: &Config, fx: &mut Effects<'_, Rpc>) {
    fx.send(SERVER, Message::Call { id: fx.disk().last_id });
    if let Some(ms) = config.timeout_ms {
        fx.set_timer(Retry, ms..=ms);
    }
}
