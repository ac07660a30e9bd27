//! One call of a learner's handler and its result, in any language.

use std::sync::Arc;

use quorum_kernel::{Effect, Members, NodeId, text};
use serde::Serialize;

use super::mistake::printable;
use crate::{
    ClientName, Disk, JavaScript, Write,
    client_name::Alias,
    message::{Json, Message, Purpose, Timer, is_name},
};

/// One of the learner's handlers, with its arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Handler {
    Start,
    Request(ClientName, Json),
    Message(NodeId, Json),
    Timer(Timer),
}

/// Everything that a handler can depend on, besides its code.
#[derive(Clone, PartialEq)]
pub struct Call {
    pub members: Members,
    pub id: NodeId,
    pub handler: Handler,
    pub memory: Json,
    pub disk: Disk,
}

/// What a handler did.
pub struct Outcome {
    pub memory: Json,
    pub effects: Vec<Effect<JavaScript>>,
    /// If lines were asked for: an effect's index, with the line that made it and then that line's callers.
    pub places: Vec<(usize, Vec<Place>)>,
}

/// A line of a learner's code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Place {
    /// The file's name. It's empty in JavaScript, which has only one file.
    pub file: String,
    /// The line, from 1.
    pub line: u32,
}

impl Place {
    fn parse(text: &str) -> Option<Self> {
        let (file, line) = text.rsplit_once(':')?;
        Some(Self { file: printable(file), line: line.parse().ok().filter(|line| *line > 0)? })
    }
}

/// Reads a handler's output: four strings per effect, and then the memory. An `at` gives the lines of the next effect.
/// All of it has been checked, but a bug in QuickJS or a stranger's recording must not become a panic.
pub fn read(call: &Call, output: &[String]) -> Option<Arc<Outcome>> {
    let (effects, [memory]) = output.as_chunks::<4>() else { return None };
    let json = |text: &str| Json(text.into());
    let member = |name: &str| name.parse().ok().filter(|id| call.members.index(*id).is_some());
    let effect = |[what, a, b, c]: &[String; 4]| {
        let send = |to, alias, purpose| Effect::Send { to, message: Message { purpose, body: json(c), alias } };
        Some(match what.as_str() {
            "send" if is_name(b) => {
                let to = member(a).filter(|to: &NodeId| !to.is_client())?;
                let is_response = matches!(call.handler, Handler::Message(from, _) if from == to);
                send(
                    to,
                    Alias::default(),
                    if is_response {
                        Purpose::Response(b.as_str().into())
                    } else {
                        Purpose::Message(b.as_str().into())
                    },
                )
            }
            "reply" => {
                let client = a.parse().ok().filter(|client: &ClientName| client.is_in(call.members))?;
                send(client.node, client.alias, Purpose::Reply(b.parse().ok()?))
            }
            "write" => {
                let write = Write { field: a.as_str().into(), value: (!b.is_empty()).then(|| json(b)) };
                Effect::Write { write, forced: true }
            }
            "set" => {
                let after = Some(b.parse().ok()?..=c.parse().ok()?)
                    .filter(|after| !after.is_empty() && *after.start() > 0 && *after.end() <= 60_000)?;
                Effect::SetTimer { timer: a.parse().ok()?, after }
            }
            "cancel" => Effect::CancelTimer(a.parse().ok()?),
            "log" => Effect::Note(text!("node-log", line = printable(a))),
            _ => return None,
        })
    };
    // Sharing unchanged memory keeps long runs small.
    let memory = if *call.memory.0 == **memory { call.memory.clone() } else { json(memory) };
    let mut outcome = Outcome { memory, effects: Vec::new(), places: Vec::new() };
    for strings in effects {
        if strings[0] == "at" {
            outcome.places.push((outcome.effects.len(), strings[1].split(',').filter_map(Place::parse).collect()));
        } else {
            outcome.effects.push(effect(strings)?);
        }
    }
    Some(Arc::new(outcome))
}
