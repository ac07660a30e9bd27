//! A learner's server. Each step calls a handler with the memory and the disk, and gets back the new memory and the effects.

mod call;
mod external;
mod interpreter;
mod locals;
mod mistake;
mod outline;
mod source;
mod tokens;
mod wire;

use std::{collections::VecDeque, sync::Arc};

use quorum_kernel::{Contract, Effect, Effects, Input, NodeId, text};
use serde::Serialize;

use crate::{
    ClientName, Config, JavaScript,
    message::{Json, Purpose},
};
use call::Handler;
pub use call::{Call, Place};
pub use external::{External, Runner, attach};
pub use interpreter::{LoadedProgram, observe};
pub use mistake::Mistake;
pub use source::CODE_BYTES_MAX;
pub(crate) use tokens::Tokens;

/// The most messages that a server can send to itself in one step.
const OWN_MESSAGES_MAX: usize = 20;

/// A server's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Server {
    /// `this.memory`.
    pub(crate) memory: Json,
    /// Why it has stopped, if it has. Its memory and disk are as they were before that handler.
    pub(crate) mistake: Option<Arc<Mistake>>,
}

impl Server {
    pub(crate) fn start(config: &Config, id: NodeId, fx: &mut Effects<'_, JavaScript>) -> Self {
        let mut server = Self { memory: Json("{}".into()), mistake: None };
        server.handle(config, id, Handler::Start, fx);
        server
    }

    pub(crate) fn step(
        &mut self,
        config: &Config,
        id: NodeId,
        input: Input<JavaScript>,
        fx: &mut Effects<'_, JavaScript>,
    ) {
        let handler = match input {
            _ if self.mistake.is_some() => return,
            Input::Message { from, message } if message.purpose == Purpose::Request => {
                Handler::Request(ClientName { node: from, alias: message.alias }, message.body)
            }
            Input::Message { from, message } => Handler::Message(from, message.body),
            Input::Timer(timer) => Handler::Timer(timer),
            Input::Request(_) | Input::Disconnected(_) => unreachable!("a server only gets messages and timers"),
        };
        self.handle(config, id, handler.clone(), fx);
        // After the handler's own effects, so that it doesn't change where a crash can happen.
        if let (Handler::Request(client, op), None) = (handler, &self.mistake)
            && config.contract != Contract::Election
        {
            let op = op.parse();
            let words: Vec<_> =
                ["kind", "key", "value", "item"].iter().filter_map(|field| op[field].as_str()).collect();
            fx.note(text!("node-handles", client, id = op["id"].as_u64().unwrap_or(0), request = words.join(" ")));
        }
    }

    /// Runs a handler, and then handles the messages that the server has sent to itself.
    fn handle(&mut self, config: &Config, id: NodeId, handler: Handler, fx: &mut Effects<'_, JavaScript>) {
        let (mut queue, mut handled) = (VecDeque::from([handler]), 0);
        while let Some(handler) = queue.pop_front() {
            let call =
                Call { members: config.members, id, handler, memory: self.memory.clone(), disk: fx.disk().clone() };
            let result = match handled {
                0..=OWN_MESSAGES_MAX => interpreter::run(&config.code, &call),
                _ => Err((text!("node-mistake-own-messages", max = OWN_MESSAGES_MAX), None)),
            };
            match result {
                Ok(outcome) => {
                    self.memory = outcome.memory.clone();
                    outcome.effects.iter().for_each(|effect| perform(id, effect.clone(), &mut queue, fx));
                }
                Err((problem, line)) => {
                    let mistake = Mistake { problem, line, handler: call.handler.to_string() };
                    fx.note(mistake.text(id));
                    self.mistake = Some(Arc::new(mistake));
                    return;
                }
            }
            handled += 1;
        }
    }
}

fn perform(
    id: NodeId,
    effect: Effect<JavaScript>,
    own_messages: &mut VecDeque<Handler>,
    fx: &mut Effects<'_, JavaScript>,
) {
    match effect {
        Effect::Send { to, message } if to == id => own_messages.push_back(Handler::Message(id, message.body)),
        Effect::Send { to, message } => fx.send(to, message),
        Effect::Write { write, .. } => fx.force(write),
        Effect::SetTimer { timer, after } => fx.set_timer(timer, after),
        Effect::CancelTimer(timer) => fx.cancel_timer(timer),
        Effect::Note(note) => fx.note(note),
        Effect::Close(_) | Effect::Reply(_) => unreachable!("JavaScript has no such effects"),
    }
}

/// Writes the call as JavaScript.
impl std::fmt::Display for Handler {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Handler::Start => write!(f, "start()"),
            Handler::Request(client, op) => write!(f, "request(\"{client}\", {})", op.0),
            Handler::Message(from, message) => write!(f, "message(\"{from}\", {})", message.0),
            Handler::Timer(name) => write!(f, "timer(\"{name}\")"),
        }
    }
}
