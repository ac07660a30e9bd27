//! Runs untrusted JavaScript in QuickJS, with limits on time and memory. Only strings go in and out.
//!
//! This is the only crate with unsafe code. It needs it for four things: an allocator with a limit, telling QuickJS where
//! the stack is, asking for an object's class, and giving QuickJS a clock in WebAssembly.

mod heap;
mod host;
mod json;

use std::{cell::Cell, rc::Rc};

use rquickjs::{
    Coerced, Context, Ctx, Error, FromJs, Function, Module, Persistent, Runtime, Value,
    context::{EvalOptions, intrinsic},
    function::Rest,
    qjs,
};

use heap::LimitedHeap;

/// How many ticks a call can take. QuickJS ticks once per 10,000 jumps and function calls, so time doesn't depend on the
/// machine.
const TICKS_MAX: u32 = 100;
/// The most stack that JavaScript can use, in bytes. In WebAssembly, most of a call's data is on the browser's own stack,
/// which QuickJS can't see.
const STACK_BYTES: usize = if cfg!(target_arch = "wasm32") { 64 << 10 } else { 192 << 10 };
/// The file name of untrusted code in stack traces.
const FILE: &str = "untrusted.js";

/// The built-in objects. Async functions need `Promise`, even to fail.
type Builtins =
    (intrinsic::Eval, intrinsic::RegExp, intrinsic::Json, intrinsic::Proxy, intrinsic::MapSet, intrinsic::Promise);

/// QuickJS asks for the time when it starts. No clock is available to JavaScript.
#[cfg(target_arch = "wasm32")]
#[unsafe(no_mangle)]
extern "C" fn __rquickjs_host_now_us() -> f64 {
    0.0
}

/// Why JavaScript didn't return a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// What went wrong.
    pub cause: Cause,
    /// The line of the untrusted code in which it went wrong, if that's known.
    pub line: Option<u32>,
}

/// What can go wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// It threw an exception, such as `TypeError: not a function`.
    Exception(String),
    /// It ran for too long.
    Time,
    /// It needed too much memory.
    Memory,
    /// Its calls were nested too deeply.
    Recursion,
    /// It left work for later, as `async` functions do.
    Async,
}

impl From<Cause> for Failure {
    fn from(cause: Cause) -> Self {
        Self { cause, line: None }
    }
}

/// A JavaScript function, in an interpreter of its own.
pub struct Sandbox {
    // This has to be dropped before its interpreter.
    function: Persistent<Function<'static>>,
    interpreter: Interpreter,
}

impl Sandbox {
    /// Evaluates two scripts, and calls the value of `harness` with the value of `untrusted`. The result is the
    /// sandbox's function. `harness` also gets an object with the functions of `host.rs`.
    /// `module` is what `untrusted` was made from, and only its syntax is checked.
    ///
    /// # Errors
    /// If any of this fails.
    pub fn new(harness: &str, module: &str, untrusted: &str) -> Result<Self, Failure> {
        let interpreter = Interpreter::new().map_err(|_| Cause::Memory)?;
        let function = interpreter.run(TICKS_MAX, |ctx| {
            Module::declare(ctx.clone(), FILE, module)?;
            let mut options = EvalOptions::default();
            options.filename = Some(FILE.to_owned());
            let untrusted: Value<'_> = ctx.eval_with_options(untrusted, options)?;
            let function: Function<'_> =
                ctx.eval::<Function<'_>, _>(harness)?.call((untrusted, host::functions(ctx)?))?;
            Ok(Persistent::save(ctx, function))
        })?;
        Ok(Self { function, interpreter })
    }

    /// Calls the function, which has to be pure and return an array of strings.
    ///
    /// # Errors
    /// If it fails. Drop the sandbox then, because it can be in any state.
    pub fn call(&self, arguments: &[&str]) -> Result<Vec<String>, Failure> {
        let call = |ticks| {
            self.interpreter.run(ticks, |ctx| self.function.clone().restore(ctx)?.call((Rest(arguments.to_vec()),)))
        };
        // Earlier calls have used a part of the current tick. So a slow call is repeated from the start of a tick, or it
        // would sometimes meet the limit and sometimes not.
        match call(TICKS_MAX / 10) {
            Err(Failure { cause: Cause::Time, .. }) => call(TICKS_MAX),
            result => result,
        }
    }
}

struct Interpreter {
    context: Context,
    ticks_left: Rc<Cell<u32>>,
    is_heap_exhausted: Rc<Cell<bool>>,
    /// The first exception that an `async` function has turned into a rejected promise.
    rejection: Rc<Cell<Option<Failure>>>,
}

impl Interpreter {
    fn new() -> rquickjs::Result<Self> {
        let heap = LimitedHeap::default();
        let (is_heap_exhausted, ticks_left) = (heap.is_exhausted.clone(), Rc::new(Cell::new(0_u32)));
        let runtime = Runtime::new_with_alloc(heap)?;
        runtime.set_max_stack_size(STACK_BYTES);
        let ticks = ticks_left.clone();
        runtime.set_interrupt_handler(Some(Box::new(move || {
            ticks.set(ticks.get().saturating_sub(1));
            ticks.get() == 0
        })));
        let rejection = Rc::new(Cell::new(None));
        let first = rejection.clone();
        runtime.set_host_promise_rejection_tracker(Some(Box::new(move |ctx, _, reason, _| {
            // Describing the exception can run code that rejects another promise.
            let earlier = first.replace(Some(Cause::Async.into()));
            first.set(earlier.or_else(|| Some(describe_thrown(&ctx, reason))));
        })));
        Ok(Self { context: Context::custom::<Builtins>(&runtime)?, ticks_left, is_heap_exhausted, rejection })
    }

    fn run<T>(&self, ticks: u32, work: impl FnOnce(&Ctx<'_>) -> rquickjs::Result<T>) -> Result<T, Failure> {
        self.ticks_left.set(ticks);
        // SAFETY: the runtime lives as long as the context, and belongs to this thread.
        unsafe { qjs::JS_UpdateStackTop(self.context.get_runtime_ptr()) };
        let result = self.context.with(|ctx| work(&ctx).map_err(|error| describe(&ctx, &error)));
        let rejection = self.rejection.take();
        let cause = match () {
            () if self.is_heap_exhausted.get() => Cause::Memory,
            () if self.ticks_left.get() == 0 => Cause::Time,
            () if let Some(failure) = rejection => return Err(failure),
            () if self.context.runtime().is_job_pending() => Cause::Async,
            () => return result,
        };
        Err(Failure { cause, line: result.err().and_then(|failure| failure.line) })
    }
}

fn describe(ctx: &Ctx<'_>, error: &Error) -> Failure {
    if !error.is_exception() {
        return Cause::Exception(error.to_string()).into();
    }
    describe_thrown(ctx, ctx.catch())
}

fn describe_thrown<'js>(ctx: &Ctx<'js>, thrown: Value<'js>) -> Failure {
    let stack = thrown.as_exception().and_then(rquickjs::Exception::stack).unwrap_or_default();
    let line = stack.split(FILE).skip(1).find_map(|rest| rest.split([':', ')', '\n']).nth(1)?.parse().ok());
    let message = Coerced::<String>::from_js(ctx, thrown).map(|text| text.0).unwrap_or_default();
    let is_recursion = message.ends_with("Maximum call stack size exceeded");
    Failure { cause: if is_recursion { Cause::Recursion } else { Cause::Exception(message) }, line }
}
