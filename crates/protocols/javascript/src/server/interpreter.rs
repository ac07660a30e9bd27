//! Calls a handler in the sandbox. A handler is a pure function, so recent results are reused.

use std::{cell::RefCell, sync::Arc};

use quorum_kernel::{Effect, Members, NodeId, digest, text};
use quorum_quickjs::{Cause, Sandbox};

use super::{
    mistake::{Problem, explain, printable},
    source::Source,
};
use crate::{
    Disk, JavaScript, Write,
    message::{Json, Message, Purpose, Timer, is_name},
};

/// One of the learner's handlers, with its arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Handler {
    Start,
    Request(NodeId, Json),
    Message(NodeId, Json),
    Timer(Timer),
}

/// The JavaScript around a learner's code.
const HARNESS: &str = concat!(
    "((file, host) => { 'use strict';",
    include_str!("harness/data.js"),
    include_str!("harness/step.js"),
    include_str!("harness/fields.js"),
    include_str!("harness/disk.js"),
    include_str!("harness/api.js"),
    include_str!("harness/console.js"),
    include_str!("harness/definition.js"),
    include_str!("harness/diagnosis.js"),
    include_str!("harness/handler.js"),
    include_str!("harness/builtins.js"),
    "return handle; })"
);

/// How many results are remembered. A search makes the same few calls in very many states.
const RESULTS: usize = 1 << 13;
/// Larger calls and results aren't remembered.
const REMEMBERED_BYTES_MAX: usize = 4 << 10;

thread_local! {
    /// The code that this thread ran last, newest first. Comparing a run with its repetition needs two.
    static LOADED: RefCell<[Option<LoadedProgram>; 2]> = const { RefCell::new([None, None]) };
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
}

type CallResult = Result<Arc<Outcome>, Problem>;

struct LoadedProgram {
    code: Arc<str>,
    /// `None` before the first call, and after a call has failed.
    sandbox: Option<Sandbox>,
    /// Calls with their results, at the position that their digest gives.
    results: Vec<Option<Box<(Call, CallResult)>>>,
}

pub fn run(code: &Arc<str>, call: &Call) -> CallResult {
    // A lesson's step opens before its code is known.
    if code.is_empty() {
        return Ok(Arc::new(Outcome { memory: call.memory.clone(), effects: Vec::new() }));
    }
    LOADED.with_borrow_mut(|loaded| {
        let has_code = |loaded: &LoadedProgram| Arc::ptr_eq(&loaded.code, code) || loaded.code == *code;
        if !loaded[0].as_ref().is_some_and(has_code) {
            loaded.swap(0, 1);
            loaded[0].take_if(|loaded| !has_code(loaded));
        }
        let load = || LoadedProgram { code: code.clone(), sandbox: None, results: vec![None; RESULTS] };
        loaded[0].get_or_insert_with(load).run(call)
    })
}

impl LoadedProgram {
    fn run(&mut self, call: &Call) -> CallResult {
        let position = (digest(&(call.id, &call.handler, &call.memory, &call.disk)) % RESULTS as u64) as usize;
        if let Some((_, result)) = self.results[position].as_deref().filter(|(earlier, _)| earlier == call) {
            return result.clone();
        }
        let output = self.output(call);
        let input = match &call.handler {
            Handler::Request(_, json) | Handler::Message(_, json) => Some(json),
            Handler::Start | Handler::Timer(_) => None,
        };
        let given = call.disk.values().chain(input).chain([&call.memory]).map(|json| json.0.len());
        let bytes: usize = output.iter().flatten().map(String::len).chain(given).sum();
        let result = output.and_then(|output| read(call, &output).ok_or_else(|| (text!("node-mistake-output"), None)));
        if bytes <= REMEMBERED_BYTES_MAX {
            self.results[position] = Some(Box::new((call.clone(), result.clone())));
        }
        result
    }

    fn output(&mut self, call: &Call) -> Result<Vec<String>, Problem> {
        let is_fresh = self.sandbox.is_none();
        let sandbox = match self.sandbox.take() {
            Some(sandbox) => sandbox,
            None => load(&self.code)?,
        };
        let (handler, first, second) = match &call.handler {
            Handler::Start => ("start", String::new(), ""),
            Handler::Request(client, op) => ("request", client.to_string(), &*op.0),
            Handler::Message(from, message) => ("message", from.to_string(), &*message.0),
            Handler::Timer(name) => ("timer", name.to_string(), ""),
        };
        let [id, servers, clients] =
            [call.id.to_string(), call.members.servers.to_string(), call.members.clients.to_string()];
        let mut arguments = vec![&*id, &servers, &clients, handler, &first, second, &call.memory.0];
        arguments.extend(call.disk.iter().flat_map(|(field, value)| [&**field, &*value.0]));
        let output = match sandbox.call(&arguments) {
            // The garbage of earlier calls must not count.
            Err(failure) if failure.cause == Cause::Memory && !is_fresh => return self.output(call),
            result => result.map_err(|failure| explain(failure, &self.code))?,
        };
        self.sandbox = Some(sandbox);
        Ok(output)
    }
}

/// Creates a sandbox for the code. Watching closures takes time, so that's only done in a file that isn't plain.
fn load(code: &str) -> Result<Sandbox, Problem> {
    let source = Source::new(code)?;
    let create = |watches_closures| Sandbox::new(HARNESS, code, &source.script(watches_closures));
    create(false)
        .and_then(|sandbox| if sandbox.call(&[])? == ["plain"] { Ok(sandbox) } else { create(true) })
        .map_err(|failure| explain(failure, code))
}

/// Reads the output of the harness: four strings per effect, and then the memory. The harness has already checked all of
/// it, but a bug in QuickJS must not become a panic.
fn read(call: &Call, output: &[String]) -> Option<Arc<Outcome>> {
    let (effects, [memory]) = output.as_chunks::<4>() else { return None };
    let json = |text: &str| Json(text.into());
    let member = |name: &str| name.parse().ok().filter(|id| call.members.index(*id).is_some());
    let effect = |[what, a, b, c]: &[String; 4]| {
        let send = |to, purpose| Effect::Send { to, message: Message { purpose, body: json(c) } };
        Some(match what.as_str() {
            "send" if is_name(b) => {
                let to = member(a).filter(|to: &NodeId| !to.is_client())?;
                let is_response = matches!(call.handler, Handler::Message(from, _) if from == to);
                send(
                    to,
                    if is_response {
                        Purpose::Response(b.as_str().into())
                    } else {
                        Purpose::Message(b.as_str().into())
                    },
                )
            }
            "reply" => send(member(a).filter(|to| to.is_client())?, Purpose::Reply(b.parse().ok()?)),
            "write" => {
                let write = Write { field: a.as_str().into(), value: (!b.is_empty()).then(|| json(b)) };
                Effect::Write { write, forced: true }
            }
            "set" => {
                let after = Some(b.parse().ok()?..=c.parse().ok()?).filter(|after| !after.is_empty())?;
                Effect::SetTimer { timer: a.parse().ok()?, after }
            }
            "cancel" => Effect::CancelTimer(a.parse().ok()?),
            "log" => Effect::Note(text!("node-log", line = printable(a))),
            _ => return None,
        })
    };
    // Sharing unchanged memory keeps long runs small.
    let memory = if *call.memory.0 == **memory { call.memory.clone() } else { json(memory) };
    Some(Arc::new(Outcome { memory, effects: effects.iter().map(effect).collect::<Option<_>>()? }))
}
