//! Messages and timers, whose names the learner chooses.

use std::{
    collections::BTreeMap,
    str::FromStr,
    sync::{Arc, Mutex, PoisonError},
};

use quorum_kernel::{
    Display, Kind, Kinds, ParseLabelTextError, digest,
    inspect::{Glyph, Look, Tone},
};
use serde::{Serialize, Serializer};
use serde_json::Value;

use crate::client_name::Alias;

/// Plain data from JavaScript, as JSON text. It's only parsed to show it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Json(pub Arc<str>);

impl Json {
    /// The data, or its text if it's nested too deeply.
    pub fn parse(&self) -> Value {
        serde_json::from_str(&self.0).unwrap_or_else(|_| Value::from(&*self.0))
    }
}

impl Serialize for Json {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.parse().serialize(serializer)
    }
}

/// A message, with all its fields in `body`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Message {
    #[serde(skip)]
    pub(crate) purpose: Purpose,
    pub(crate) body: Json,
    /// In a request or a reply: which of its names the client uses.
    #[serde(skip)]
    pub(crate) alias: Alias,
}

/// What a message is for. Those between servers have the name of their kind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Purpose {
    /// A client's request.
    Request,
    /// The reply to the request with this ID.
    Reply(u32),
    /// A server sends it on its own initiative.
    Message(Arc<str>),
    /// A server sends it back to the sender of the message that it's handling.
    Response(Arc<str>),
}

impl Message {
    pub(crate) fn kind_name(&self) -> &str {
        match &self.purpose {
            Purpose::Request => "Request",
            Purpose::Reply(_) => "Reply",
            Purpose::Message(kind) | Purpose::Response(kind) => kind,
        }
    }
}

impl Kinds for Message {
    const KINDS: &'static [&'static str] = &["Request", "Reply", "Message", "Response"];
    const LOOKS: &'static [(&'static str, Look)] = &[
        ("request", Look { glyph: Glyph::PillRequest, tone: Tone::Client }),
        ("reply", Look { glyph: Glyph::PillReply, tone: Tone::Client }),
        ("message", Look { glyph: Glyph::SquareLines, tone: Tone::Lead }),
        ("response", Look { glyph: Glyph::SquareCheck, tone: Tone::Report }),
    ];

    fn kind(&self) -> usize {
        match self.purpose {
            Purpose::Request => 0,
            Purpose::Reply(_) => 1,
            Purpose::Message(_) => 2,
            Purpose::Response(_) => 3,
        }
    }

    fn look(&self) -> Look {
        Self::LOOKS[self.kind()].1
    }
}

/// The names of all kinds so far. Labels need them, and a run only stores the numbers.
static NAMES: Mutex<BTreeMap<Kind, String>> = Mutex::new(BTreeMap::new());

/// A kind's number is a hash of its name. So delays, which depend on the number, stay the same when the code changes.
pub fn kind_named(name: &str) -> Kind {
    let kind = Kind(digest(name) as u32);
    NAMES.lock().unwrap_or_else(PoisonError::into_inner).entry(kind).or_insert_with(|| name.to_owned());
    kind
}

pub fn name_of(kind: Kind) -> String {
    NAMES.lock().unwrap_or_else(PoisonError::into_inner).get(&kind).cloned().unwrap_or_default()
}

/// Whether a text can be the name of a kind or a timer. `harness/api.js` has the same rule.
pub fn is_name(name: &str) -> bool {
    (1..=32).contains(&name.len()) && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-:.".contains(&byte))
}

/// The name of a timer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Display)]
#[display("{_0}")]
pub struct Timer(pub(crate) Arc<str>);

impl FromStr for Timer {
    type Err = ParseLabelTextError;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        if is_name(name) { Ok(Self(name.into())) } else { Err(ParseLabelTextError(&["NAME"])) }
    }
}
