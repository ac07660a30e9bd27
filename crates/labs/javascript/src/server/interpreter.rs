//! Calls a handler in the sandbox, or in another program. A handler is a pure function, so recent results are reused.

use std::{cell::RefCell, hash::BuildHasher, sync::Arc};

use quorum_kernel::text;
use quorum_quickjs::{Cause, Sandbox};
use rapidhash::fast::SeedableState;

use super::{
    call::{Call, Handler, Outcome, Place, read},
    external::External,
    mistake::{Problem, explain},
    source::Source,
};

/// The JavaScript around a learner's code.
const HARNESS: &str = concat!(
    "(tellsLines => (file, host) => { 'use strict';",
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
const RESULTS: usize = 1 << 15;
/// All results are forgotten once they and their calls can have this many bytes.
const REMEMBERED_BYTES_MAX: usize = 32 << 20;

thread_local! {
    /// The code that this thread ran last, newest first. Comparing a run with its repetition needs two.
    static LOADED: RefCell<[Option<LoadedProgram>; 2]> = const { RefCell::new([None, None]) };
    /// The calls so far, during [`observe`].
    static OBSERVED: RefCell<Option<Vec<Call>>> = const { RefCell::new(None) };
}

type CallResult = Result<Arc<Outcome>, Problem>;

pub struct LoadedProgram {
    code: Arc<str>,
    /// `None` for JavaScript.
    external: Option<External>,
    tells_lines: bool,
    /// `None` before the first call, and after a call has failed.
    sandbox: Option<Sandbox>,
    /// Calls with their results, at the position that their hash gives.
    results: Vec<Option<Box<(Call, CallResult)>>>,
    remembered_bytes: usize,
}

/// The calls that `work` makes.
pub fn observe(work: impl FnOnce()) -> Vec<Call> {
    OBSERVED.set(Some(Vec::new()));
    work();
    OBSERVED.take().unwrap_or_default()
}

pub fn run(code: &Arc<str>, call: &Call) -> CallResult {
    // A lesson's step opens before its code is known.
    if code.is_empty() {
        return Ok(Arc::new(Outcome { memory: call.memory.clone(), effects: Vec::new(), places: Vec::new() }));
    }
    OBSERVED.with_borrow_mut(|calls| calls.iter_mut().for_each(|calls| calls.push(call.clone())));
    LOADED.with_borrow_mut(|loaded| {
        let has_code = |loaded: &LoadedProgram| Arc::ptr_eq(&loaded.code, code) || loaded.code == *code;
        if !loaded[0].as_ref().is_some_and(has_code) {
            loaded.swap(0, 1);
            loaded[0].take_if(|loaded| !has_code(loaded));
        }
        let program = loaded[0].get_or_insert_with(|| LoadedProgram::new(code.clone()));
        // The next comparison is then one of pointers. A recorded program can have megabytes.
        program.code = code.clone();
        program.run(call)
    })
}

impl LoadedProgram {
    fn new(code: Arc<str>) -> Self {
        let (external, results) = (External::parse(&code), vec![None; RESULTS]);
        Self { external, code, tells_lines: false, sandbox: None, results, remembered_bytes: 0 }
    }

    /// A slower copy of a program, whose outcomes have places.
    pub fn with_lines(code: &str) -> Self {
        Self { tells_lines: true, ..Self::new(code.into()) }
    }

    /// A line and its neighbors. A statement can have several.
    pub fn lines_around(&self, Place { file, line }: &Place) -> String {
        let code = self.external.as_ref().map_or(&*self.code, |program| {
            program.files.iter().find(|(path, _)| path.rsplit('/').next() == Some(file)).map_or("", |(_, code)| code)
        });
        Vec::from_iter(code.lines().skip((*line as usize).saturating_sub(2)).take(3)).join("\n")
    }

    pub fn run(&mut self, call: &Call) -> CallResult {
        let hash = SeedableState::fixed().hash_one((call.id, &call.handler, &call.memory, &call.disk));
        let position = hash as usize % RESULTS;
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
        self.remembered_bytes += bytes;
        if self.remembered_bytes > REMEMBERED_BYTES_MAX {
            self.results.fill(None);
            self.remembered_bytes = bytes;
        }
        self.results[position] = Some(Box::new((call.clone(), result.clone())));
        result
    }

    fn output(&mut self, call: &Call) -> Result<Vec<String>, Problem> {
        if let Some(program) = &mut self.external {
            return program.output(call, self.tells_lines).map_err(|why| (why, None));
        }
        let is_fresh = self.sandbox.is_none();
        let sandbox = match self.sandbox.take() {
            Some(sandbox) => sandbox,
            None => load(&self.code, self.tells_lines)?,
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
fn load(code: &str, tells_lines: bool) -> Result<Sandbox, Problem> {
    let source = Source::new(code)?;
    let harness = format!("{HARNESS}({tells_lines})");
    let create = |watches_closures| Sandbox::new(&harness, code, &source.script(watches_closures));
    create(false)
        .and_then(|sandbox| if sandbox.call(&[])? == ["plain"] { Ok(sandbox) } else { create(true) })
        .map_err(|failure| explain(failure, code))
}
