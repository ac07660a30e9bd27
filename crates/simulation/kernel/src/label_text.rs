//! Values that people type and read in labels, such as timers and requests.

use core::{fmt::Display, str::FromStr};
use std::sync::Arc;

use quorum_derive::Display;

use crate::{NodeId, Value};

/// A value that people type and read in a label, such as `election` or `put x 1`. Its text parses to the same value,
/// and neither starts nor ends with a space. The derive implements both directions.
pub trait LabelText: Value + Display + FromStr {}
impl<T: Value + Display + FromStr> LabelText for T {}

/// One part of a [`LabelText`], without spaces: the `x` in `put x 1`.
pub trait Argument: Sized {
    /// Parses the text. `None` if it isn't valid.
    fn read(text: &str) -> Option<Self>;
}

impl Argument for Arc<str> {
    fn read(text: &str) -> Option<Self> {
        Some(text.into())
    }
}

macro_rules! arguments {
    ($($argument:ty),*) => {$(
        impl Argument for $argument {
            fn read(text: &str) -> Option<Self> {
                text.parse().ok()
            }
        }
    )*};
}

arguments!(NodeId, u8, u32, i64);

/// The error for text that isn't a valid [`LabelText`]. Contains the valid forms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display)]
#[display("expected one of: {}", self.0.join(", "))]
pub struct ParseLabelTextError(pub &'static [&'static str]);

impl core::error::Error for ParseLabelTextError {}

/// Serializes a type as the text that it prints, and shows it that way in texts. The inspector uses `$name` if the
/// value has no field name.
#[macro_export]
macro_rules! serialize_as_text {
    ($type:ty, $name:literal) => {
        impl ::serde::Serialize for $type {
            fn serialize<S: ::serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_newtype_struct($name, &self.to_string())
            }
        }

        impl $crate::ToArg for $type {
            fn to_arg(&self) -> $crate::Arg {
                $crate::Arg::Data(self.to_string())
            }
        }
    };
}

/// Reads a type in lessons from the text that it prints. The schema describes this text with `$about` and `$pattern`.
#[macro_export]
macro_rules! deserialize_from_text {
    ($type:ident, $about:literal, $pattern:literal) => {
        impl<'de> ::serde::Deserialize<'de> for $type {
            fn deserialize<D: ::serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                <String as ::serde::Deserialize>::deserialize(deserializer)?.parse().map_err(::serde::de::Error::custom)
            }
        }

        $crate::describe_as_text!($type, $about, $pattern);
    };
}

#[cfg(feature = "schema")]
#[doc(hidden)]
#[macro_export]
macro_rules! describe_as_text {
    ($type:ident, $about:literal, $pattern:literal) => {
        impl $crate::Describe for $type {
            fn schema_name() -> ::std::borrow::Cow<'static, str> {
                stringify!($type).into()
            }

            fn json_schema(_: &mut $crate::schemars::SchemaGenerator) -> $crate::schemars::Schema {
                $crate::schemars::json_schema!({ "type": "string", "description": $about, "pattern": $pattern })
            }
        }
    };
}

#[cfg(not(feature = "schema"))]
#[doc(hidden)]
#[macro_export]
macro_rules! describe_as_text {
    ($($unused:tt)*) => {};
}
