//! Text for people, as a message ID with arguments, so that it can be shown in any language.
//!
//! Protocols don't contain sentences, only message IDs. The sentences are in the text catalog: `crates/text/catalog/locales/`,
//! and `locales/` in each protocol's folder.

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::{NodeId, shorten};

/// The ID of a message in the text catalog, and its arguments.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Text {
    /// The message's ID in the catalog, such as `raft-term`.
    pub id: String,
    /// Named arguments, in the order given.
    #[serde(default)]
    pub args: Vec<(String, Arg)>,
}

/// One argument of a [`Text`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Arg {
    /// A number, formatted for the reader's language.
    Number(i64),
    /// Data that's the same in every language: a node's name, a key, a value.
    Data(String),
    /// Another text, inserted into this one.
    Text(Text),
    /// Several arguments, joined as usual in the reader's language.
    List(Vec<Arg>),
}

impl Text {
    /// The message `id`, without arguments yet.
    pub fn new(id: impl Into<String>) -> Self {
        Self { id: id.into(), args: Vec::new() }
    }

    /// Adds the argument `name`.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<Arg>) -> Self {
        self.args.push((name.to_owned(), value.into()));
        self
    }
}

impl Text {
    /// Shortens long data in the arguments, because it can come from a stranger's file.
    #[must_use]
    pub fn shortened(mut self) -> Self {
        for (_, arg) in &mut self.args {
            if let Arg::Data(data) = arg {
                *data = shorten(core::mem::take(data));
            }
        }
        self
    }
}

/// Names a message and its arguments. An argument is a variable, or has a value of its own:
/// `text!("raft-keeps-log", term, last = log.last_index())`.
#[macro_export]
macro_rules! text {
    (@arg $name:ident) => {{
        use $crate::ToArg as _;
        $name.to_arg()
    }};
    (@arg $name:ident = $value:expr) => {{
        use $crate::ToArg as _;
        ($value).to_arg()
    }};
    ($id:expr $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Text::new($id)$(.with(stringify!($name), $crate::text!(@arg $name $(= $value)?)))*
    };
}

/// A value that [`text!`](crate::text) can use as an argument.
pub trait ToArg {
    /// Converts a copy of the value.
    fn to_arg(&self) -> Arg;
}

impl<T: Clone + Into<Arg>> ToArg for T {
    fn to_arg(&self) -> Arg {
        self.clone().into()
    }
}

impl ToArg for str {
    fn to_arg(&self) -> Arg {
        self.into()
    }
}

/// Formats the text for logs, without translating it: `refusal-down(node: n1)`. People see the sentence from the
/// catalog.
impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.id)?;
        for (i, (name, arg)) in self.args.iter().enumerate() {
            write!(f, "{}{name}: {arg}", if i == 0 { "(" } else { ", " })?;
        }
        f.write_str(if self.args.is_empty() { "" } else { ")" })
    }
}

impl fmt::Display for Arg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Arg::Number(n) => write!(f, "{n}"),
            Arg::Data(data) => f.write_str(data),
            Arg::Text(text) => write!(f, "{text}"),
            Arg::List(items) => f.debug_list().entries(items.iter().map(ToString::to_string)).finish(),
        }
    }
}

macro_rules! arg_from {
    ($($from:ty => |$value:ident| $arg:expr;)*) => {$(
        impl From<$from> for Arg {
            fn from($value: $from) -> Self { $arg }
        }
    )*};
}

arg_from! {
    u8 => |n| Arg::Number(n.into());
    u32 => |n| Arg::Number(n.into());
    u64 => |n| Arg::Number(i64::try_from(n).unwrap_or(i64::MAX));
    usize => |n| Arg::Number(i64::try_from(n).unwrap_or(i64::MAX));
    i64 => |n| Arg::Number(n);
    &str => |s| Arg::Data(s.to_owned());
    String => |s| Arg::Data(s);
    NodeId => |id| Arg::Data(id.to_string());
    Text => |text| Arg::Text(text);
    Vec<Arg> => |list| Arg::List(list);
}

impl<T: Into<Arg>> FromIterator<T> for Arg {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Arg::List(items.into_iter().map(Into::into).collect())
    }
}
