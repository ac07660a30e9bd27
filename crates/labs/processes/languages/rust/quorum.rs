//! Connects your server to Quorum Lab.
//!
//! One process answers for all servers of all runs, so all state has to be in `self.memory` or on `self.disk`.
//! Use `BTreeMap` and `BTreeSet`, because the order of a `HashMap` or `HashSet` differs from run to run.

#![allow(dead_code, reason = "few servers use the whole API")]

use std::{
    backtrace::Backtrace,
    cell::{OnceCell, RefCell},
    collections::BTreeMap,
    fmt::Display,
    io::{self, Write},
    marker::PhantomData,
    ops::RangeInclusive,
    panic::{self, Location, PanicHookInfo},
};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Map, Value, json, value::RawValue};

/// A client's request. Its kind says which of the later fields it uses.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Op {
    pub id: u64,
    pub kind: Kind,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub key: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub value: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub r#type: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index: Option<usize>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub order: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub item: String,
    #[serde(default, skip_serializing_if = "is_zero")]
    pub amount: u64,
}

/// The kinds of requests in all labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    Read,
    Write,
    Get,
    Put,
    Append,
    Acquire,
    Release,
    Propose,
    FindLeader,
    GetTask,
    Finished,
    Order,
}

/// Implement this for your [`Node`]. `Message` is an enum whose variants have named fields or none.
pub trait Handlers<Message = ()> {
    /// Called when the server starts, and again after every crash.
    fn start(&mut self) {}

    /// Called when a client's request arrives.
    fn request(&mut self, client: &str, op: Op);

    /// Called when a server's message arrives.
    fn message(&mut self, _from: &str, _m: Message) {
        panic!("A message arrived. Add `fn message(&mut self, from: &str, m: Message)` to your handlers.");
    }

    /// Called when a timer expires.
    fn timer(&mut self, _name: &str) {
        panic!("A timer expired. Add `fn timer(&mut self, name: &str)` to your handlers.");
    }
}

/// A server's state, and the methods with which it acts.
pub struct Node<Memory, Disk, Message = ()> {
    /// This server's name, such as `n1`.
    pub id: String,
    /// All servers, including this one.
    pub servers: Vec<String>,
    /// All servers except this one.
    pub peers: Vec<String>,
    /// A struct that a crash resets to its default.
    pub memory: Memory,
    /// A struct from [`disk!`], which survives a crash.
    pub disk: Disk,
    message: PhantomData<Message>,
}

impl<Memory, Disk, Message> Node<Memory, Disk, Message>
where
    Self: Handlers<Message>,
    Memory: Default + Serialize + DeserializeOwned,
    Disk: From<RawDisk>,
    Message: Serialize + DeserializeOwned,
{
    /// Sends a message to a server.
    #[track_caller]
    pub fn send(&self, to: &str, m: &Message) {
        let Some(body) = with_kind(encode(m)) else {
            panic!(
                "A message has to be a variant such as `Vote {{ term: u64 }}`, without a serde tag or a field `kind`."
            );
        };
        emit_with_line(json!({ "send": to, "body": body }));
    }

    /// Answers a client with a struct or a `json!` object. Outside of `request`, the reply needs the request's `id`.
    #[track_caller]
    pub fn reply(&self, client: &str, reply: impl Serialize) {
        emit_with_line(json!({ "reply": client, "body": encode(&reply) }));
    }

    /// Starts or restarts a timer, which expires once after `ms` milliseconds.
    pub fn set_timer(&self, name: &str, ms: u32) {
        self.set_random_timer(name, ms..=ms);
    }

    /// Like [`Self::set_timer`], but the lab picks a time in the range.
    pub fn set_random_timer(&self, name: &str, ms: RangeInclusive<u32>) {
        emit(json!({ "set": name, "ms": [ms.start(), ms.end()] }));
    }

    /// Stops a timer. A crash stops all of them.
    pub fn cancel_timer(&self, name: &str) {
        emit(json!({ "cancel": name }));
    }

    /// Shows a line in the run. Use it instead of `println!`.
    pub fn log(&self, text: impl Display) {
        emit(json!({ "log": text.to_string() }));
    }

    /// Answers the lab's calls until the input ends.
    pub fn run() -> io::Result<()> {
        panic::set_hook(Box::new(|info| ERROR.set(describe(info))));
        writeln!(io::stdout(), r#"{{"quorum":1,"language":"rust"}}"#)?;
        for line in io::stdin().lines() {
            let call = serde_json::from_str(&line?)?;
            let answer = panic::catch_unwind(|| Self::answer_call(call)).unwrap_or_else(|_| ERROR.take());
            io::stdout().write_all(format!("{answer}\n").as_bytes())?;
        }
        Ok(())
    }

    fn answer_call(call: Call) -> Value {
        EFFECTS.set(Effects { list: Vec::new(), with_lines: call.lines });
        let mut node = Self {
            peers: call.servers.iter().filter(|server| **server != call.id).cloned().collect(),
            id: call.id,
            servers: call.servers,
            memory: if call.handler == "start" { Memory::default() } else { decode(&*call.memory) },
            disk: call.disk.into(),
            message: PhantomData,
        };
        match call.handler.as_str() {
            "start" => node.start(),
            "request" => node.request(&call.from, decode(Value::Object(call.body))),
            "message" => node.message(&call.from, decode_message(call.body)),
            _ => node.timer(&call.name),
        }
        let memory = encode(&node.memory);
        assert!(memory.is_object(), "The memory has to be a struct with braces, such as `struct Memory {{}}`.");
        Value::from_iter([("memory", memory), ("effects", EFFECTS.take().list.into())])
    }
}

/// Declares the disk: a struct in which every field is a [`Stored`].
macro_rules! disk {
    ($(#[$doc:meta])* $vis:vis struct $name:ident {
        $($(#[$field_doc:meta])* $field_vis:vis $field:ident: $type:ty),* $(,)?
    }) => {
        $(#[$doc])*
        $vis struct $name { $($(#[$field_doc])* $field_vis $field: $type),* }

        impl From<$crate::quorum::RawDisk> for $name {
            fn from(mut _raw: $crate::quorum::RawDisk) -> Self {
                Self { $($field: _raw.take(stringify!($field))),* }
            }
        }
    };
}
pub(crate) use disk;

/// A field of the disk. Each field is saved separately, and a crash can come between any two writes.
pub struct Stored<T> {
    name: &'static str,
    json: Option<Box<RawValue>>,
    value: OnceCell<T>,
}

impl<T: Default + Serialize + DeserializeOwned> Stored<T> {
    /// Returns the value, which is the default before the first write.
    pub fn get(&self) -> &T {
        self.value.get_or_init(|| self.json.as_deref().map(decode).unwrap_or_default())
    }

    /// Writes the value to the disk.
    #[track_caller]
    pub fn set(&mut self, value: T) {
        emit_with_line(Value::from_iter([("write", self.name.into()), ("value", encode(&value))]));
        self.value = value.into();
    }
}

// The rest of this file implements the protocol. You don't need it to write a server.

/// Far above the lab's limit. It keeps an endless loop from filling the machine's memory.
const MAX_EFFECTS: usize = 10_000;

thread_local! {
    static EFFECTS: RefCell<Effects> = RefCell::default();
    static ERROR: RefCell<Value> = RefCell::default();
}

#[derive(Default)]
struct Effects {
    list: Vec<Value>,
    with_lines: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Call {
    id: String,
    servers: Vec<String>,
    lines: bool,
    handler: String,
    from: String,
    name: String,
    body: Map<String, Value>,
    memory: Box<RawValue>,
    disk: RawDisk,
}

/// The disk's fields as JSON. Only [`disk!`] uses it.
#[derive(Default, Deserialize)]
pub struct RawDisk(BTreeMap<String, Box<RawValue>>);

impl RawDisk {
    pub fn take<T>(&mut self, name: &'static str) -> Stored<T> {
        Stored { name, json: self.0.remove(name), value: OnceCell::new() }
    }
}

fn is_zero(number: &u64) -> bool {
    *number == 0
}

fn emit(effect: Value) {
    EFFECTS.with_borrow_mut(|Effects { list, .. }| {
        assert!(
            list.len() < MAX_EFFECTS,
            "This handler has more than {MAX_EFFECTS} writes, messages, timers and log lines. Is it in an endless loop?"
        );
        list.push(effect);
    });
}

#[track_caller]
fn emit_with_line(mut effect: Value) {
    if EFFECTS.with_borrow(|effects| effects.with_lines) {
        effect["at"] = place(&Location::caller().to_string()).into();
    }
    emit(effect);
}

/// Shortens `src/main.rs:12:5` to `main.rs:12`, if it's in your code.
fn place(location: &str) -> Option<String> {
    let location = location.replace('\\', "/");
    let is_library = ["/rustc", "/rustlib/", "/registry/", "/quorum.rs:"].iter().any(|part| location.contains(part));
    let (place, _column) = location.rsplit('/').next()?.rsplit_once(':')?;
    (!is_library && !location.starts_with("library/")).then(|| place.to_owned())
}

fn describe(info: &PanicHookInfo<'_>) -> Value {
    let payload = info.payload();
    let text = payload.downcast_ref().map(String::as_str).or_else(|| payload.downcast_ref().copied());
    let at = info.location().and_then(|location| place(&location.to_string())).or_else(|| {
        Backtrace::force_capture().to_string().lines().find_map(|line| place(line.trim().strip_prefix("at ")?))
    });
    json!({ "error": text.unwrap_or("The handler panicked."), "at": at.unwrap_or_default() })
}

fn encode<T: Serialize>(value: &T) -> Value {
    serde_json::to_value(value).unwrap_or_else(|error| {
        panic!("{} can't be saved as JSON: {error}. Use strings or integers as keys.", std::any::type_name::<T>())
    })
}

fn decode<'de, T: DeserializeOwned>(json: impl serde::Deserializer<'de>) -> T {
    T::deserialize(json).unwrap_or_else(|error| {
        panic!("{} can't be read back from JSON: {error}. Avoid NaN and infinity.", std::any::type_name::<T>())
    })
}

/// Turns serde's `{"Vote": {…}}` into `{"kind": "Vote", …}`. With `#[serde(tag)]`, maps couldn't have integer keys.
fn with_kind(message: Value) -> Option<Value> {
    let (kind, mut body) = match message {
        Value::String(kind) => (kind, json!({})),
        Value::Object(variant) if variant.len() == 1 => variant.into_iter().next()?,
        _ => return None,
    };
    body.as_object_mut()?.insert("kind".into(), kind.into()).is_none().then_some(body)
}

fn decode_message<Message: DeserializeOwned>(mut body: Map<String, Value>) -> Message {
    let kind = body.remove("kind").unwrap_or_default();
    // A variant without fields is just its name.
    Message::deserialize(&kind).unwrap_or_else(|_| decode(Value::from_iter([(decode::<String>(kind), body)])))
}
